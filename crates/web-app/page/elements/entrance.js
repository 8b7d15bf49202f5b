/** The frame of the screens that come before the chat: logging in, and setting it up. */
import { button, h, icon } from '../dom.js';
import { changeLanguage, language, LANGUAGES, t } from '../settings.js';

/** @param {...(import('../dom.js').Child)} content @returns {HTMLElement} */
export function entrance(...content) {
  const others = LANGUAGES.filter(([tag]) => tag !== language);
  const languages = others.map(([tag, name]) => button(name, () => changeLanguage(tag), 'link', { lang: tag }));
  return h('main', { class: 'login' },
    h('div', { class: 'brand' }, h('img', { src: 'icon.svg', alt: '' }), 'Papo'),
    ...content,
    h('p', { class: 'languages' }, languages));
}

/** The numbered steps of the setup. @param {number} current from 1 @returns {HTMLElement} */
export function setupProgress(current) {
  const steps = t.setup.steps.map((label, index) => {
    const number = index + 1;
    const isDone = number < current;
    const mark = h('span', { class: 'mark', 'aria-hidden': 'true' }, isDone ? icon('check') : String(number));
    return h('li', { class: isDone ? 'done' : null, 'aria-current': number === current ? 'step' : null }, mark, label);
  });
  return h('ol', { class: 'setup-progress', 'aria-label': t.setup.progress }, steps);
}

/** A hint in which the words between backticks are a command. @param {string} text @returns {HTMLElement} */
export function commandHint(text) {
  const parts = text.split('`').map((part, index) => (index % 2 ? h('code', null, part) : part));
  return h('p', { class: 'hint with-command' }, parts);
}
