import { labelOf } from '../store.js';

/** @typedef {import('../store.js').Conversation} Conversation */
/**
 * @typedef {object} Ephemeral
 * @property {string} key
 * @property {string} first  The key of the first part of its text, which is mostly its own.
 * @property {string} bot
 * @property {Conversation} conversation
 * @property {(number | undefined)[]} threads  Where it is shown. `undefined` stands for the conversation itself.
 * @property {number} after  It follows the messages up to this index.
 * @property {number} time
 * @property {import('../entry.js').TextNode[]} tree
 * @property {import('./controls.js').Control[]} controls
 * @property {import('../blocks/layout.js').Layout} [layout]
 * @property {string} [proof]
 */

/** The most that are kept: of one bot, and of all. */
const MOST_OF_BOT = 20;
const MOST = 100;

/** The messages that bots show to this user alone. They are kept apart from the feeds, so the device never stores them. */
export class Ephemerals {
  /** The oldest first. @type {Ephemeral[]} */
  #all = [];
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {Conversation} conversation @param {number} [thread] @returns {Ephemeral[]} */
  in(conversation, thread) {
    return this.#all.filter((one) => one.conversation === conversation && one.threads.includes(thread));
  }

  /** @param {string} key */
  dismiss(key) {
    this.#all = this.#all.filter((one) => one.key !== key);
    this.#client.changed();
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear(event) {
    if (event.event === 'restored') this.#all = [];
    if (event.event === 'left') this.#all = this.#all.filter((one) => one.conversation !== this.#client.store.find(`#${event.channel}`));
    if (event.event === 'ephemeral') this.#show(event);
  }

  /** A long text is replaced as a whole. @param {string} key of any part */
  #removeOtherParts(key) {
    const first = this.#all.find((one) => one.key === key)?.first ?? key;
    this.#all = this.#all.filter((one) => one.key === key || one.first !== first);
  }

  /** @param {import('../connection.js').ChatEvent} signal */
  #show(signal) {
    const { store, connection, interactions, people } = this.#client;
    const { id, user: bot, thread, message, tree = [], controls = [], layout, proof, continues } = signal;
    const key = `ephemeral ${id} ${bot}`;
    const first = `ephemeral ${continues ?? id} ${bot}`;
    if (first === key) this.#removeOtherParts(key);
    if (!message && !controls.length && !layout?.length) return this.dismiss(key);
    const conversation = store.get(store.idOf(signal) ?? `@${bot}`);
    const earlier = this.in(conversation, thread).find((one) => one.key === key);
    if (earlier) {
      this.#all[this.#all.indexOf(earlier)] = { ...earlier, first, tree, controls, layout, proof };
      return;
    }
    // A press on a thread's first message is answered in the conversation, which the thread covers on a phone.
    const press = interactions.recentPress(conversation, bot);
    const threads = press ? [thread, press.thread] : [thread];
    const others = this.#all.filter((one) => one.key !== key);
    const surplus = others.filter((one) => one.bot === bot && one.first !== first).at(-MOST_OF_BOT);
    const added = { key, first, bot, conversation, threads, after: connection.index, time: Date.now(), tree, controls, layout, proof };
    this.#all = [...others.filter((one) => one !== surplus), added].slice(-MOST);
    if (first !== key) return;
    if (conversation.id === store.shown && !this.#client.homes.shown && threads.includes(store.panel?.thread)) return;
    if (!this.#client.isMuted(conversation)) this.#client.notice((t) => t.bots.elsewhere(people.inSentence(bot), labelOf(conversation), !!thread));
  }
}
