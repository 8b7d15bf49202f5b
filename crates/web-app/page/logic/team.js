import { refresher } from './refresher.js';

/** The team's name and picture, and whether its devices may keep copies. */
export class Team {
  /** @type {string | undefined} */
  name;
  /** The id of its picture. @type {string | undefined} */
  picture;
  /** Whether an administrator has turned off the copy of messages that devices keep. */
  areCopiesOff = false;
  /** Whether the chat had an administrator at the last fetch. */
  hasAdmin = true;
  /** The settings of the whole chat that the team file has. @type {string[]} */
  declared = [];
  /** Whether the chat has answered. */
  hasAnswer = false;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.client = client;
    this.refresh = refresher(client, () => this.#fetch());
  }

  /** An empty name removes it. @param {string} name @returns {Promise<void>} */
  rename(name) {
    return this.#change('team_name', { name });
  }

  /** @param {string | undefined} file an uploaded picture, or nothing to remove it @returns {Promise<void>} */
  setPicture(file) {
    return this.#change('team_picture', { file });
  }

  /** @param {boolean} off @returns {Promise<void>} */
  setCopiesOff(off) {
    return this.#change('device_copies', { off });
  }

  /** @param {string} service @param {object} keys @returns {Promise<void>} */
  async #change(service, keys) {
    await this.client.connection.ask(service, keys);
    await this.refresh.now();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { name, picture, device_copies_off, has_admin, declared = [] } = await this.client.connection.ask('team');
    this.name = name;
    this.picture = picture;
    this.areCopiesOff = !!device_copies_off;
    this.hasAdmin = !!has_admin;
    this.declared = declared;
    this.hasAnswer = true;
  }
}
