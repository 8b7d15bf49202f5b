import { h } from '../dom.js';
import { reportFailure, submitFrom } from './submission.js';

/**
 * A labelled input with a hint. `control` is the input, or an element that contains it.
 * @param {string} label @param {HTMLElement} control @param {string | HTMLElement} [hint]
 */
export function field(label, control, hint) {
  const input = control.matches('input, select, textarea') ? control : control.querySelector('input');
  const id = `field-${input?.getAttribute('name')}`;
  if (input) input.id = id;
  if (hint) input?.setAttribute('aria-describedby', `${id}-hint`);
  return h('div', { class: 'field' }, h('label', { htmlFor: id }, label), control,
    hint && h('p', { class: 'hint', id: `${id}-hint` }, hint));
}

/**
 * A form that shows errors below its fields, and can be submitted again. Closing its dialog cancels what has not been sent.
 * @param {() => Promise<any>} submit @param {...(import('../dom.js').Child)} content
 */
export function form(submit, ...content) {
  const error = h('p', { class: 'error', role: 'alert' });
  // A second Enter must not do it twice.
  let isBusy = false;
  const onsubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    if (isBusy) return;
    isBusy = true;
    error.textContent = '';
    try {
      await submitFrom(error, submit);
    } catch (/** @type {any} */ failure) {
      error.textContent = reportFailure(error, failure);
    }
    isBusy = false;
  };
  return h('form', { onsubmit }, ...content, error);
}

/**
 * A titled part of a screen or a sheet. `action` stands beside the title.
 * @param {{title: string, hint?: string, action?: import('../dom.js').Child, level?: 'h2' | 'h3'}} caption
 * @param {...(import('../dom.js').Child)} content @returns {HTMLElement}
 */
export function section({ title, hint, action, level = 'h2' }, ...content) {
  const words = h('div', null, h(level, null, title), hint && h('p', { class: 'hint' }, hint));
  return h('section', { class: 'section' }, h('div', { class: 'caption' }, words, action), ...content);
}

/** The value of a field for a local date and time. @param {Date} time @returns {string} */
export const localValue = (time) => new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** A field for a day. Without a maximum, browsers take years of six digits. @param {string} name @param {object} [options] @returns {HTMLInputElement} */
export const dayInput = (name, options) => h('input', { name, type: 'date', min: '1971-01-01', max: '2199-12-31', ...options });

/** A local time on the day of such a field, for a request. @param {HTMLInputElement} day @param {string} time @returns {string | undefined} */
export const timeOn = ({ value }, time) => (value ? new Date(`${value}T${time}`).toISOString() : undefined);
