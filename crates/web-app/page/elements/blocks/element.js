/** Draws an element of any type, and the input block around one. */
import { h } from '../../dom.js';
import { swapDecimalSign } from '../../logic/blocks/layout.js';
import { t } from '../../settings.js';
import { drawButton, drawFeedback, drawOverflow } from './buttons.js';
import { drawChecks, drawTextField, drawTimeField, isSentBy } from './fields.js';
import { drawSelect } from './select.js';

/** @typedef {import('../../logic/blocks/layout.js').Field} Field */
/** @typedef {import('./surface.js').Surface} Surface */

/** A field shows how many characters are left once they are this few. */
const FEW_LEFT = 50;

/** @param {Surface} surface @param {Field} field @returns {HTMLElement | false} */
export function drawElement(surface, field) {
  switch (field.element.type) {
    case 'button':
      return drawButton(surface, field);
    case 'overflow':
      return drawOverflow(surface, field);
    case 'feedback':
      return drawFeedback(surface, field);
    case 'text':
    case 'number':
    case 'email':
    case 'url':
      return drawTextField(surface, field);
    case 'date':
    case 'time':
    case 'datetime':
      return drawTimeField(surface, field);
    case 'radios':
    case 'checkboxes':
      return drawChecks(surface, field);
    case 'select':
    case 'external':
    case 'conversations':
      return drawSelect(surface, field);
    default:
      return false;
  }
}

/** @param {import('../../logic/blocks/problems.js').Problem} problem @returns {string} */
const problemText = ({ name, limit }) => t.blocks.problems[name](typeof limit === 'string' ? swapDecimalSign(limit, t.blocks.decimalSign) : limit);

/** @param {Surface} surface @param {Field} field @returns {HTMLElement} */
export function drawInput(surface, field) {
  const { form, client, host } = surface;
  const { block: { label = '', hint, optional }, element } = field;
  const error = form.errors.get(field.block_id);
  const sentence = typeof error === 'object' ? problemText(error) : error;
  const left = element.max_length ? element.max_length - [...form.get(field)[0] ?? ''].length : Infinity;
  const hints = [hint, isSentBy(field, 'enter') && t.blocks.pressEnter, element.responds && t.blocks.responds(client.people.inSentence(host.bot))];
  return h('div', { class: error === undefined ? 'field block-input' : 'field block-input has-error' },
    h('label', { htmlFor: surface.idOf(field, 'control'), dir: 'auto' },
      surface.drawPlain(label), optional && h('span', { class: 'hint' }, ` ${t.blocks.optional}`)),
    drawElement(surface, field),
    h('div', { class: 'notes', id: surface.idOf(field, 'notes'), 'aria-live': 'off' },
      left <= FEW_LEFT && h('span', { class: left < 0 ? 'error' : 'hint' }, left < 0 ? t.blocks.tooMany(-left) : t.blocks.left(left)),
      sentence && h('p', { class: 'error', role: 'alert', dir: 'auto' }, sentence),
      hints.map((text) => text && h('p', { class: 'hint', dir: 'auto' }, surface.drawPlain(text)))));
}
