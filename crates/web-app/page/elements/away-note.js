/** Shows people's statuses to those who write to them. */
import { h, icon, redraw } from '../dom.js';
import { isolate } from '../logic/names.js';
import { splitStatus } from '../logic/status.js';
import { fold } from '../logic/text.js';
import { t } from '../settings.js';
import { drawEmoji } from './picture.js';
import { View } from './view.js';

/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** The maximum number of statuses above a field. */
const SHOWN = 3;
/** How often statuses are fetched while somebody types in a private conversation, in milliseconds. */
const PAUSE = 30_000;

/** A time in the reader's zone, without the parts that go without saying. @param {Date} time @returns {string} */
export function timeText(time) {
  const now = new Date();
  return time.toLocaleString(t.locale, {
    ...(time.toDateString() !== now.toDateString() && { weekday: 'short', day: 'numeric', month: 'short' }),
    ...(time.getFullYear() !== now.getFullYear() && { year: 'numeric' }),
    ...(time.getHours() + time.getMinutes() > 0 && { hour: 'numeric', minute: '2-digit' }),
  });
}

/** @param {import('../logic/people.js').Status} [status] @returns {string} empty without a status */
export function statusText(status) {
  const text = status ? isolate(status.text ?? '') : '';
  return status?.until ? t.arranging.status.until(text, timeText(new Date(status.until))) : text;
}

/**
 * A status as its own emoji, or else a smiley, and the text beside that.
 * @param {import('../logic/client.js').Client} client @param {import('../logic/people.js').Status} [status]
 * @returns {{symbol: Element, text: string}}
 */
export function statusParts(client, status) {
  const { emoji, file, words } = splitStatus(status?.text ?? '', client.emoji);
  const symbol = emoji ? h('span', { class: 'icon status-emoji' }, drawEmoji(emoji, file)) : icon('smile');
  return { symbol, text: statusText(status && { ...status, text: words }) };
}

/** Whether a text names an account as completion writes it. @param {string} text @param {string} user @returns {boolean} */
const names = (text, user) => fold(text).split(`@${fold(user)}`).slice(1).some((rest) => !/^[\p{L}\p{N}_]/u.test(rest));

/** The statuses of the others in a private conversation or a group, and of the people whom the user mentions. */
class AwayNote extends View {
  /** The people whom the user's latest message here has mentioned. Only the chat knows all the ways to name somebody. @type {string[]} */
  #mentioned = [];
  #fetchedAt = 0;
  #listening = new AbortController();
  #conversation;
  #textarea;

  /** @param {Conversation} conversation @param {HTMLTextAreaElement} textarea */
  constructor(conversation, textarea) {
    super();
    this.#conversation = conversation;
    this.#textarea = textarea;
  }

  build() {
    const { signal } = this.#listening;
    this.setAttribute('role', 'status');
    this.#textarea.addEventListener('input', () => this.#typed(), { signal });
    // Completing a name causes no input event.
    this.#textarea.addEventListener('keyup', () => this.update(), { signal });
    this.client.addEventListener('heard', (event) => this.#hear(/** @type {CustomEvent} */ (event).detail), { signal });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
  }

  update() {
    const { people, user: me } = this.client;
    const { isChannel, name, group } = this.#conversation;
    const { value } = this.#textarea;
    const typed = value.includes('@') ? people.all().filter(({ user, status }) => status && names(value, user)).map(({ user }) => user) : [];
    const addressed = [...typed, ...this.#mentioned, ...(isChannel ? group ?? [] : [people.get(name)?.user ?? name])];
    const away = [...new Set(addressed)].filter((user) => user !== me && people.statusOf(user));
    const lines = away.slice(0, SHOWN).map((user) => {
      const { symbol, text } = statusParts(this.client, people.statusOf(user));
      return h('p', null, symbol, `${people.inSentence(user)}: ${text}`);
    });
    if (away.length > SHOWN) lines.push(h('p', null, icon('smile'), t.about.more(away.length - SHOWN)));
    redraw(this, lines);
  }

  /** @returns {void} */
  #typed() {
    this.update();
    // In a large chat, the signal of a new status reaches only those who share a channel with its person.
    if (this.#conversation.isChannel || Date.now() - this.#fetchedAt < PAUSE) return;
    this.#fetchedAt = Date.now();
    this.client.people.refresh();
  }

  /** @param {import('../logic/connection.js').ChatEvent} event @returns {void} */
  #hear(event) {
    const { store, user } = this.client;
    if (event.event !== 'message' || event.from !== user || event.missed) return;
    if (store.find(store.idOf(event) ?? '') === this.#conversation) this.#mentioned = event.mentions ?? [];
  }
}

customElements.define('papo-away', AwayNote);

/** @param {import('../logic/client.js').Client} client @param {Conversation} conversation @param {HTMLTextAreaElement} textarea @returns {HTMLElement} */
export const awayNote = (client, conversation, textarea) => Object.assign(new AwayNote(conversation, textarea), { client });
