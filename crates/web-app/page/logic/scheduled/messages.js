import { refresher } from '../refresher.js';
import { nextTime } from './recurrence.js';

/** @typedef {import('../store.js').Conversation} Conversation */
/** @typedef {import('./recurrence.js').Recurrence} Recurrence */
/**
 * As the service `scheduled` reports it.
 * @typedef {{index: number, channel?: string, dst?: string, message: string, at: string, reply_to?: number, also_to_channel?: boolean,
 *   files?: import('../files/display.js').FileInfo[], refused?: string, repeats?: Recurrence}} Scheduled
 */

/**
 * The user's scheduled messages. A new one passes through the outbox like any message. A change needs a connection, since the chat would
 * send the unchanged message while the change waits.
 */
export class ScheduledMessages {
  /** The returned ones first, and then by their times. @type {Scheduled[]} */
  all = [];
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.refresh = refresher(client, () => this.#fetch());
  }

  /** The messages that the chat has not sent, and will not send. @returns {Scheduled[]} */
  get returned() {
    return this.all.filter(({ refused }) => refused);
  }

  /** @param {Scheduled} scheduled @returns {Conversation} */
  conversationOf(scheduled) {
    const { store } = this.#client;
    return store.get(store.idOf(scheduled) ?? '');
  }

  /** What waits for a thread, or for a conversation with its threads. @param {Conversation} conversation @param {number} [thread] @returns {Scheduled[]} */
  waitingIn(conversation, thread) {
    return this.all.filter((one) => !one.refused && this.conversationOf(one) === conversation && (!thread || one.reply_to === thread));
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear({ event, write }) {
    if (event === 'restored') this.all = [];
    // A signal may be lost, so the answer to the user's own write counts too.
    if (['schedule', 'unschedule', 'repeat'].includes(write?.request.service)) this.refresh();
  }

  /**
   * @param {Scheduled} scheduled @param {{message?: string, at?: string, now?: boolean}} changes
   * @param {Recurrence | null} [rule] replaces its rule; null ends that @returns {Promise<void>}
   */
  async change({ index, channel, dst, message, at, reply_to, also_to_channel, files = [] }, changes, rule) {
    const keys = { channel, dst, message, at, reply_to, also_to_channel, files: files.map(({ id }) => id) };
    const target = await this.#request('schedule', { target: index, ...keys, ...changes });
    // The message has changed by now, so its rule must follow even if the connection is lost.
    if (rule !== undefined) this.#client.connection.write('repeat', { channel, dst, target, rule });
  }

  /** Lets a returned message wait for the next time of its rule. @param {Scheduled} scheduled @param {Recurrence} rule @returns {Promise<void>} */
  resume(scheduled, rule) {
    return this.change(scheduled, { at: nextTime(rule, Date.now()).toISOString() });
  }

  /** Its next time stays. @param {Scheduled} scheduled @returns {Promise<void>} */
  async stopRepeating({ index }) {
    await this.#request('repeat', { target: index });
  }

  /** @param {Scheduled} scheduled @returns {Promise<void>} */
  async withdraw({ index }) {
    await this.#request('unschedule', { target: index });
  }

  /** @param {string} service @param {object} keys @returns {Promise<number>} the write's index */
  async #request(service, keys) {
    return (await this.#client.connection.ask(service, keys).finally(this.refresh)).index;
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    /** @type {Scheduled[]} */
    const all = [];
    let after;
    do {
      const page = await this.#client.connection.ask('scheduled', { after, limit: 200 });
      all.push(...page.messages);
      after = page.next;
    } while (after != null);
    this.all = all.sort((a, b) => +!a.refused - +!b.refused || Date.parse(a.at) - Date.parse(b.at));
  }
}
