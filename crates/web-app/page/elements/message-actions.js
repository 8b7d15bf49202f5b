import { h, iconButton, isTyping } from '../dom.js';
import { later } from '../later.js';
import { awaitHold, isByFinger } from '../parts/hold.js';
import { openMenu } from '../parts/menu.js';
import { t } from '../settings.js';
import { allows, LABELS, menuItemsOf, perform } from './message-action-list.js';
import { offerQuickReactions } from './quick-reactions.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */

/** The buttons of the toolbar, each with its icon. */
const BUTTONS = /** @type {const} */ ([['show', 'eye'], ['react', 'smile'], ['reply', 'thread'], ['edit', 'pencil'], ['more', 'more']]);
const QUICK_REACTIONS = 3;
/** The parts of a message in which a resting finger means something else. */
const NOT_HELD = '.reaction, .editor, papo-composer, input, textarea, audio, video';
/** The keys that act on the message that was reached with the arrow keys. @type {Record<string, string>} */
const KEYS = { r: 'react', t: 'thread', e: 'edit', q: 'quote', f: 'forward', c: 'copy', l: 'link', u: 'unread', delete: 'delete', backspace: 'delete' };

/** What the user can do with the messages of a timeline: by mouse, by finger, and by keyboard. */
export class MessageActions {
  #quick = h('span', { class: 'quick' });
  /** One toolbar for all messages. It moves to the message under the pointer, or with the focus. */
  #toolbar = h('div', { class: 'actions', role: 'group', 'aria-label': t.actions.label, 'aria-live': 'off' }, this.#quick,
    BUTTONS.map(([action, name]) => iconButton(name, LABELS[action], null, { 'data-action': action, 'aria-haspopup': action === 'more' ? 'dialog' : null })));
  /** @type {HTMLElement | null} */
  #message = null;
  /** Whether the arrow keys have moved the focus here. After a click, letters are meant for the text field. */
  #isBrowsing = false;
  #timeline;
  #log;

  /** @param {import('./timeline.js').Timeline} timeline @param {HTMLElement} log */
  constructor(timeline, log) {
    this.#timeline = timeline;
    this.#log = log;
    log.addEventListener('pointerover', ({ target, pointerType }) => pointerType !== 'touch' && this.#offer(messageAt(target)));
    log.addEventListener('focusin', ({ target }) => this.#offer(messageAt(target)));
    log.addEventListener('pointerdown', (event) => this.#touch(event));
    log.addEventListener('click', ({ target }) => this.#click(/** @type {Element} */ (target)));
    log.addEventListener('keydown', (event) => this.#press(event));
  }

  /** Updates the toolbar after the rows were drawn. */
  refresh() {
    this.#offer(this.#message?.isConnected ? this.#message : null);
  }

  /**
   * Focuses the message before or after a message or a heading. Without one, a conversation begins at its end, and a list at its top.
   * @param {Element | null} from @param {number} step
   */
  focusMessage(from, step) {
    const all = [...this.#log.querySelectorAll('article')];
    const side = step > 0 ? Node.DOCUMENT_POSITION_FOLLOWING : Node.DOCUMENT_POSITION_PRECEDING;
    const beyond = all.filter((message) => from && from.compareDocumentPosition(message) & side);
    const next = from ? beyond.at(step > 0 ? 0 : -1) : all.at(this.#timeline.conversation ? -1 : 0);
    this.#isBrowsing = true;
    next?.focus({ preventScroll: true });
    next?.scrollIntoView({ block: 'nearest' });
  }

  /** @param {HTMLElement | null} message */
  #offer(message) {
    this.#message = message ?? this.#message;
    const entry = this.#timeline.entryOf(message?.dataset.key);
    if (!message || !entry) return;
    offerQuickReactions(this.#quick, entry, this.#timeline.client, QUICK_REACTIONS);
    const buttons = [...this.#toolbar.querySelectorAll('button')];
    for (const button of buttons) button.toggleAttribute('hidden', !allows(this.#timeline, button.dataset.action ?? '', entry));
    if (buttons.every(({ hidden }) => hidden)) this.#toolbar.remove();
    else if (this.#toolbar.parentElement !== message) message.append(this.#toolbar);
  }

  /** @param {PointerEvent} event */
  #touch(event) {
    this.#isBrowsing = false;
    const target = /** @type {Element} */ (event.target);
    const message = messageAt(target);
    if (message && !target.closest(NOT_HELD)) awaitHold(event, () => this.#openSheet(message, target));
  }

  /** @param {HTMLElement} message @param {Element} held */
  #openSheet(message, held) {
    const entry = this.#timeline.entryOf(message.dataset.key);
    if (!entry) return;
    // The focus returns here, and not to a text field whose keyboard would open again.
    message.focus({ preventScroll: true });
    later.openMessageSheet(this.#timeline, entry, held.isConnected ? held : message);
  }

  /** @param {Element} target */
  #click(target) {
    const control = /** @type {HTMLButtonElement | null} */ (target.closest('[data-action]'));
    const message = messageAt(target);
    if (!control?.dataset.action || !message) return;
    const { action, emoji, file, person } = control.dataset;
    // The button may be gone when a dialog returns the focus.
    message.focus({ preventScroll: true });
    this.#act(action, message, emoji ?? file ?? person ?? control.value, control);
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const { key, target } = event;
    const message = messageAt(target);
    const row = message ?? /** @type {Element} */ (target).closest('.item-heading');
    if (event.altKey || event.ctrlKey || event.metaKey || (!row && target !== this.#log)) return;
    if (isTyping(target) || /** @type {Element} */ (target).closest('papo-composer')) return;
    const action = KEYS[key.toLowerCase()];
    if (key === 'ArrowUp' || key === 'ArrowDown') this.focusMessage(row, key === 'ArrowUp' ? -1 : 1);
    else if (!message || /** @type {Element} */ (target).matches('pre, .cells, .tabular, audio, video')) return;
    else if ((key === 'Enter' || key === ' ') && /** @type {Element} */ (target).matches('.mention')) this.#click(/** @type {Element} */ (target));
    else if (key === 'ArrowLeft' || key === 'ArrowRight') focusControl(message, key === 'ArrowLeft' ? -1 : 1);
    else if (!action || (key.length === 1 && !this.#isBrowsing) || !this.#act(action, message)) return;
    event.preventDefault();
  }

  /**
   * @param {string} action @param {HTMLElement} message @param {string} [part] the emoji, file, person or selected text that it is about
   * @param {Element} [control] what was pressed @returns {boolean} whether the action is allowed
   */
  #act(action, message, part = '', control = this.#toolbar) {
    const timeline = this.#timeline;
    const entry = timeline.entryOf(message.dataset.key);
    if (!entry || !allows(timeline, action, entry)) return false;
    if (action === 'more') {
      // A screen reader on a phone finds the toolbar, which is not drawn there.
      if (isByFinger()) this.#openSheet(message, message);
      else this.#openMenu(message, entry);
      return true;
    }
    const opened = perform(timeline, action, entry, action === 'quote' ? part || selectedIn(message) : part, control);
    if (action === 'react' && opened instanceof HTMLDialogElement) this.#holdFor(opened);
    return true;
  }

  /** @param {HTMLElement} message @param {Entry} entry */
  #openMenu(message, entry) {
    // A dialog ends the selection.
    const selected = selectedIn(message);
    const items = menuItemsOf(this.#timeline, entry, (action) => this.#act(action, message, selected));
    this.#holdFor(openMenu(this.#toolbar, items, t.actions.label));
  }

  /** Keeps the toolbar in sight while its popover is open. @param {HTMLDialogElement} popover */
  #holdFor(popover) {
    this.#toolbar.classList.add('is-held');
    popover.addEventListener('close', () => this.#toolbar.classList.remove('is-held'));
  }
}

/** @param {EventTarget | null} target @returns {HTMLElement | null} */
const messageAt = (target) => /** @type {Element} */ (target).closest('article');

/** Moves the focus among a message and its buttons. @param {HTMLElement} message @param {number} step */
function focusControl(message, step) {
  const controls = /** @type {HTMLElement[]} */ ([...message.querySelectorAll('a, button, [role=button]')]);
  const all = [message, ...controls.filter(({ offsetParent }) => offsetParent)];
  all.at((all.findIndex((control) => control === document.activeElement) + step) % all.length)?.focus();
}

/** The part of a message's text that is selected. A triple click selects beyond its end. @param {HTMLElement} message @returns {string} */
function selectedIn(message) {
  const selection = getSelection();
  const text = [...message.querySelectorAll('papo-blocks, .text')].find((one) => selection?.containsNode(one, true));
  if (!text || !selection?.rangeCount) return '';
  const range = selection.getRangeAt(0);
  if (!text.contains(range.startContainer)) range.setStart(text, 0);
  if (!text.contains(range.endContainer)) range.setEnd(text, text.childNodes.length);
  return String(selection);
}
