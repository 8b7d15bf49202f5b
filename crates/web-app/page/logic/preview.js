import { HAPPENINGS } from './entry.js';

/** @typedef {import('./store.js').Conversation} Conversation */

/** How often the chat is asked, in milliseconds. */
const PAUSE = 2000;
const LIMIT = 200;

/** Keeps the shown channel current while the user is not in it. Only members get its events, so they are fetched from its history. */
export class Preview {
  #isDue = false;
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Schedules the next fetch, if a channel is previewed. */
  follow() {
    if (this.#isDue || !this.#previewed()) return;
    this.#isDue = true;
    setTimeout(async () => {
      await this.#fetch();
      this.#isDue = false;
      this.follow();
    }, PAUSE);
  }

  /** Fetches what has no record in the history: who has joined and left, and what has expired. */
  check() {
    const { channelDetails, retention } = this.#client;
    const channel = this.#previewed();
    if (!channel) return;
    retention.check(channel);
    channelDetails.check(channel);
  }

  /** @returns {Conversation | undefined} */
  #previewed() {
    const { store, renewals } = this.#client;
    const shown = store.shown ? store.get(store.shown) : undefined;
    return !renewals.isPaused && shown && !shown.joined && shown.feed.loaded === 'yes' ? shown : undefined;
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const client = this.#client;
    const channel = this.#previewed();
    if (!channel) return;
    const feeds = client.store.feedsOf(channel).filter(({ loaded }) => loaded === 'yes');
    const after = Math.max(channel.journal.last, Math.min(...feeds.map(({ through }) => through)));
    try {
      const { messages } = await client.connection.ask('history', { channel: channel.name, after, limit: LIMIT });
      if (!messages.length || channel !== this.#previewed()) return;
      for (const record of messages) client.store.preview(channel, record);
      /** @type {string[]} */
      const services = messages.map((/** @type {{service?: string}} */ { service }) => service);
      if (services.includes('retention')) client.retention.refresh();
      if (services.includes('tie')) client.loadAbout(channel.id);
      if (services.some((service) => HAPPENINGS.includes(service))) client.loadRights(channel.id);
    } catch (/** @type {any} */ failure) {
      // After any other failure, the next fetch brings the same records.
      if (failure.reason !== 'no_such_channel' || channel !== this.#previewed()) return;
      channel.feed.reset();
      Object.assign(channel, { about: null, ending: client.guest ? null : { reason: 'deleted' } });
    }
    client.changed();
  }
}
