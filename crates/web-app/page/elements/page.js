/** What all that fills the place beside the list of conversations has in common. */
import { button, h, icon } from '../dom.js';
import { goBack } from '../navigation.js';
import { ACTIVITY } from '../route.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../dom.js').Child} Child */

/** A phone does not show the list of conversations beside one, so its back arrow counts the messages that wait there. */
class BackButton extends View {
  #label;
  #press;

  /** @param {string} label @param {() => void} press */
  constructor(label, press) {
    super();
    this.#label = label;
    this.#press = press;
  }

  render() {
    const { store } = this.client;
    // The shown conversation has a count of its own, unless a panel covers it. Activity lists these very messages.
    const waiting = location.hash === ACTIVITY ? 0 : this.client.waiting(store.panel ? null : store.shown);
    const label = waiting ? `${this.#label}, ${t.sidebar.unread(waiting)}` : this.#label;
    const count = h('span', { class: 'badge calls' }, waiting > 99 ? '99+' : String(waiting || ''));
    return [button([icon('back'), count], this.#press, 'icon-button back', { title: this.#label, 'aria-label': label })];
  }
}

customElements.define('papo-back', BackButton);

/** @param {Client} client @param {string} [label] @param {() => void} [press] @returns {HTMLElement} */
export const backButton = (client, label = t.sidebar.label, press = () => goBack()) => Object.assign(new BackButton(label, press), { client });

/** @param {Client} client @param {Parameters<typeof icon>[0]} symbol @param {string} title @param {Child} [action] @returns {HTMLElement} */
export const pageHeader = (client, symbol, title, action) =>
  h('header', null, backButton(client), h('span', { class: 'symbol' }, icon(symbol)), h('div', { class: 'title' }, h('h1', null, title)), action);

/** @param {HTMLElement} header @param {...Child} content @returns {HTMLElement} */
export const page = (header, ...content) => h('div', { class: 'pane team' }, header, h('div', { class: 'page' }, ...content));

/**
 * What an empty screen or tab shows.
 * @param {Parameters<typeof icon>[0]} symbol @param {string} title @param {Child} [text] @param {Child} [action] @returns {HTMLElement}
 */
export const emptyState = (symbol, title, text, action) =>
  h('div', { class: 'empty-state' }, h('span', { class: 'emblem' }, icon(symbol)), h('h2', null, title), text && h('p', null, text), action);

/** @param {string} text @returns {HTMLElement} */
export const warning = (text) => h('p', { class: 'warning' }, icon('alert'), h('span', null, text));

const moment = timeFormat({ dateStyle: 'medium', timeStyle: 'short' });

/** The day and the minute of a timestamp. @param {string} timestamp @returns {string} */
export const momentText = (timestamp) => moment.format(new Date(timestamp));

/** Whether two items of a list look the same, for `reconcile`. @param {unknown} item @param {unknown} before @returns {boolean} */
export const isEqual = (item, before) => JSON.stringify(item) === JSON.stringify(before);

/** Sets a text unless it is there, so that screen readers do not repeat it. @param {HTMLElement} element @param {string} text */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** A field that filters a list. @param {View & {typed: string}} list @param {string} label @returns {HTMLElement} */
export function filterField(list, label) {
  const input = h('input', {
    type: 'search', name: 'filter', placeholder: label, 'aria-label': label, autocomplete: 'off', spellcheck: false,
    oninput: () => Object.assign(list, { typed: input.value }).update(),
  });
  return input;
}
