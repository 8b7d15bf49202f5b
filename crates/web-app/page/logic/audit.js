/**
 * An act, as the service `audit_trail` reports it.
 * @typedef {{index: number, timestamp: string, action: string, by?: string, source: string, user?: string, channels?: string[], days?: number,
 *   until?: string, id?: number, server?: string, version?: number, other?: string, email?: string, group?: string,
 *   by_number?: number, user_number?: number, channel_number?: number, export?: ExportDetails}} AuditEvent
 */

/** @typedef {{format: string, private: boolean, one_channel: boolean, since?: string, until?: string}} ExportDetails */

/** The number of events that one step adds. */
const PAGE = 50;

/** The events of the audit trail that fit some filters, the newest first. */
export class AuditTrail {
  /** @type {AuditEvent[]} */
  events = [];
  hasMore = true;
  isLoading = false;
  /** @type {import('./outbox.js').Failure | undefined} */
  failure;

  /** @type {number | undefined} */
  #before;
  #isClosed = false;
  #chat;
  #filters;

  /** @param {import('./people.js').Chat} chat @param {object} filters */
  constructor(chat, filters) {
    this.#chat = chat;
    this.#filters = filters;
  }

  /** Adds older events. An answer may be short or empty long before the trail ends. @returns {Promise<void>} */
  async more() {
    if (this.isLoading) return;
    [this.isLoading, this.failure] = [true, undefined];
    const wanted = this.events.length + PAGE;
    try {
      while (this.hasMore && !this.#isClosed && this.events.length < wanted) {
        this.#chat.changed();
        const { events, next } = await this.#chat.ask('audit_trail', { ...this.#filters, before: this.#before, limit: wanted - this.events.length });
        this.events.push(...events);
        [this.#before, this.hasMore] = [next, next != null];
      }
    } catch (/** @type {any} */ failure) {
      this.failure = failure;
    }
    this.isLoading = false;
    this.#chat.changed();
  }

  /** Fetches the events again if the newest ones differ: an act was added, or has erased a name. @returns {Promise<void>} */
  async renew() {
    const shown = this.events;
    const { length } = shown;
    const newest = !this.isLoading && await this.#chat.ask('audit_trail', { ...this.#filters, limit: PAGE }).catch(() => undefined);
    if (!newest || (!this.failure && JSON.stringify(newest.events) === JSON.stringify(shown.slice(0, newest.events.length)))) return;
    const fresh = new AuditTrail({ ask: this.#chat.ask, changed() {} }, this.#filters);
    do await fresh.more();
    while (fresh.hasMore && !fresh.failure && fresh.events.length < length);
    if (fresh.failure || this.isLoading || this.events !== shown || shown.length !== length) return;
    [this.events, this.hasMore, this.#before, this.failure] = [fresh.events, fresh.hasMore, fresh.#before, undefined];
    this.#chat.changed();
  }

  /** Stops fetching. */
  close() {
    this.#isClosed = true;
  }
}
