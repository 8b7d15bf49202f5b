/** @typedef {import('./apps.js').Settings} Settings */
/** Returns the keys to change. Making it twice must do no more than making it once. @typedef {(before: Settings) => Partial<Settings>} Change */

/** @type {Settings} */
const DEFAULTS = { events: undefined, shortcuts: [], home: false, assistant: false, description: undefined, prompts: [], escaped_commands: [] };

/** A list of names with or without one. @param {string[]} names @param {string} name @param {boolean} isIn @returns {string[]} */
export const withName = (names, name, isIn) => [...names.filter((other) => other !== name), ...(isIn ? [name] : [])];

/** The settings of one bot while they are edited. Until the bot exists, they are only chosen. */
export class BotSettings {
  /** The changes that are not stored yet. @type {Change[]} */
  #unsaved = [];
  #saving = Promise.resolve();
  /** The same for the access to addresses. @type {boolean | undefined} */
  #addresses;
  #client;
  #bot;

  /** @param {import('../client.js').Client} client @param {string} bot is empty for a new one */
  constructor(client, bot) {
    this.#client = client;
    this.#bot = bot;
  }

  /** @returns {Settings} */
  get shown() {
    return this.#after(this.#unsaved);
  }

  /** @returns {boolean} */
  get seesAddresses() {
    return this.#addresses ?? !!this.#stored?.addresses;
  }

  /** @returns {import('./apps.js').App | undefined} */
  get #stored() {
    return this.#client.apps.listed.find(({ bot }) => bot === this.#bot);
  }

  /** @param {Change[]} changes @returns {Settings} */
  #after(changes) {
    const settings = { ...DEFAULTS, ...this.#stored };
    for (const change of changes) Object.assign(settings, change(settings));
    return settings;
  }

  /** @param {Change} change @returns {Promise<void>} */
  async change(change) {
    this.#unsaved.push(change);
    this.#client.changed();
    if (!this.#bot) return;
    const saved = this.#saving.then(() => this.#save([change]));
    this.#saving = saved.catch(() => {});
    await saved;
  }

  /** @param {Settings | undefined} settings those of a manifest, or nothing for the defaults @returns {Promise<void>} */
  replace(settings) {
    return this.change(() => ({ ...DEFAULTS, ...settings }));
  }

  /** @param {boolean} isOn @returns {Promise<void>} */
  async showAddresses(isOn) {
    this.#addresses = isOn;
    try {
      if (this.#bot) await this.#write('bot_addresses', { remove: !isOn });
    } finally {
      if (this.#bot) this.#addresses = undefined;
      this.#client.changed();
    }
  }

  /** Gives a new bot what was chosen. @param {string} bot @returns {Promise<void>} */
  async giveTo(bot) {
    this.#bot = bot;
    await Promise.all([this.#unsaved.length > 0 && this.#save([...this.#unsaved]), this.#addresses && this.showAddresses(true)]);
  }

  /** @param {Change[]} changes @returns {Promise<void>} */
  async #save(changes) {
    try {
      // A request replaces all settings, and somebody else may have changed some.
      await this.#client.connection.beforeWrite(() => this.#client.apps.fetch());
      await this.#write('bot_settings', this.#after(changes));
    } finally {
      this.#unsaved = this.#unsaved.filter((change) => !changes.includes(change));
      this.#client.changed();
    }
  }

  /** @param {string} service @param {object} keys @returns {Promise<void>} */
  async #write(service, keys) {
    await this.#client.connection.ask(service, { ...keys, bot: this.#bot });
    await this.#client.apps.fetch();
  }
}
