import { h, iconButton, isTouch } from '../dom.js';
import { hasContent } from '../logic/entry.js';
import { summaryOf } from '../logic/files/display.js';
import { gistOf } from '../logic/forwards.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { menuItem, openMenu, SEPARATOR } from '../parts/menu.js';
import { addressOfMessage, routeTo } from '../route.js';
import { t } from '../settings.js';
import { copyField, copyText } from './copy.js';
import { pickEmoji } from './emoji-picker.js';
import { forward } from './forward.js';
import { openPersonCard } from './person-card.js';
import { offerQuickReactions } from './quick-reactions.js';
import { quote } from './quoting.js';
import { showWhoReacted } from './reactions.js';
import { savingItems } from './saved.js';
import { copySource } from './source.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */

/** The buttons of the toolbar, each with its icon. */
const BUTTONS = /** @type {const} */ ([['show', 'eye'], ['react', 'smile'], ['reply', 'thread'], ['edit', 'pencil'], ['more', 'more']]);
/** The actions behind its last button, in three groups. */
const ORGANISING = /** @type {const} */ ([['unread', 'inbox'], ['pin', 'pin'], ['unpin', 'pin'], ['who', 'people']]);
const SHARING = /** @type {const} */ ([['quote', 'quote'], ['forward', 'share'], ['copy', 'copy'], ['link', 'link']]);
const DELETING = /** @type {const} */ ([['delete', 'trash']]);
const MENU = [...ORGANISING, ...SHARING, ...DELETING];
const LABELS = { ...t.actions, ...t.activity.actions, forward: t.forwarding.action, copy: t.content.copySource, who: t.reactions.who };
/** The keys that act on the message that was reached with the arrow keys. @type {Record<string, string>} */
const KEYS = { r: 'react', t: 'thread', e: 'edit', q: 'quote', f: 'forward', c: 'copy', l: 'link', u: 'unread', delete: 'delete', backspace: 'delete' };

