import { placeOf } from './store.js';

/** @typedef {import('./store.js').Conversation} Conversation */

/** The gateway reports on at most this many people. */
export const MOST_WATCHED = 200;
/** How often typing is signalled, and how long a signal counts, in milliseconds. */
const TYPING_PAUSE = 3000;
const TYPING_LASTS = 5000;

/** Who is online, and who is typing. */
export class Presence {
  /** @type {Set<string>} */
  online = new Set();
  /** The people of the list that is shown, if any. @type {string[]} */
  listed = [];
  /** The person whose card is open, if any. @type {string[]} */
  featured = [];
  /** @type {{conversation: Conversation, thread?: number, user: string, until: number}[]} */
  #typing = [];
  /** The people that this connection reports on, as JSON. */
  #watched = '';
  /** The channel that this connection was told of, or null for none. @type {string | null | undefined} */
  #shown;
  /** Where and when the user's typing was last signalled. */
  #typed = { place: '', at: 0 };
  #signal;
  #changed;

  /** @param {import('./connection.js').Connection['signal']} signal @param {() => void} changed */
  constructor(signal, changed) {
    this.#signal = signal;
    this.#changed = changed;
  }

  /** Forgets what belongs to the last connection. */
  reset() {
    this.#watched = '';
    this.#shown = undefined;
    this.online = new Set();
  }

  /** Asks the gateway to report on these people, and to keep the user online. @param {string[]} people the most important first */
  watch(people) {
    const users = [...new Set(people)].slice(0, MOST_WATCHED).sort();
    const watched = JSON.stringify(users);
    if (watched !== this.#watched && this.#signal('presence', { users })) this.#watched = watched;
  }

  /** Tells the gateway of a large chat whose typing to report. @param {Conversation} [conversation] */
  focusOn(conversation) {
    const channel = conversation?.isChannel ? conversation.name : null;
    if (channel !== this.#shown && this.#signal('showing', { channel })) this.#shown = channel;
  }

  /** Whether this connection has got a focus, which it needs from then on. @returns {boolean} */
  get hasFocus() {
    return this.#shown !== undefined;
  }

  /** Signals that the user is typing. @param {Conversation} conversation @param {number} [thread] */
  type(conversation, thread) {
    const place = `${thread} ${conversation.id}`;
    if (place === this.#typed.place && Date.now() - this.#typed.at < TYPING_PAUSE) return;
    this.#typed = { place, at: Date.now() };
    this.#signal('typing', { ...placeOf(conversation), thread });
  }

  /** @param {Conversation} conversation @param {number | undefined} thread @param {string} user */
  startTyping(conversation, thread, user) {
    this.stopTyping(conversation, user);
    this.#typing.push({ conversation, thread, user, until: Date.now() + TYPING_LASTS });
    setTimeout(this.#changed, TYPING_LASTS);
  }

  /** @param {Conversation} conversation @param {string} user */
  stopTyping(conversation, user) {
    this.#typing = this.#typing.filter((one) => one.until > Date.now() && (one.conversation !== conversation || one.user !== user));
  }

  /** @param {Conversation} conversation @param {number} [thread] @returns {string[]} */
  typing(conversation, thread) {
    const here = this.#typing.filter((one) => one.conversation === conversation && one.thread === thread && one.until > Date.now());
    return here.map(({ user }) => user).sort();
  }
}
