/** The menus of options, of a bot's suggestions, and of people and channels. */
import { button, h, icon, iconButton, redraw } from '../../dom.js';
import { includes, mostValues } from '../../logic/blocks/layout.js';
import { Suggestions } from '../../logic/blocks/suggestions.js';
import { ACTIVE } from '../../logic/finder/people.js';
import { labelOf } from '../../logic/store.js';
import { plainText } from '../../logic/tree.js';
import { openMenu } from '../../parts/menu.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { conversationItem, Offers } from '../offers.js';
import { pick } from '../picker.js';
import { idsOf, nameOf } from './surface.js';

/** @typedef {import('../../logic/blocks/layout.js').Field} Field */
/** @typedef {import('../../logic/blocks/layout.js').Choice} Choice */
/** @typedef {import('./surface.js').Surface} Surface */
/** Its `key` is the value that it gives. @typedef {Omit<import('../picker.js').Item, 'choose'>} Offer */

/** A menu with more options has a field for searching. */
const FEW = 8;

/** @param {Choice} choice @returns {string | undefined} */
export const descriptionOf = ({ description }) => description && plainText(description.tree ?? [description.markdown]);

/** @param {Surface} surface @param {Field} field @param {string} value @returns {string} */
function labelOfValue({ client: { people, store, directory } }, { element: { type, options } }, value) {
  if (type === 'external') return JSON.parse(value).label;
  if (type === 'select') return options?.find((option) => option.value === value)?.label ?? value;
  const name = value.slice(1);
  if (value.startsWith('@')) return people.label(name);
  const known = store.find(value);
  return known ? labelOf(known) : `#${directory.get(name)?.title ?? name}`;
}

/** @param {Surface} surface @param {Field} field @returns {HTMLElement} */
export function drawSelect(surface, field) {
  const { type, label, multiple, options = [] } = field.element;
  const labels = surface.form.get(field).map((value) => labelOfValue(surface, field, value));
  const isShort = type === 'select' && !multiple && options.length > 0 && options.length <= FEW && !options[0].group;
  const shown = labels.flatMap((text) => [h('span', { class: multiple ? 'name block-chip' : 'name', dir: 'auto' }, surface.drawPlain(text)), ' ']);
  const placeholder = h('span', { class: 'name placeholder', dir: 'auto' }, surface.drawPlain(label ?? t.blocks.choose));
  const id = surface.idOf(field, 'control');
  const opener = button([h('span', null, labels.length ? shown : placeholder), icon('expand')], null, '', {
    ...surface.buttonOptionsOf(field, (anchor) => (isShort ? openShortMenu : openPicker)(surface, field, anchor)),
    id,
    'aria-haspopup': 'dialog',
    'aria-label': labels.length ? `${nameOf(field)}: ${labels.join(', ')}` : nameOf(field),
  });
  const clear = () => {
    document.getElementById(id)?.focus();
    surface.choose(field, []);
  };
  const canClear = field.block.optional && labels.length > 0 && !surface.host.isDisabled;
  return h('div', { class: 'block-select' }, opener, canClear && iconButton('close', t.blocks.clear, clear));
}

/** @param {Surface} surface @param {Field} field @param {HTMLElement} anchor */
function openShortMenu(surface, field, anchor) {
  const [chosen] = surface.form.get(field);
  const rows = (field.element.options ?? []).map((option) => {
    const { label, value } = option;
    const press = () => surface.choose(field, [value], { label });
    return row({ title: label, detail: descriptionOf(option), end: value === chosen && icon('check'), press },
      { class: 'block-option', 'aria-current': value === chosen || null });
  });
  const menu = openMenu(anchor, rows, nameOf(field));
  menu.style.minWidth = `${anchor.offsetWidth}px`;
  rows.find((one) => one.hasAttribute('aria-current'))?.focus();
}

/** @param {Surface['client']} client @param {Field['element']} menu @returns {import('../offers.js').Parts} */
function conversationsOf(client, menu) {
  const channels = /** @type {const} */ (['public', 'private']).filter((kind) => includes(menu, kind));
  const people = ACTIVE.filter((kind) => includes(menu, kind === 'bot' ? 'bots' : 'people'));
  const groups = client.store.list().people.filter(({ group }) => group && includes(menu, 'groups'));
  return {
    channels: channels.length ? { kinds: channels } : undefined,
    people: people.length ? { kinds: people } : undefined,
    last: () => groups.map((group) => conversationItem(client, group)),
  };
}

/** @param {Field} field @param {Choice[]} [suggested] @returns {Offer[]} */
function offersOf({ element }, suggested) {
  return (suggested ?? element.options ?? []).map((option) => {
    const { label, value, proof, group } = option;
    return { key: suggested ? JSON.stringify({ label, value, proof }) : value, name: label, detail: descriptionOf(option), group };
  });
}

/** Several choices count as one, when the picker closes. @param {Surface} surface @param {Field} field @param {HTMLElement} anchor */
function openPicker(surface, field, anchor) {
  const { client, form } = surface;
  const { type, multiple, min_length = 0 } = field.element;
  const most = mostValues(field.element);
  // The same suggestion may come with another label or proof.
  const identityOf = (/** @type {string} */ value) => (type === 'external' ? JSON.parse(value).value : value);
  const before = form.get(field);
  const chosen = new Map(before.map((value) => [identityOf(value), value]));
  const suggestions = type === 'external' ? new Suggestions(min_length, (query) => surface.host.suggest({ ...idsOf(field), query }), update) : undefined;
  const adapt = (/** @type {Offer} */ { key = '', name }) => ({
    isChosen: chosen.has(identityOf(key)), keepsOpen: multiple,
    choose: () => (multiple ? toggle(key) : surface.choose(field, [key], { label: name })),
  });
  const list = () => offersOf(field, suggestions?.options).map((offer) => ({ ...offer, ...adapt(offer) }));
  const chips = h('div', { class: 'chips' });
  const footer = multiple ? h('div', { class: 'buttons block-chosen' }, chips, button(t.blocks.done, () => picker.dialog.close(), 'primary')) : undefined;
  const search = suggestions && ((/** @type {string} */ query) => suggestions.search(query));
  const offers = type === 'conversations' ? new Offers(client, { ...conversationsOf(client, field.element), adapt }) : undefined;
  const texts = { title: nameOf(field), placeholder: t.blocks.search, nothing: t.blocks.nothing };
  const picker = pick({ ...texts, anchor, search, offers, items: list() }, footer);

  /** @param {string} value */
  function toggle(value) {
    if (!chosen.delete(identityOf(value)) && chosen.size < most) chosen.set(identityOf(value), value);
    update();
    picker.dialog.querySelector('input')?.focus();
  }

  function update() {
    const drawChip = (/** @type {string} */ value) => {
      const label = labelOfValue(surface, field, value);
      return button([label, icon('close')], () => toggle(value), '', { 'aria-label': t.people.drop(label) });
    };
    redraw(chips, [...chosen.values()].map(drawChip), chosen.size >= most && h('p', { class: 'hint', role: 'status' }, t.blocks.most(most)));
    picker.update(list(), suggestions && t.blocks.suggestions[suggestions.state]({ bot: client.people.inSentence(surface.host.bot), least: min_length }));
  }

  picker.dialog.addEventListener('close', () => {
    suggestions?.stop();
    const values = [...chosen.values()];
    if (JSON.stringify(values) !== JSON.stringify(before)) surface.choose(field, values);
  });
  if (search) search('');
  else if (multiple) update();
}
