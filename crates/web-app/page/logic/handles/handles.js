import { AT_SIGN, WORD_LETTER } from '../mentions.js';
import { withoutCode } from '../outgoing.js';
import { refresher } from '../refresher.js';

/** As the service `handles` reports it. @typedef {{handle: string, channel?: string, members?: number, joined?: boolean, by?: string}} Handle */

const SIGN = new RegExp(AT_SIGN, 'u');
/** What makes a handle the beginning of a longer word. */
const GOES_ON = new RegExp(`^[-_.]?${WORD_LETTER}`, 'u');

/** The names such as `@designers`, each of which calls the members of a channel. */
export class Handles {
  /** @type {Handle[]} */
  all = [];
  /** Changes with the handles that call the user. */
  version = 0;
  /** Whether a fetch is due whose answer may change them. */
  #isOutdated = true;
  /** The device keeps them, so that the first screen shows their mentions. @type {string[]} */
  #own;
  /** The ids of the handles that the user's channels had before. @type {number[]} */
  #former = [];
  /** The names of those that have ended while the page was open. Messages that it had by then lack the ids. @type {string[]} */
  #ended = [];
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.#own = client.drawer.get('handles') ?? [];
    this.refresh = refresher(client, () => this.#fetch());
  }

  /** Whether `callsUser` may give another answer in a moment. @returns {boolean} */
  get isUnsure() {
    return this.#isOutdated && this.#client.features.isKnown;
  }

  /** Whether one of a message's mentions is the user's name, or a handle of theirs. @param {string[]} [mentions] @returns {boolean} */
  callsUser(mentions) {
    return !!mentions?.some((name) => name === this.#client.user || this.#own.includes(name));
  }

  /** The same for a handle of theirs that was renamed or removed. @param {{mentions?: string[], former_handles?: number[]}} message @returns {boolean} */
  calledUser({ mentions = [], former_handles = [] }) {
    return former_handles.some((id) => this.#former.includes(id))
      || mentions.some((name) => this.#ended.includes(name) && this.#client.people.lacks(name));
  }

  /** @param {string} name @returns {Handle | undefined} */
  find(name) {
    return this.all.find(({ handle }) => handle === name);
  }

  /** @param {import('../store.js').Conversation} conversation @returns {string | undefined} */
  of(conversation) {
    return this.all.find(({ channel }) => channel && this.#client.store.find(`#${channel}`) === conversation)?.handle;
  }

  /** The handles that an unsent text names. @param {string} text @returns {Handle[]} */
  namedIn(text) {
    const rests = withoutCode(text).normalize().toLowerCase().split(SIGN).slice(1);
    const isNamed = (/** @type {string} */ name) => rests.some((rest) => rest.startsWith(name) && !GOES_ON.test(rest.slice(name.length)));
    return this.all.filter(({ handle }) => isNamed(handle.toLowerCase()));
  }

  /** Mentions that the page has missed arrive before it has caught up. @param {import('../connection.js').ChatEvent} event */
  hear({ event }) {
    if (event === 'login') this.#isOutdated = true;
  }

  /** There may be other handles, or others that call the user. */
  outdate() {
    this.#isOutdated = true;
    this.refresh();
  }

  /** @param {string} channel @param {string} handle an empty one removes the present one @returns {Promise<void>} */
  async set(channel, handle) {
    await this.#client.connection.ask('handle', handle ? { channel, handle } : { channel, remove: true });
    this.refresh();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection, drawer } = this.#client;
    const before = [...this.#own, ...this.#former].join(' ');
    try {
      const { handles, former = [] } = await connection.ask('handles');
      this.all = handles;
      this.#former = former;
    } finally {
      // A failure must not hold notifications back.
      this.#isOutdated = false;
    }
    const own = this.all.filter(({ joined }) => joined).map(({ handle }) => handle);
    this.#ended = [...this.#ended, ...this.#own].filter((name) => !this.find(name));
    if ([...own, ...this.#former].join(' ') === before) return;
    this.#own = own;
    this.version += 1;
    drawer.set('handles', own.length ? own : undefined);
  }
}
