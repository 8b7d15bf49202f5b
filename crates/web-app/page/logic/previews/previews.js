/** @typedef {import('../entry.js').Entry} Entry */
/** @typedef {{address: string, title: string, description?: string}} LinkPreview */

/** Asks for the previews of drafts, and removes those of messages. */
export class LinkPreviews {
  /** Whether the gateway of this connection has said that it fetches none. */
  #isOff = false;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {Entry} entry */
  remove({ id, index: target, link }) {
    this.#client.actions.add(id, { service: 'remove_preview', target }, { link });
  }

  /** Asks the gateway about a link that is not sent. @param {string} link @returns {Promise<LinkPreview | undefined>} */
  async ofDraft(link) {
    const { connection } = this.#client;
    if (this.#isOff) return undefined;
    const answer = await connection.askOnce('link_preview', { text: link }).catch(() => undefined);
    this.#isOff = answer?.enabled === false;
    return answer?.preview;
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear({ event }) {
    if (event === 'login') this.#isOff = false;
  }
}
