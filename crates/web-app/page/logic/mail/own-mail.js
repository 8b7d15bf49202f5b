import { refresher } from '../refresher.js';

/**
 * The language, or English until the chat can store it.
 * @param {string} language @param {import('../features.js').Features} features @returns {string}
 */
export const storableLanguage = (language, features) => (language === 'pt' || features.knowsLanguageTags ? language : 'en');

/** Whether the chat sends e-mail, and what the user has chosen about that. */
export class OwnMail {
  /**
   * As the service `own_mail` reports it.
   * @type {{enabled?: boolean, email?: string, unconfirmed?: boolean, suspended?: boolean, may_choose?: boolean, unread?: boolean, language?: string}}
   */
  state = {};
  /** The language of the page, until the chat has it or keeps another. @type {string | undefined} */
  language;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.refresh = refresher(client, () => this.#fetch());
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear({ event, user }) {
    const isOwnChange = event === 'preferences_changed' || (event === 'person' && user === this.#client.user);
    if (isOwnChange && (this.state.enabled || this.state.suspended)) this.refresh();
  }

  /** @param {{unread?: boolean, language?: string}} choices @returns {Promise<void>} */
  async choose(choices) {
    await this.#client.connection.ask('mail_choices', choices);
    Object.assign(this.state, choices);
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection, drawer, features } = this.#client;
    const { enabled, email, unconfirmed, suspended, may_choose, unread, language: stored } = await connection.ask('own_mail');
    this.state = { enabled, email, unconfirmed, suspended, may_choose, unread, language: stored };
    if (!enabled || !this.language) return;
    const language = storableLanguage(this.language, features);
    // Only a change on this device counts, and once for each page. Otherwise devices and tabs in two languages would take turns.
    const hasChanged = (drawer.get('mail_language') ?? language) !== language;
    if (!stored || (hasChanged && stored !== language)) await this.choose({ language });
    drawer.set('mail_language', language);
    this.language = undefined;
  }
}
