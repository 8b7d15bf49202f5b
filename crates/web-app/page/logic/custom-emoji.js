import { refresher } from './refresher.js';

/** As the service `custom_emoji` lists one. @typedef {{index: number, name: string, file: string, user?: string, may_remove?: boolean}} Listed */

/** Names in colons, one right after the other. They must stand alone: `10:30:45` and `std::io::Read` have none. */
const NAMES = /(^|[^\w:/])((?::[^\s:]{1,100}:)+)(?![\w:])/gu;

/** The chat's custom emoji. There may be thousands, so only new ones are fetched. */
export class CustomEmoji {
  /** The oldest first. @type {Listed[]} */
  all = [];
  mayAdd = false;
  /** Counts the changes of the list. */
  version = 0;

  /** The newest first. @type {Map<string, import('./emoji.js').Emoji>} */
  #byCode = new Map();
  /** Unknown names that have caused a fetch. One that stays unknown causes no more. @type {Set<string>} */
  #sought = new Set();
  /** Whether the next fetch also brings the known ones, with who has added them and who may remove them. */
  #needsAll = false;
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.refresh = refresher(client, () => this.#read(this.#needsAll));
  }

  /** For pickers and suggestions. @returns {import('./emoji.js').Emoji[]} */
  get catalog() {
    return [...this.#byCode.values()];
  }

  /** The picture of a `:name:`. An unknown one is looked for, since signals may be lost. @param {string} code @returns {string | undefined} */
  fileOf(code) {
    const file = this.#byCode.get(code)?.file;
    if (!file && code.startsWith(':') && !this.#sought.has(code)) {
      this.#sought.add(code);
      this.refresh();
    }
    return file;
  }

  /** Splits a text at its custom emoji. @param {string} text @returns {(string | {code: string, file: string})[]} */
  split(text) {
    const parts = [];
    let done = 0;
    for (const { 1: before, 2: run, index: start = 0 } of text.matchAll(NAMES)) {
      for (const { 0: code, index = 0 } of run.matchAll(/:[^:]+:/g)) {
        const [file, at] = [this.fileOf(code), start + before.length + index];
        if (!file) continue;
        parts.push(text.slice(done, at), { code, file });
        done = at + code.length;
      }
    }
    return [...parts, text.slice(done)].filter(Boolean);
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event, removed }) {
    if (event === 'restored') this.#adopt([]);
    if (event === 'emoji_changed' && removed) this.#adopt(this.all.filter(({ file }) => file !== removed));
  }

  /** Fetches what has changed. @param {boolean} [isAnew] also fetches who may remove the known ones @returns {Promise<void>} */
  fetch(isAnew = false) {
    this.#needsAll ||= isAnew;
    return this.refresh.now();
  }

  /** @param {boolean} isAnew @returns {Promise<void>} */
  async #read(isAnew) {
    const { version } = this;
    this.#needsAll = false;
    const all = isAnew ? [] : [...this.all];
    let page;
    do {
      page = await this.#client.connection.ask('custom_emoji', { after: all.at(-1)?.index });
      all.push(...page.emoji);
    } while (page.next);
    if (version !== this.version) return this.#read(isAnew);
    // A removal was missed.
    if (all.length !== page.total && !isAnew) return this.#read(true);
    const hasChanged = isAnew || all.length !== this.all.length;
    this.mayAdd = page.may_add;
    if (hasChanged) this.#adopt(all);
  }

  /** @param {Listed[]} all */
  #adopt(all) {
    this.all = all;
    // Of two with one name, the older one stays.
    this.#byCode = new Map([...all].reverse().map(({ name, file }) =>
      [`:${name}:`, { emoji: `:${name}:`, name, group: 'custom', codes: [], tones: [], file }]));
    this.version += 1;
  }
}
