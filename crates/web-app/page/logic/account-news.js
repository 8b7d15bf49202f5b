import { PASSING } from './request-error.js';
import { throttle } from './throttle.js';

/** What an invitation link had left to give. @typedef {{uses?: number, expires?: string, guest_of?: string[], guest_until?: string}} LinkTerms */
/** As the service `notices` reports it. @typedef {{timestamp: string, kind: string, by?: string, user?: string, number?: number, link?: LinkTerms}} Notice */
/**
 * As the service `refused_logins` reports it.
 * @typedef {{identity: string, timestamp: string, reason: string, account?: string, email?: string, verified?: boolean, user_name?: string,
 *   display_name?: string, suspended?: boolean}} RefusedLogin
 */

/** The minimum time between two fetches, and the time until a failed one is repeated, in milliseconds. */
const PAUSE = 500;
const RETRY = 10_000;

/** What the chat announces by the signal `person` about the user: their notices, and for administrators the refused logins. */
export class AccountNews {
  /** @type {Notice[]} */
  notices = [];
  /** @type {RefusedLogin[]} */
  refusedLogins = [];
  /** Fetches both soon. The client dispatches `change` when they have arrived. */
  refresh = throttle(() => this.#fetch(), PAUSE);

  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event, user }) {
    // Signals are not repeated after a lost connection.
    if (event === 'caught_up' || event === 'restored' || (event === 'person' && user === this.#client.user)) this.refresh();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection, features, admin } = this.#client;
    if (!features.hasAnswer) return;
    try {
      this.notices = (await connection.ask('notices')).notices;
      this.refusedLogins = admin ? (await connection.ask('refused_logins')).logins : [];
    } catch (/** @type {any} */ failure) {
      if (PASSING.has(failure.reason)) setTimeout(this.refresh, RETRY);
    }
    this.#client.changed();
  }
}