/** What the user can do with the messages of a timeline: by pointer, and by keyboard. */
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
    // A finger must not press a button that appears under it.
    log.addEventListener('pointerover', ({ target, pointerType }) => pointerType !== 'touch' && this.#offer(messageAt(target)));
    log.addEventListener('focusin', ({ target }) => this.#offer(messageAt(target)));
    log.addEventListener('pointerdown', () => (this.#isBrowsing = false));
    log.addEventListener('click', ({ target }) => this.#click(/** @type {Element} */ (target)));
    log.addEventListener('keydown', (event) => this.#press(event));
  }

  /** Updates the toolbar after the rows were drawn. */
  refresh() {
    this.#offer(this.#message?.isConnected ? this.#message : null);
  }

  /**
   * Focuses the message before or after the given one, or the last one if there is none.
   * @param {HTMLElement | null} message @param {number} step
   */
  focusMessage(message, step) {
    const all = [...this.#log.querySelectorAll('article')];
    const next = message ? all[all.indexOf(message) + step] : all.at(-1);
    this.#isBrowsing = true;
    next?.focus({ preventScroll: true });
    next?.scrollIntoView({ block: 'nearest' });
  }

  /** @param {HTMLElement | null} message */
  #offer(message) {
    this.#message = message ?? this.#message;
    const entry = this.#timeline.entryOf(message?.dataset.key);
    if (!message || !entry) return;
    offerQuickReactions(this.#quick, entry, this.#timeline.client);
    const buttons = [...this.#toolbar.querySelectorAll('button')];
    for (const button of buttons) button.toggleAttribute('hidden', !this.#allows(button.dataset.action ?? '', entry));
    if (buttons.every(({ hidden }) => hidden)) this.#toolbar.remove();
    else if (this.#toolbar.parentElement !== message) message.append(this.#toolbar);
  }

  /** @param {string} action @param {Entry} entry @returns {boolean} */
  #allows(action, entry) {
    const { client, feed } = this.#timeline;
    const conversation = client.store.get(entry.id);
    switch (action) {
      case 'person':
      case 'retry':
      case 'discard':
      case 'take_back':
        return true;
      case 'more':
        return MENU.some(([item]) => this.#allows(item, entry));
      case 'unread':
        return client.features.hasActivity && conversation.joined && !!entry.link && !entry.deleted;
      case 'copy':
        return !!entry.text;
      case 'who':
        return Object.keys(entry.reactions ?? {}).length > 0;
      case 'quote':
        return hasContent(entry) && !!entry.link && !!this.#timeline.nextElementSibling?.querySelector('textarea');
      case 'detach':
        return client.may(conversation, 'delete', entry);
      case 'forward':
        return !!entry.link && !entry.deleted;
      case 'link':
        return !!entry.link;
      case 'show':
        return !!feed.pinned;
      case 'pin':
      case 'unpin':
        return !entry.pinned === (action === 'pin') && client.may(conversation, 'pin', entry);
      case 'thread':
        return (!feed.thread && !!entry.replies) || this.#allows('reply', entry);
      case 'reply':
        return !feed.thread && client.may(conversation, 'reply', entry);
      default:
        return client.may(conversation, action === 'toggle' ? 'react' : action, entry);
    }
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
    if (event.altKey || event.ctrlKey || event.metaKey || (!message && target !== this.#log)) return;
    if (/** @type {Element} */ (target).closest('papo-composer')) return;
    const action = KEYS[key.toLowerCase()];
    if (key === 'ArrowUp' || key === 'ArrowDown') this.focusMessage(message, key === 'ArrowUp' ? -1 : 1);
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
    const { client } = timeline;
    const { key } = message.dataset;
    const entry = timeline.entryOf(key);
    if (!entry || !this.#allows(action, entry)) return false;
    const { id } = entry;
    const openThread = () => location.assign(routeTo(id, { thread: entry.reply_to ?? entry.index }, timeline.list));
    /** @type {Record<string, () => unknown>} */
    const actions = {
      person: () => openPersonCard(client, part, control),
      retry: () => client.retry(entry.write?.request.request_id ?? ''),
      discard: () => client.discard(entry.write?.request.request_id ?? ''),
      take_back: () => {
        if (entry.write?.isHeld) client.held.takeBack(entry.write);
        if (!isTouch()) timeline.focusField();
      },
      toggle: () => client.react(id, entry, part),
      react: () => this.#holdFor(pickEmoji(client, t.actions.react, (chosen) => client.react(id, timeline.entryOf(key) ?? entry, chosen), control)),
      reply: openThread,
      thread: openThread,
      edit: () => timeline.edit(entry),
      more: () => this.#openMenu(message, entry),
      unread: () => client.markers.markUnread(entry),
      pin: () => client.pin(id, entry),
      unpin: () => client.pin(id, entry),
      show: () => location.assign(addressOfMessage(entry.link ?? '')),
      who: () => showWhoReacted(client, entry),
      quote: () => quote(timeline, entry, part || selectedIn(message)),
      copy: () => copySource(client, entry),
      detach: async () => (await askToRemove(entry, part)) && client.detach(id, entry, part),
      forward: () => forward(client, entry),
      link: () => copyLink(client, addressOfMessage(entry.link ?? '')),
      delete: async () => {
        if (!(await askToDelete(client, entry))) return;
        client.delete(id, entry);
        // The message that has the focus is about to go.
        if (!isTouch()) timeline.focusField();
      },
    };
    actions[action]();
    return true;
  }

  /** @param {HTMLElement} message @param {Entry} entry */
  #openMenu(message, entry) {
    // A dialog ends the selection.
    const selected = selectedIn(message);
    const itemsOf = (/** @type {Readonly<typeof MENU>} */ group) => group.filter(([action]) => this.#allows(action, entry))
      .map(([action, symbol]) => menuItem(action, symbol, LABELS[action], () => this.#act(action, message, selected)));
    const organising = [...savingItems(this.#timeline.client, entry), ...itemsOf(ORGANISING)];
    this.#holdFor(openMenu(this.#toolbar, [...organising, SEPARATOR, ...itemsOf(SHARING), SEPARATOR, ...itemsOf(DELETING)], t.actions.label));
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

/** @param {import('../logic/client.js').Client} client @param {Entry} entry @returns {Promise<boolean>} */
function askToDelete({ people }, { from, bot, text, files }) {
  const excerpt = h('blockquote', { class: 'excerpt' }, h('strong', { dir: 'auto' }, people.markedAuthor({ from, bot })),
    h('p', { dir: 'auto' }, summaryOf(gistOf({ text }, t.forwarding.mark), files)));
  return confirm({ title: t.timeline.deleteTitle, text: files?.length ? t.files.deleteText : t.timeline.deleteText, action: t.actions.delete }, excerpt);
}

/** @param {import('../logic/client.js').Client} client @param {string} address @returns {Promise<void>} */
async function copyLink(client, address) {
  if (await copyText(address)) client.notice((t) => t.actions.copied);
  else openDialog({ title: t.actions.link, kind: 'small' }, copyField('link', t.actions.address, address)).querySelector('input')?.focus();
}

/** @param {Entry} entry @param {string} file its id @returns {Promise<boolean>} */
function askToRemove({ files }, file) {
  const name = h('p', { class: 'excerpt', dir: 'auto' }, files?.find(({ id }) => id === file)?.name);
  return confirm({ title: t.timeline.removeFileTitle, text: t.timeline.removeFileText, action: t.timeline.removeFile }, name);
}

/** The part of a message's text that is selected. A triple click selects beyond its end. @param {HTMLElement} message @returns {string} */
function selectedIn(message) {
  const selection = getSelection();
  const text = [...message.querySelectorAll('.text')].find((one) => selection?.containsNode(one, true));
  if (!text || !selection?.rangeCount) return '';
  const range = selection.getRangeAt(0);
  if (!text.contains(range.startContainer)) range.setStart(text, 0);
  if (!text.contains(range.endContainer)) range.setEnd(text, text.childNodes.length);
  return String(selection);
}
