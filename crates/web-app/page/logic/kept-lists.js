import { pause } from './waits.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */

/** The reads that `changed_lists` can ask. It returns the first page of those that have several. */
const LISTS = new Set([
  'apps', 'custom_emoji', 'full_preferences', 'handles', 'notices', 'own_mail', 'retention_policy', 'scheduled', 'sidebar', 'team',
]);

/**
 * Joins the reads of the user's settings and of other short lists into one request, and keeps the replies, so that the chat sends only
 * those that have changed. After a gap, all pages of a large chat check all these lists, and hardly any has changed.
 */
export class KeptLists {
  /** The latest reply to each read, as JSON. @type {Map<string, {tag: string, reply: string}>} */
  #kept = new Map();
  /** The request that is being put together. @type {{services: Set<string>, replies: Promise<Map<string, string>>} | undefined} */
  #next;
  #ask;
  #answered;

  /**
   * @param {(service: string, keys?: object) => Promise<ChatEvent>} ask sends a request as it is
   * @param {(answer: ChatEvent) => void} answered gets each answer to `changed_lists`
   */
  constructor(ask, answered) {
    this.#ask = ask;
    this.#answered = answered;
  }

  /** @param {ChatEvent} event */
  hear({ event }) {
    // A gateway counts the mentions of the user's handles, and learns those from the reply.
    if (event === 'login') this.#kept.delete('handles');
  }

  /** @param {string} service @param {{after?: number, bot?: string}} [keys] @returns {Promise<ChatEvent> | undefined} nothing for another request */
  ask(service, keys) {
    if (!LISTS.has(service) || keys?.after || keys?.bot) return undefined;
    this.#next ??= { services: new Set(), replies: pause(0).then(() => this.#send()) };
    this.#next.services.add(service);
    return this.#next.replies.then((replies) => {
      const reply = replies.get(service);
      return reply ? { ...JSON.parse(reply), event: service } : this.#ask(service, keys);
    });
  }

  /** @returns {Promise<Map<string, string>>} the replies that had room */
  async #send() {
    const services = [...this.#next?.services ?? []];
    this.#next = undefined;
    // Another answer may replace what is kept before this one arrives.
    const before = new Map(this.#kept);
    const answer = await this.#ask('changed_lists', { known: Object.fromEntries(services.map((service) => [service, before.get(service)?.tag ?? ''])) });
    const replies = new Map();
    for (const service of services) {
      const present = answer.lists[service] ?? before.get(service);
      if (!present?.reply) continue;
      this.#kept.set(service, present);
      replies.set(service, present.reply);
    }
    this.#answered(answer);
    return replies;
  }
}
