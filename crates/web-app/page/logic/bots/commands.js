/** @typedef {{name: string, description: string, bot: string}} BotCommand */

/** The commands of bots. No event announces a change, so elements fetch the list when they need it. */
export class BotCommands {
  /** Sorted by name. @type {BotCommand[]} */
  all = [];
  /** The names that no bot can have. @type {string[]} */
  builtIn = [];
  /** Answers may overtake each other, so the list remembers which fetch it is from. */
  #fetches = 0;
  #adopted = 0;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {string} name @returns {BotCommand | undefined} */
  find(name) {
    return this.all.find((command) => command.name === name);
  }

  /** Fetches the list. It fails without a connection. @returns {Promise<BotCommand[]>} */
  async fetch() {
    const { connection } = this.#client;
    const number = ++this.#fetches;
    const { commands, built_in } = await connection.askOnce('commands', {});
    if (number > this.#adopted) [this.all, this.builtIn, this.#adopted] = [commands, built_in, number];
    this.#client.changed();
    return this.all;
  }

  /** The same, but a failure leaves the earlier list. @returns {Promise<void>} */
  async refresh() {
    await this.fetch().catch(() => {});
  }
}
