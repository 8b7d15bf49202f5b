/** The elements that are the browser's own inputs. */
import { button, h } from '../../dom.js';
import { isTyped, sendsActions, swapDecimalSign } from '../../logic/blocks/layout.js';
import { localValue } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { nameOf } from './surface.js';

/** @typedef {import('../../logic/blocks/layout.js').Field} Field */
/** @typedef {import('./surface.js').Surface} Surface */

/** The limits keep a year that is half typed from counting. @type {Record<string, object>} */
const TIME_INPUTS = {
  date: { type: 'date', min: '1000-01-01', max: '9999-12-31' },
  time: { type: 'time' },
  datetime: { type: 'datetime-local', min: '1970-01-01T00:00', max: '9998-12-31T23:59' },
};

/** @param {Field} field @param {'enter' | 'typing'} trigger @returns {boolean} */
export const isSentBy = (field, trigger) => isTyped(field.element) && sendsActions(field) && (field.element.triggers ?? ['enter']).includes(trigger);

/** A redraw leaves typed text alone, but a bot's update may have changed it. @param {Element} container */
export function showValues(container) {
  for (const input of /** @type {NodeListOf<HTMLInputElement>} */ (container.querySelectorAll('[data-value]'))) {
    const { value = '' } = input.dataset;
    const isHalfTyped = !input.validity.valid && (!value || input === document.activeElement);
    if (input.value !== value && !isHalfTyped) input.value = value;
  }
}

/** @param {Surface} surface @param {Field} field @param {string} value @returns {Record<string, any>} */
function inputOptions(surface, field, value) {
  const { block } = field;
  return {
    ...surface.optionsOf(field),
    id: surface.idOf(field, 'control'),
    'data-value': value,
    'aria-label': block.type === 'input' && block.label ? null : nameOf(field),
    'aria-required': block.type === 'input' && !block.optional,
    onblur: () => surface.endTyping(),
  };
}

/** The keyboards of phones have no minus sign among their digits. @param {Field['element']} element @returns {string} */
function keyboardOf({ type, decimal, min }) {
  if (type !== 'number') return type;
  if (!(Number(min) >= 0)) return 'text';
  return decimal ? 'decimal' : 'numeric';
}

/** All types are plain text fields, because the browser's others hide or change what is half typed. @param {Surface} surface @param {Field} field @returns {HTMLElement} */
export function drawTextField(surface, field) {
  const { form } = surface;
  const { type, label, multiline } = field.element;
  const translate = (/** @type {string} */ text) => (type === 'number' ? swapDecimalSign(text, t.blocks.decimalSign) : text);
  const oninput = (/** @type {Event} */ { target }) => {
    const { value } = /** @type {HTMLInputElement} */ (target);
    const values = [translate(value)];
    if (isSentBy(field, 'typing')) surface.type(field, values);
    else form.set(field, values);
  };
  const onkeydown = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== 'Enter') return;
    const sends = isSentBy(field, 'enter');
    if (multiline && (event.shiftKey || !sends)) return;
    event.preventDefault();
    if (event.repeat) return;
    if (sends && form.validate([field])) surface.type(field, form.get(field));
    surface.endTyping();
    if (!sends) surface.host.submit?.();
  };
  const shown = translate(form.get(field)[0] ?? '');
  const options = { ...inputOptions(surface, field, shown), placeholder: label, autocomplete: 'off', oninput, onkeydown };
  if (multiline) return h('textarea', { ...options, class: 'lines-input', rows: 4, dir: 'auto' });
  const exact = type !== 'text' && { autocapitalize: 'none', spellcheck: false };
  return h('input', { ...options, ...exact, type: 'text', inputMode: keyboardOf(field.element) });
}

/** @param {Surface} surface @param {Field} field @returns {HTMLElement} */
export function drawTimeField(surface, field) {
  const { type, label, time_zone } = field.element;
  const isMoment = type === 'datetime';
  const [value = ''] = surface.form.get(field);
  const shown = isMoment && value ? localValue(new Date(Number(value) * 1000)) : value;
  const oninput = (/** @type {Event} */ { target }) => {
    const { value: entered, validity } = /** @type {HTMLInputElement} */ (target);
    if (!validity.valid) surface.typeHalf(field);
    else if (!entered) surface.type(field, []);
    else surface.type(field, [isMoment ? String(new Date(entered).getTime() / 1000) : entered]);
  };
  const input = h('input', { ...inputOptions(surface, field, shown), ...TIME_INPUTS[type], title: label, oninput });
  // These fields cannot show a placeholder, which in a row is all that tells two of them apart.
  const caption = [field.block.type === 'actions' && !value && label, time_zone?.replaceAll('_', ' ')].filter(Boolean).join(' · ');
  return h('div', { class: 'block-time' }, input, caption && h('span', { class: 'hint', dir: 'auto' }, caption));
}

/** Checkboxes or radio buttons. @param {Surface} surface @param {Field} field @returns {HTMLElement} */
export function drawChecks(surface, field) {
  const { type, options = [] } = field.element;
  const isRadio = type === 'radios';
  const chosen = surface.form.get(field);
  const toggled = (/** @type {string} */ value) => [...new Set(options.map((option) => option.value))].filter((one) => chosen.includes(one) !== (one === value));
  const drawOption = (/** @type {(typeof options)[0]} */ { label, value, text, description }) => h('label', { class: 'check' },
    h('input', {
      ...surface.optionsOf(field),
      type: isRadio ? 'radio' : 'checkbox',
      name: surface.idOf(field, 'control'),
      checked: chosen.includes(value),
      onchange: () => surface.choose(field, isRadio ? [value] : toggled(value), { label }),
    }),
    h('span', { dir: 'auto' }, text ? surface.drawFormatted(text) : surface.drawPlain(label),
      description && h('span', { class: 'hint' }, surface.drawFormatted(description))));
  const clear = (/** @type {Event} */ { target }) => {
    /** @type {Element} */ (target).parentElement?.querySelector('input')?.focus();
    surface.choose(field, []);
  };
  return h('div', { class: 'block-checks', role: isRadio ? 'radiogroup' : 'group', 'aria-label': nameOf(field) }, options.map(drawOption),
    isRadio && field.block.optional && chosen.length > 0 && button(t.blocks.clear, null, 'link', { onclick: clear, disabled: surface.host.isDisabled }));
}
