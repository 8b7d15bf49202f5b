/** The time between two checks, in milliseconds: usually, and once another version has appeared. */
const SLOW = 300_000;
const FAST = 3000;
/** So many answers in a row must agree. While old and new gateways are mixed, a reload would get files of both. */
const AGREEING = 10;
/** A tab reloads for the same version at most once in this time, so that it cannot loop. */
const ONCE_IN = 3600_000;

/**
 * @typedef {object} Tab
 * @property {string} version  The version of this page.
 * @property {() => Promise<string | undefined>} served  Asks a gateway for its version; undefined if none answers.
 * @property {() => boolean} isBusy  Whether a reload would interrupt the user, or lose something.
 * @property {() => void} reload
 * @property {import('./drawer.js').Drawer} memory  Survives a reload.
 */

/** Reloads the page when the gateways serve another version of it, whether newer or older. */
export class Reloader {
  #tab;
  /** @type {string | undefined} */
  #served;
  #agreeing = AGREEING;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {Tab} tab */
  constructor(tab) {
    this.#tab = tab;
    this.#served = tab.version;
  }

  /** Checks now, and then regularly. @returns {Promise<void>} */
  async check() {
    const { version, isBusy, reload, memory } = this.#tab;
    const served = await this.#tab.served();
    this.#agreeing = served === this.#served ? this.#agreeing + 1 : 1;
    this.#served = served;
    const key = `reloaded:${served}`;
    const isSettled = this.#agreeing >= AGREEING;
    const isDue = served !== undefined && served !== version && Date.now() >= (memory.get(key) ?? 0);
    clearTimeout(this.#timer);
    // Jitter: thousands of pages must not reload at the same moment.
    this.#timer = setTimeout(() => this.check(), (isDue || !isSettled ? FAST : SLOW) * (0.5 + Math.random() / 2));
    if (!isDue || !isSettled || isBusy()) return;
    memory.set(key, Date.now() + ONCE_IN);
    if (memory.isComplete) reload();
  }
}
