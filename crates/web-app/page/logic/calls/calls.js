import { refresher } from '../refresher.js';
import { callService } from './service.js';

/** @typedef {import('../store.js').Conversation} Conversation */
/** `call` is the index of its message. @typedef {{call: number, channel?: string, with?: string, user: string, users?: string[], ringing?: string[]}} CallInfo */
/** @typedef {{call: number, conversation: Conversation, user: string, users: string[], ringing: string[], heardAt: number}} RunningCall */
/** What a message says about its call. @typedef {{running?: boolean, seconds?: number, missed?: string[]}} CallState */

/** The chat announces each call every ten seconds. After this many milliseconds without that, the page asks. */
const SILENCE = 25_000;
/** The most messages that are looked up at once. */
const MOST_TARGETS = 50;

/** The calls in the user's conversations. */
export class Calls {
  /** Whether the chat takes calls now. */
  isAvailable = false;
  /** This tab's part in a call. @type {import('./participation.js').Participation | undefined} */
  own;
  /** @type {Map<number, RunningCall>} */
  #running = new Map();
  /** The end of a call has no record, so the messages on the page do not show it. @type {Map<number, CallState>} */
  #ended = new Map();
  /** The calls that may have ended without the page hearing it. @type {Set<number>} */
  #doubtful = new Set();
  /** The calls that were accepted or declined here. @type {Set<number>} */
  #answered = new Set();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #refresh;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.#refresh = refresher(client, () => this.#fetch());
  }

  refresh() {
    if (callService.settings) this.#refresh();
  }

  /** @param {Conversation} conversation @returns {RunningCall | undefined} */
  in(conversation) {
    return [...this.#running.values()].findLast((call) => call.conversation === conversation);
  }

  /** Whether this tab is in a conversation's call, or on its way there. @param {Conversation} conversation @returns {boolean} */
  isIn(conversation) {
    return !!this.own?.isActive && this.own.conversation === conversation;
  }

  /** Whether the user may join the conversation's call, or start one if there is none. @param {Conversation} conversation @returns {boolean} */
  mayEnter(conversation) {
    return this.isAvailable && this.#client.may(conversation, this.in(conversation) ? 'join_call' : 'call');
  }

  /** The calls that ring for the user. @returns {RunningCall[]} */
  get incoming() {
    const client = this.#client;
    return [...this.#running.values()].filter(({ call, conversation, ringing, heardAt }) => {
      const rings = ringing.includes(client.user) && !this.#answered.has(call) && Date.now() - heardAt < SILENCE;
      return rings && !client.isMuted(conversation) && !client.preferences.isSilencedIn(conversation);
    });
  }

  /**
   * Returns what is known about a message's call, and lets the client redraw when it knows more.
   * @param {import('../entry.js').Entry} entry @returns {RunningCall | CallState | undefined}
   */
  of({ index, call_state: stored }) {
    if (stored && !stored.running) return stored;
    const known = this.#ended.get(index) ?? this.#running.get(index);
    if (stored && !known && !this.#doubtful.has(index)) {
      this.#doubtful.add(index);
      this.refresh();
    }
    return known;
  }

  /**
   * Finds the conversation's call, or starts one with a message.
   * @param {Conversation} conversation @param {string} message @param {AbortSignal} [signal] says that the user has hung up @returns {Promise<number>}
   */
  async enter(conversation, message, signal) {
    const call = this.in(conversation)?.call ?? await this.#start(conversation, message, signal);
    this.#answered.add(call);
    return call;
  }

  /** Hangs up or declines. @param {number} call */
  leave(call) {
    this.#answered.add(call);
    // If this fails, the ringing and an empty call still end by themselves.
    this.#client.connection.ask('leave_call', { call }).catch(() => {});
    this.#client.changed();
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear(event) {
    if (!callService.settings) return;
    switch (event.event) {
      case 'call_changed':
        this.#adopt(/** @type {any} */ (event));
        this.#watchSilence();
        break;
      case 'call_ended':
        this.#end(event.call, { seconds: event.seconds, missed: event.missed });
        this.#watchSilence();
        break;
      case 'offline':
        this.own?.failUnlessStarted();
        break;
      case 'restored':
        this.own?.end();
        for (const known of [this.#running, this.#ended, this.#doubtful, this.#answered]) known.clear();
        break;
    }
  }

  /**
   * It bypasses the outbox, because a call must not ring later.
   * @param {Conversation} conversation @param {string} message @param {AbortSignal} [signal] @returns {Promise<number>}
   */
  async #start(conversation, message, signal) {
    const { isChannel, name } = conversation;
    const keys = { [isChannel ? 'channel' : 'dst']: name, message, call: true };
    try {
      const { index } = await this.#client.connection.ask(isChannel ? 'publish' : 'message', keys, signal);
      this.#doubtful.add(index);
      this.refresh();
      return index;
    } catch (/** @type {any} */ error) {
      if (error.reason === 'call_running') await this.#fetch();
      const running = this.in(conversation);
      if (!running) throw error;
      return running.call;
    }
  }

  /** @param {CallInfo} info */
  #adopt(info) {
    const { store } = this.#client;
    const { call, user, users = [], ringing = [] } = info;
    if (this.#ended.has(call)) return;
    this.#doubtful.delete(call);
    this.#running.set(call, { call, conversation: store.get(store.idOf(info) ?? ''), user, users, ringing, heardAt: Date.now() });
  }

  /** @param {number} call @param {CallState} state */
  #end(call, state) {
    for (const known of [this.#running, this.#doubtful, this.#answered]) known.delete(call);
    this.#ended.set(call, state);
    if (this.own?.call !== call || !this.own.isActive) return;
    this.own.end();
    this.#client.notice((t) => t.calls.ended);
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const before = new Map(this.#running);
    const { available, calls = [] } = await this.#client.connection.ask('calls');
    this.isAvailable = !!available;
    // A signal that has arrived meanwhile may be newer than the answer, so its call stays as it is.
    for (const [call, known] of before) {
      if (this.#running.get(call) !== known) continue;
      this.#running.delete(call);
      this.#doubtful.add(call);
    }
    for (const info of calls) if (!this.#running.has(info.call)) this.#adopt(info);
    await this.#fetchEnds();
    this.#watchSilence();
  }

  /** @returns {Promise<void>} */
  async #fetchEnds() {
    const targets = [...this.#doubtful].slice(0, MOST_TARGETS);
    if (!targets.length) return;
    const { messages } = await this.#client.connection.ask('lookup', { targets });
    for (const call of targets) {
      const state = messages.find((/** @type {{index: number}} */ { index }) => index === call)?.call_state;
      if (!state) this.#doubtful.delete(call);
      else if (!state.running) this.#end(call, state);
    }
  }

  #watchSilence() {
    clearTimeout(this.#timer);
    if (!this.#running.size && !this.#doubtful.size) return;
    const oldest = Math.min(Date.now(), ...[...this.#running.values()].map(({ heardAt }) => heardAt));
    this.#timer = setTimeout(() => {
      this.refresh();
      this.#client.changed();
    }, oldest + SILENCE - Date.now());
  }
}
