import { refresher } from '../refresher.js';

/** Single sign-on, the company's directory, or the team file. @typedef {'sso' | 'scim' | 'file'} GroupSource */
/** What names a user group in a request. @typedef {{source: GroupSource, group: string}} GroupName */
/** As the service `ties` reports it. @typedef {GroupName & {members: number, declared?: boolean}} Tie */
/** The first of those who would enter or leave, and the number of all. @typedef {{users: string[], total: number}} TiePreview */

/** The user groups whose people are members of one channel. */
export class Ties {
  /** @type {Tie[]} */
  all = [];
  /** Whether the chat has shown the user any group. */
  #knowsGroups = false;
  #client;
  #channel;

  /** @param {import('../client.js').Client} client @param {import('../store.js').Conversation} channel */
  constructor(client, channel) {
    this.#client = client;
    this.#channel = channel;
    this.refresh = refresher(client, () => this.#fetch());
  }

  /** Whether the user may tie a group, and there can be one. A group of single sign-on may have no member yet. @returns {boolean} */
  get offersTying() {
    return this.#may('tie') && (this.#knowsGroups || this.all.length > 0 || this.#client.people.all().some(({ sso }) => sso));
  }

  /** @returns {boolean} */
  get offersUntying() {
    return this.#may('untie');
  }

  /** @param {GroupName} name @returns {boolean} */
  has({ source, group }) {
    return this.all.some((tie) => tie.source === source && tie.group === group);
  }

  /** Who would enter, or with `remove` leave. @param {GroupName} name @param {boolean} remove @returns {Promise<TiePreview>} */
  preview({ source, group }, remove) {
    const { connection, people } = this.#client;
    return connection.beforeWrite(async () => {
      const { preview } = await connection.ask('ties', { channel: this.#channel.name, source, group, remove });
      await people.learn(preview.users);
      return preview;
    });
  }

  /** @param {GroupName} name @param {boolean} remove @returns {Promise<void>} */
  async change({ source, group }, remove) {
    await this.#client.change('tie', this.#channel.name, { source, group, remove });
    this.refresh();
  }

  /** @returns {boolean} */
  get #isAvailable() {
    const { features, guest } = this.#client;
    return features.offers('ties') && !guest && !this.#channel.group;
  }

  /** @param {'tie' | 'untie'} right @returns {boolean} */
  #may(right) {
    return this.#isAvailable && this.#client.may(this.#channel, right);
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection } = this.#client;
    this.all = this.#isAvailable ? (await connection.ask('ties', { channel: this.#channel.name })).ties : [];
    if (this.#may('tie') && !this.offersTying) this.#knowsGroups = (await connection.ask('user_groups', { limit: 1 })).total > 0;
  }
}
