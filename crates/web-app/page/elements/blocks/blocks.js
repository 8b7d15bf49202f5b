/** Draws the blocks of a bot's message, form or Home tab. */
import { h, icon, keep, reconcile } from '../../dom.js';
import { fieldsOf, partsOf } from '../../logic/blocks/layout.js';
import { t } from '../../settings.js';
import { foldable } from '../fold.js';
import { drawLink } from '../formatted.js';
import { openPersonCard } from '../person-card.js';
import { drawElement, drawInput } from './element.js';
import { showValues } from './fields.js';
import { Surface } from './surface.js';

/** @typedef {import('../../logic/blocks/layout.js').Block} Block */
/** @typedef {import('../../logic/blocks/form.js').Form} Form */

/** @type {WeakMap<Form, Surface>} */
const surfaces = new WeakMap();

/**
 * Returns an element that `redraw` keeps for as long as the form is the same. Calling this again updates the element that is shown.
 * @param {import('../../logic/client.js').Client} client @param {Form} form @param {import('./surface.js').Host} host @returns {HTMLElement}
 */
export function drawBlocks(client, form, host) {
  const surface = surfaces.get(form) ?? new Surface(client, form, host);
  surfaces.set(form, surface);
  surface.host = host;
  surface.changed();
  return keep(form.id, new Blocks(surface));
}

/** Focuses the first input with an error, or else the one that the bot has chosen, or the first. @param {Element} container @returns {boolean} */
export function focusBlocks(container) {
  const selectors = ['.has-error [data-control]', '[data-focus]', '.block-input [data-control]'];
  const control = selectors.map((selector) => container.querySelector(selector)).find(Boolean);
  if (!(control instanceof HTMLElement)) return false;
  control.focus();
  control.closest('.has-error')?.scrollIntoView({ block: 'nearest' });
  return true;
}

/**
 * A bot's update may replace the control that was just pressed. The focus then goes to what surrounds it, and never to another control.
 * @param {HTMLElement} container @param {() => void} draw
 */
export function keepControlFocus(container, draw) {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || !focused.dataset.control || !container.contains(focused)) return draw();
  const { control } = focused.dataset;
  const around = /** @type {HTMLElement | null} */ (focused.closest('[tabindex], dialog'));
  draw();
  if (!focused.isConnected || focused.dataset.control !== control) (around?.isConnected ? around : container).focus({ preventScroll: true });
  // Moving a block takes its focus away.
  else if (document.activeElement !== focused) focused.focus({ preventScroll: true });
}

class Blocks extends HTMLElement {
  #surface;
  #update = () => {
    const surface = this.#surface;
    const { layout } = surface.form;
    // A message may have a colour that comes from no attachment.
    const color = !layout.some(({ type }) => type === 'attachment') && surface.host.entry?.color;
    const parts = partsOf(color ? [{ type: 'attachment', color }, ...layout] : layout);
    keepControlFocus(this, () => reconcile(this, parts, { key: ({ key }) => key, create: (part) => drawPart(surface, part) }));
    showValues(this);
  };

  /** Copying a selection clones the element, which then has no surface. @param {Surface} surface */
  constructor(surface) {
    super();
    this.#surface = surface;
    this.addEventListener('click', ({ target }) => {
      const mention = /** @type {Element} */ (target).closest('[data-person]');
      // In a stored message, `MessageActions` opens the card.
      if (mention && !surface.host.entry) openPersonCard(surface.client, mention.getAttribute('data-person') ?? '', mention);
    });
  }

  connectedCallback() {
    if (!this.#surface) return;
    this.#surface.addEventListener('change', this.#update);
    this.#update();
  }

  disconnectedCallback() {
    this.#surface?.removeEventListener('change', this.#update);
  }
}

customElements.define('papo-blocks', Blocks);

/** @param {Surface} surface @param {import('../../logic/blocks/layout.js').Part} part @returns {HTMLElement} */
function drawPart(surface, { key, blocks, attachment, isFirst }) {
  const { entry, isSought } = surface.host;
  const drawTexts = () => {
    const texts = h('div', { class: 'block-texts' }, blocks.flatMap((block) => drawText(surface, block)));
    return entry ? foldable(texts, { id: `${entry.id} ${key}`, index: entry.index }, { isSought }) : texts;
  };
  const classes = ['block', attachment && 'attached', isFirst && 'begins'].filter(Boolean).join(' ');
  const element = h('div', { class: classes }, drawWithControls(surface, blocks[0], drawTexts) ?? drawTexts());
  if (attachment) element.style.setProperty('--color', attachment.color ?? 'var(--button-line)');
  return element;
}

/** @param {Surface} surface @param {Block} block @param {() => HTMLElement} drawTexts @returns {HTMLElement | undefined} */
function drawWithControls(surface, block, drawTexts) {
  const fields = fieldsOf(block);
  if (!fields.length) return undefined;
  const [field] = fields;
  if (block.type === 'input') return drawInput(surface, field);
  if (block.type === 'section') {
    return h('div', { class: 'block-section' }, h('div', { id: surface.idOf(field, 'notes') }, drawTexts()), drawElement(surface, field));
  }
  const { label } = block;
  return h('div', { class: 'block-actions', role: label && 'group', 'aria-label': label },
    label && h('p', { class: 'hint', dir: 'auto' }, label), fields.map((one) => drawElement(surface, one)));
}

/** @param {Surface} surface @param {Block} block @returns {import('../../dom.js').Child[]} */
function drawText(surface, { type, text, fields, texts = [], label = '', url }) {
  const drawAll = (/** @type {typeof texts} */ all) => all.map((one) => surface.drawFormatted(one));
  switch (type) {
    case 'section':
      return [text && surface.drawFormatted(text), fields && h('div', { class: 'block-fields' }, drawAll(fields))];
    case 'header':
      // A message is no section of the page, so its headings stay out of the page's outline.
      return [label && h(surface.host.isMessage ? 'p' : 'h2', { class: 'block-header', dir: 'auto' }, surface.drawPlain(label))];
    case 'divider':
      return [h('hr')];
    case 'context':
      return [h('div', { class: 'block-context' }, drawAll(texts))];
    case 'image':
      return [h('p', { class: 'block-image' }, icon('picture'), drawLink(url, surface.drawPlain(label || t.blocks.picture)))];
    default:
      return [];
  }
}
