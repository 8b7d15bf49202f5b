import { refresher } from '../refresher.js';

/** @typedef {{type: string, callback_id: string, name: string, description?: string}} Shortcut */
/** @typedef {{title: string, message: string}} Prompt */
/**
 * The keys of `bot_settings`.
 * @typedef {{events?: string[], shortcuts: Shortcut[], home: boolean, assistant: boolean, description?: string, prompts: Prompt[],
 *   escaped_commands: string[]}} Settings
 */
/** @typedef {Settings & {bot: string, usable: boolean, hears_opening: boolean, chats: boolean, addresses: boolean}} App */

/** What bots offer besides their commands. */
export class Apps {
  /** Includes the deactivated bots that the user manages. @type {App[]} */
  listed = [];
  /** The events to which a bot can subscribe. @type {string[]} */
  subscriptions = [];
  /** Answers may overtake each other, so the list remembers which fetch it is from. */
  #fetches = 0;
  #adopted = 0;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.refresh = refresher(client, () => this.fetch());
  }

  /** @returns {boolean} */
  get hasAnswer() {
    return this.#adopted > 0;
  }

  /** The apps that the user can use. @returns {App[]} */
  get all() {
    return this.listed.filter(({ usable }) => usable);
  }

  /** @param {string} bot @returns {App | undefined} */
  of(bot) {
    return this.all.find((app) => app.bot === bot);
  }

  /** @param {'global' | 'message'} type @returns {(Shortcut & {bot: string})[]} */
  shortcuts(type) {
    const all = this.all.flatMap(({ bot, shortcuts }) => shortcuts.map((shortcut) => ({ ...shortcut, bot })));
    return all.filter((shortcut) => shortcut.type === type);
  }

  /** @returns {Promise<void>} */
  async fetch() {
    const number = ++this.#fetches;
    const { apps, subscriptions } = await this.#client.connection.ask('apps');
    if (number < this.#adopted) return;
    this.listed = apps;
    this.subscriptions = subscriptions;
    this.#adopted = number;
  }
}
