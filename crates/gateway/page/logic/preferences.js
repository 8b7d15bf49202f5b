import { isRoom, placeOf } from './store.js';
import { throttle } from './throttle.js';
import { isCounted } from './unread.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./store.js').Conversation} Conversation */
/** @typedef {'all' | 'mentions' | 'none'} Level */
/** @typedef {{conversations: {channel?: string, with?: string, level: Level}[], paused: boolean, paused_until?: string}} Known */

/** The minimum time between two requests, in milliseconds. */
const PAUSE = 300;
/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 10_000;
/** Longer timers overflow, and fire at once. */
const LONGEST_TIMER = 2 ** 31 - 1;
/** The hour at which a pause "until tomorrow morning" ends. */
const MORNING = 8;
/** Before this hour, "tomorrow" is the day that has just begun. */
const DAWN = 5;

/** @param {Date} now @returns {number} */
export function secondsUntilMorning(now) {
  const morning = new Date(now.getFullYear(), now.getMonth(), now.getDate() + (now.getHours() < DAWN ? 0 : 1), MORNING);
  return Math.ceil((morning.getTime() - now.getTime()) / 1000);
}

/** @param {Conversation} conversation @returns {Level} */
export const defaultLevelOf = (conversation) => (isRoom(conversation) ? 'mentions' : 'all');

/** What the account wants to be notified of. All its devices share this. */
export class Preferences {
  /** Whether the chat has answered on this connection. */
  isCurrent = false;

  #refresh = throttle(() => this.#fetch(), PAUSE);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #pauseTimer;
  /** @type {Known} */
  #known;
  #client;

  /** @param {import('./client.js').Client} client which has its `drawer` already */
  constructor(client) {
    this.#client = client;
    this.#known = client.drawer.get('preferences') ?? { conversations: [], paused: false };
  }

  /** @param {ChatEvent} event @returns {void} */
  hear({ event }) {
    if (event === 'offline' || event === 'lost') this.isCurrent = false;
    if (event === 'caught_up' || event === 'connected' || event === 'restored' || event === 'preferences_changed') this.refresh();
  }

  /** Fetches the preferences soon. @returns {void} */
  refresh() {
    this.#refresh();
  }

  /** @param {Conversation} conversation @returns {Level} */
  levelOf(conversation) {
    const { store } = this.#client;
    const chosen = this.#known.conversations.find((place) => store.find(store.idOf(place) ?? '') === conversation);
    return chosen?.level ?? defaultLevelOf(conversation);
  }

  /** @returns {boolean} */
  get isPaused() {
    return this.#known.paused && (this.pausedUntil?.getTime() ?? Infinity) > Date.now();
  }

  /** Undefined if a pause lasts until the user resumes. @returns {Date | undefined} */
  get pausedUntil() {
    const { paused_until: until } = this.#known;
    return until ? new Date(until) : undefined;
  }

  /**
   * Whether a message notifies the user, by the same rules as the servidor's pushes.
   * @param {Conversation} conversation @param {ChatEvent} message @returns {boolean}
   */
  calls(conversation, { index, from, mentions, mentions_all, reply_to }) {
    const { user } = this.#client;
    const level = this.levelOf(conversation);
    if (from === user || level === 'none' || this.isPaused) return false;
    if (level === 'all' || mentions_all || mentions?.includes(user)) return true;
    // The servidor counts replies only in the threads that the user follows.
    const thread = conversation.threads.get(reply_to);
    return !!thread && isCounted(thread, index);
  }

  /** @param {Conversation} conversation @param {Level} level @returns {Promise<void>} */
  setLevel(conversation, level) {
    return this.#change('notify', { ...placeOf(conversation), level: level === defaultLevelOf(conversation) ? 'default' : level });
  }

  /** @param {number} [seconds] without them, until `resume` @returns {Promise<void>} */
  pause(seconds) {
    return this.#change('pause', { seconds });
  }

  /** @returns {Promise<void>} */
  resume() {
    return this.pause(0);
  }

  /** @param {string} service @param {object} keys @returns {Promise<void>} */
  async #change(service, keys) {
    await this.#client.connection.ask(service, keys);
    await this.#fetch();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const client = this.#client;
    try {
      const { conversations = [], paused = false, paused_until } = await client.connection.ask('preferences');
      this.#known = { conversations, paused, paused_until };
    } catch {
      setTimeout(() => this.refresh(), RETRY);
      return;
    }
    this.isCurrent = true;
    client.drawer.set('preferences', this.#known);
    clearTimeout(this.#pauseTimer);
    const left = (this.pausedUntil?.getTime() ?? 0) - Date.now();
    if (left > 0) this.#pauseTimer = setTimeout(() => client.changed(), Math.min(left + 1, LONGEST_TIMER));
    client.changed();
  }
}
