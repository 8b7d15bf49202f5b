/** Shows one of a few panels. The arrow keys move between their tabs. */
import { h } from '../dom.js';

/**
 * A panel is created when it is first shown, and then keeps what was typed into it.
 * @typedef {{name: string, label: import('../dom.js').Child, create: () => import('../dom.js').Child | import('../dom.js').Child[]}} Tab
 */

let created = 0;

/** Handles the keys of a list of tabs. @param {KeyboardEvent} event */
export function moveBetweenTabs(event) {
  const buttons = [.../** @type {Element} */ (event.currentTarget).querySelectorAll('button')];
  const position = buttons.findIndex((button) => button === event.target);
  const next = { ArrowLeft: position - 1, ArrowRight: position + 1, Home: 0, End: -1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  const button = buttons.at(next % buttons.length);
  button?.focus();
  button?.click();
}

/**
 * @param {string} label @param {(Tab | false)[]} offered @param {string} [first] the name of the tab to show
 * @returns {HTMLElement & {show: (name: string) => void}}
 */
export function tabs(label, offered, first) {
  const id = `tabs-${++created}`;
  const all = offered.filter((tab) => tab !== false);
  const buttons = all.map(({ name, label }) => h('button', {
    type: 'button', role: 'tab', id: `${id}-${name}`, 'data-tab': name, 'aria-controls': `${id}-${name}-panel`, onclick: () => show(name),
  }, label));
  const panels = all.map(({ name }) => h('div', {
    role: 'tabpanel', id: `${id}-${name}-panel`, 'data-panel': name, 'aria-labelledby': `${id}-${name}`, tabIndex: 0,
  }));

  /** @param {string | undefined} name */
  function show(name) {
    const chosen = Math.max(0, all.findIndex((tab) => tab.name === name));
    all.forEach((_, n) => {
      buttons[n].setAttribute('aria-selected', String(n === chosen));
      buttons[n].tabIndex = n === chosen ? 0 : -1;
      panels[n].hidden = n !== chosen;
    });
    const panel = panels[chosen];
    if (!panel.hasChildNodes()) panel.append(...h('div', null, all[chosen].create()).childNodes);
  }

  show(first);
  const list = h('div', { role: 'tablist', 'aria-label': label, onkeydown: moveBetweenTabs }, buttons);
  return Object.assign(h('div', { class: 'tabs' }, list, panels), { show });
}
