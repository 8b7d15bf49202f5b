import { fieldsOf, includes, isPressed, isTyped, mostValues } from './layout.js';
import { problemOf } from './problems.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./layout.js').Field} Field */
/** The values of elements, by `block_id` and `action_id`. @typedef {Record<string, Record<string, string[]>>} Values */
/** What the user has changed, by the keys of the fields. @typedef {Record<string, {type: string, values: string[]}>} Typed */
/** The conversation that the user has open. @typedef {{id: string, kind: import('./layout.js').ConversationKind}} Current */

let forms = 0;

/** @param {string[]} [one] @param {string[]} [other] @returns {boolean} */
const areEqual = (one = [], other = []) => JSON.stringify(one) === JSON.stringify(other);

/** @param {import('../client.js').Client} client @param {string | null} [id] of a conversation @returns {Current | undefined} */
export function currentOf({ store, people }, id) {
  const conversation = id && store.find(id);
  if (!conversation) return undefined;
  if (!conversation.isChannel) return { id, kind: people.get(conversation.name)?.bot ? 'bots' : 'people' };
  if (conversation.group) return { id, kind: 'groups' };
  return { id, kind: conversation.isPrivate ? 'private' : 'public' };
}

/** A layout, and what the user has entered there. It dispatches `input` when a value changes, and `errors` when it gets those. */
export class Form extends EventTarget {
  id = `blocks-${++forms}`;
  /** @type {Layout} */
  layout = [];
  /** @type {Typed} */
  typed;
  /** By `block_id`. A string is the bot's sentence. @type {Map<string, import('./problems.js').Problem | string>} */
  errors = new Map();

  /** @type {Map<string, Field>} */
  #fields = new Map();
  /** The fields whose action is on its way, and whether each has changed again since. @type {Map<string, boolean>} */
  #sending = new Map();
  #current;

  /** @param {Layout} layout @param {{current?: Current, typed?: Typed}} [start] */
  constructor(layout, { current, typed = {} } = {}) {
    super();
    this.#current = current;
    this.typed = { ...typed };
    this.update(layout);
  }

  /** Whether closing the form would lose something. @returns {boolean} */
  get isChanged() {
    return this.#inputs().some((field) => !areEqual(this.#sent(field), this.#initial(field)));
  }

  /** Takes the bot's new layout. What was entered stays where both ids are unchanged, as far as it still fits. @param {Layout} layout */
  update(layout) {
    if (layout === this.layout) return;
    const before = this.#fields;
    this.layout = layout;
    this.#fields = new Map(layout.flatMap(fieldsOf).map((field) => [field.key, field]));
    for (const [key, { type, values }] of Object.entries(this.typed)) {
      const field = this.#fields.get(key);
      const kept = field?.element.type === type && !this.#isOverruled(field, before.get(key)) && fitting(field, values);
      if (kept) this.typed[key] = { type, values: kept };
      else delete this.typed[key];
    }
    for (const id of this.errors.keys()) if (!layout.some(({ block_id }) => block_id === id)) this.errors.delete(id);
  }

  /** @param {Field} field @returns {string[]} */
  get(field) {
    return this.typed[field.key]?.values ?? this.#initial(field);
  }

  /** The bot may have changed the field while its menu was open. @param {Field} field @param {string[]} values @returns {boolean} whether it took them */
  set({ key, block_id, element: { type } }, values) {
    const field = this.#fields.get(key);
    const kept = field?.element.type === type && fitting(field, values);
    if (!kept) return false;
    this.typed[key] = { type, values: kept };
    this.errors.delete(block_id);
    this.dispatchEvent(new Event('input'));
    return true;
  }

  /** What a request carries. A menu of actions has a value only in its own action. @param {Field} [used] @returns {Values} */
  values(used) {
    /** @type {Map<string, Record<string, string[]>>} */
    const blocks = new Map();
    for (const field of this.#fields.values()) {
      const { key, block_id, element } = field;
      if (!isPressed(element) || key === used?.key) blocks.set(block_id, { ...blocks.get(block_id), [element.action_id]: this.#sent(field) });
    }
    return Object.fromEntries(blocks);
  }

  /** Replaces the errors of the inputs by what is wrong with them now. @param {Field[]} [inputs] @returns {boolean} whether nothing is */
  validate(inputs = this.#inputs()) {
    for (const field of inputs) {
      const problem = problemOf(field, this.#sent(field));
      if (problem) this.errors.set(field.block_id, problem);
      else this.errors.delete(field.block_id);
    }
    this.dispatchEvent(new Event('errors'));
    return inputs.every(({ block_id }) => !this.errors.has(block_id));
  }

  /** @param {Record<string, string>} errors the bot's sentences, by `block_id` */
  setErrors(errors) {
    this.errors = new Map(Object.entries(errors));
    this.dispatchEvent(new Event('errors'));
  }

  /**
   * Sends the action of a field that has changed. Changes during an action follow as one more. A choice that does not arrive is
   * taken back, unless it is in an input block, with which it can still be submitted.
   * @param {Field} field @param {string[]} before its values @param {() => Promise<unknown>} send gives false if it fails @returns {Promise<void>}
   */
  async dispatch(field, before, send) {
    if (!this.#fields.has(field.key)) return;
    const isBusy = this.#sending.has(field.key);
    this.#sending.set(field.key, isBusy);
    if (isBusy) return;
    const sent = this.get(field);
    const hasArrived = (await send().catch(() => false)) !== false;
    const hasChanged = this.#sending.get(field.key) && !isPressed(field.element) && !areEqual(sent, this.get(field));
    this.#sending.delete(field.key);
    if (hasArrived && hasChanged) await this.dispatch(field, sent, send);
    if (!hasArrived && field.block.type !== 'input' && !isTyped(field.element) && this.typed[field.key]) this.set(field, before);
  }

  /** @returns {Field[]} */
  #inputs() {
    return [...this.#fields.values()].filter(({ block }) => block.type === 'input');
  }

  /** @param {Field} field @returns {string[]} */
  #initial({ element }) {
    const current = this.#current;
    return element.initial ?? (element.default_to_current && current && includes(element, current.kind) ? [current.id] : []);
  }

  /** @param {Field} field @returns {string[]} */
  #sent(field) {
    if (!isTyped(field.element)) return this.get(field);
    return this.get(field).filter((text) => text.trim()).map((text) => (field.element.type === 'text' ? text : text.trim()));
  }

  /** Outside input blocks, a new initial value is how a bot shows its own state. @param {Field} field @param {Field} [before] @returns {boolean} */
  #isOverruled({ key, block, element }, before) {
    return !!before && block.type !== 'input' && !this.#sending.get(key) && !areEqual(before.element.initial, element.initial);
  }
}

/** The values that a field still takes, or false if it takes none of them. @param {Field} field @param {string[]} values @returns {string[] | false} */
function fitting({ element }, values) {
  const kept = values.filter((value) => offers(element, value)).slice(0, mostValues(element));
  return (kept.length > 0 || !values.length) && kept;
}

/** @param {Field['element']} element @param {string} value @returns {boolean} */
function offers(element, value) {
  const { type, options = [] } = element;
  if (type === 'conversations') {
    /** @type {Current['kind'][]} */
    const kinds = value.startsWith('@') ? ['people', 'bots'] : ['public', 'private', 'groups'];
    return kinds.some((kind) => includes(element, kind));
  }
  const hasOptions = isPressed(element) || ['select', 'radios', 'checkboxes'].includes(type);
  return !hasOptions || options.some((option) => option.value === value);
}
