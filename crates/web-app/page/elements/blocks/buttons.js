/** The elements that only send actions. */
import { button, h, icon, iconButton } from '../../dom.js';
import { openMenu } from '../../parts/menu.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { descriptionOf } from './select.js';

/** @typedef {import('../../logic/blocks/layout.js').Field} Field */
/** @typedef {import('./surface.js').Surface} Surface */

/** @param {Surface} surface @param {Field} field @returns {HTMLElement | false} */
export function drawButton(surface, field) {
  const { label = '…', description, style, url, confirm, visible_to } = field.element;
  if (visible_to && !visible_to.includes(`@${surface.client.user}`)) return false;
  const look = style === 'primary' || style === 'danger' ? `block-button ${style}` : 'block-button';
  const content = [h('span', { dir: 'auto' }, surface.drawPlain(label)), url && icon('outward')];
  if (url && !confirm) {
    const onclick = () => surface.host.isDisabled || surface.choose(field, []);
    const link = { href: url, title: url, target: '_blank', rel: 'noopener noreferrer nofollow' };
    return h('a', { ...surface.optionsOf(field), ...link, class: look, 'aria-label': description, onclick }, content);
  }
  const options = { ...surface.buttonOptionsOf(field, () => surface.choose(field, [], { url })), 'aria-haspopup': confirm && 'dialog' };
  if (style === 'trash') return iconButton('trash', description ?? label, null, options);
  return button(content, null, look, { ...options, title: url, 'aria-label': description });
}

/** @param {Surface} surface @param {Field} field @returns {HTMLElement} */
export function drawOverflow(surface, field) {
  const { options = [] } = field.element;
  const drawOption = (/** @type {(typeof options)[0]} */ option) => row(
    { title: option.label, detail: descriptionOf(option), end: option.url && icon('outward'), press: () => surface.choose(field, [option.value], option) },
    { class: 'block-option', title: option.url });
  const opens = surface.buttonOptionsOf(field, (anchor) => openMenu(anchor, options.map(drawOption), t.bots.more));
  return button(icon('more'), null, 'block-button', { ...opens, 'aria-haspopup': 'dialog', 'aria-label': t.bots.more });
}

/** @param {Surface} surface @param {Field} field @returns {HTMLElement} */
export function drawFeedback(surface, field) {
  const thumbs = field.element.options?.map((option, position) => iconButton(position ? 'thumbDown' : 'thumbUp', option.label, null, {
    ...surface.buttonOptionsOf(field, () => surface.choose(field, [option.value], option)),
    'aria-pressed': surface.form.get(field).includes(option.value),
  }));
  return h('div', { class: 'block-feedback' }, thumbs);
}
