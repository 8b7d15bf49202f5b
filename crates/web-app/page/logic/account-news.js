import { refresher } from './refresher.js';

/** What an invitation link had left to give. @typedef {{uses?: number, expires?: string, guest_of?: string[], guest_until?: string}} LinkTerms */
/** As the service `notices` reports it. @typedef {{timestamp: string, kind: string, by?: string, user?: string, number?: number, link?: LinkTerms}} Notice */
/**
 * As the service `refused_logins` reports it.
 * @typedef {{identity: string, timestamp: string, reason: string, account?: string, email?: string, verified?: boolean, user_name?: string,
 *   display_name?: string, suspended?: boolean}} RefusedLogin
 */

/** What the chat announces by the signal `person` about the user: their notices, and for administrators the refused logins. */
export class AccountNews {
  /** @type {Notice[]} */
  notices = [];
  /** @type {RefusedLogin[]} */
  refusedLogins = [];

  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.refresh = refresher(client, () => this.#fetch());
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection, admin } = this.#client;
    this.notices = (await connection.ask('notices')).notices;
    this.refusedLogins = admin ? (await connection.ask('refused_logins')).logins : [];
  }
}
