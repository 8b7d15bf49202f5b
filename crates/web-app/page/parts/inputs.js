import { button, h, icon, keep } from '../dom.js';
import { t } from '../settings.js';
import { form } from './forms.js';

/** @param {HTMLInputElement} input @param {string} label @param {string} hint @returns {HTMLElement} */
export const checkbox = (input, label, hint) => h('label', { class: 'check' }, input, h('span', null, label, h('span', { class: 'hint' }, hint)));

/**
 * A checkbox for a rule of the chat. It returns to its state after `change`, unless a redraw has replaced it by one with the new state.
 * @param {{name: string, label: string, hint: string, isOn: boolean, isFixed?: boolean}} rule
 * @param {(isOn: boolean) => Promise<unknown>} change @returns {HTMLElement}
 */
export function ruleSwitch({ name, label, hint, isOn, isFixed = false }, change) {
  const input = h('input', { type: 'checkbox', name, checked: isOn, disabled: isFixed, onchange: () => element.requestSubmit() });
  const element = form(() => change(!isOn).finally(() => (input.checked = isOn)), checkbox(input, label, hint));
  return keep(`${name} ${isOn} ${isFixed}`, element);
}

/**
 * A choice among a few options, all of which are visible.
 * @param {{name: string, label: string, options: string[][], chosen: string, hidesLabel?: boolean}} choice each option is a value and a text
 * @param {(value: string) => void} choose @returns {HTMLElement}
 */
export function segments({ name, label, options, chosen, hidesLabel }, choose) {
  const segment = (/** @type {string[]} */ [value, text]) => {
    const radio = h('input', { type: 'radio', name, value, checked: value === chosen, onchange: () => choose(value) });
    return h('label', null, radio, h('span', null, text));
  };
  const legend = h('legend', { class: hidesLabel ? 'spoken' : null }, label);
  return h('fieldset', null, legend, h('div', { class: 'segments' }, options.map(segment)));
}

/** An input for the user's present password. @returns {HTMLInputElement} */
export const passwordInput = () => h('input', { name: 'password', type: 'password', autocomplete: 'current-password', required: true, maxLength: 1000 });

/**
 * Shows a set of names, and lets the user add to it with a picker, and take names out.
 * @param {Set<string>} chosen is changed in place
 * @param {{title: string, add: string, most: number, labelOf: (name: string) => string, pick: (choose: (name: string) => void) => void}} options
 * @returns {HTMLFieldSetElement}
 */
export function chipsField(chosen, { title, add, most, labelOf, pick }) {
  const chips = h('div', { class: 'chips' });
  const more = button([icon('plus'), add], () => pick((name) => {
    chosen.add(name);
    draw();
  }), '', { name: 'add' });
  const chip = (/** @type {string} */ name) => button([labelOf(name), icon('close')], () => {
    chosen.delete(name);
    draw();
    more.focus();
  }, '', { 'aria-label': t.people.drop(labelOf(name)) });
  const draw = () => {
    chips.replaceChildren(...[...chosen].map(chip));
    more.disabled = chosen.size >= most;
  };
  draw();
  return h('fieldset', { class: 'chosen' }, h('legend', null, title), chips, more);
}
