/** @typedef {import('../entry.js').Details} Details */
/** @typedef {import('../entry.js').Entry} Entry */
/**
 * A button, or a menu if it has options.
 * @typedef {{action_id: string, block_id: string, label: string, value?: string, style?: string, context?: string,
 *   confirm?: {title: string, text: string, confirm: string, deny: string}, options?: {label: string, value: string}[]}} Control
 */

/** A bot updates a message with an edit and then new controls. The old ones stay this long, so that the row keeps its height. In milliseconds. */
const BETWEEN = 600;

/** Makes one row of the controls that follow each other in one block. @param {Control[]} controls @returns {import('../blocks/layout.js').Layout} */
export function layoutOfControls(controls) {
  /** @type {import('../blocks/layout.js').Layout} */
  const layout = [];
  for (const control of controls) {
    const { block_id, context } = control;
    const last = layout.at(-1);
    if (last && last.block_id === block_id && (!context || last.label === context)) last.elements?.push(elementOf(control));
    else layout.push({ type: 'actions', block_id, label: context || undefined, elements: [elementOf(control)] });
  }
  return layout;
}

/** @param {Control} control @returns {import('../blocks/layout.js').BlockElement} */
function elementOf({ action_id, label, value, style, confirm, options }) {
  const common = { action_id, label, style, confirm, options };
  if (!options?.length) return { ...common, type: 'button' };
  if (style === 'overflow') return { ...common, type: 'overflow' };
  const initial = options.find((option) => option.value === value);
  return { ...common, type: 'select', initial: initial && [initial.value] };
}

/** The controls that an edit has just removed, by the edited entry. @type {WeakMap<Entry, {details: Details, until: number}>} */
const leaving = new WeakMap();

/** Keeps the controls of a message steady while an event replaces its entry. @param {Entry} before @param {Entry} after @returns {Entry} */
export function carryControls(before, after) {
  if (!before.controls || before.layout?.length || after.layout?.length) return after;
  const isEdited = before.edited !== after.edited;
  if (isEdited && !after.controls) leaving.set(after, { details: before, until: Date.now() + BETWEEN });
  // The user's choice in a menu lasts as long as the list's object.
  const isSame = !isEdited && JSON.stringify(before.controls) === JSON.stringify(after.controls);
  return isSame ? { ...after, controls: before.controls } : after;
}

/** The details whose layout or controls a message shows, if any. @param {import('../client.js').Client} client @param {Entry} entry @returns {Details | undefined} */
export function controlsOf(client, entry) {
  if (entry.deleted) return undefined;
  const old = leaving.get(entry);
  if (old && Date.now() < old.until) {
    setTimeout(() => client.changed(), old.until - Date.now());
    return old.details;
  }
  return entry.controls || entry.layout?.length ? entry : undefined;
}
