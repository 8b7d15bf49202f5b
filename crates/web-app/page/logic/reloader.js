/** The time between two checks, in milliseconds: usually, and once another version has appeared. */
const SLOW = 300_000;
const FAST = 3000;
/** So many answers in a row must agree. While old and new gateways are mixed, a reload would get files of both. */
const AGREEING = 10;
/** A tab reloads for the same version at most once in this time, so that it cannot loop. */
const ONCE_IN = 3600_000;

/**
 * @typedef {object} Refresh
 * @property {string} [version]  The version that a reload opens, which is another one if a proxy's login answers instead of the page. It is
 *   missing if no whole version could be fetched.
 * @property {boolean} isFromDevice  Whether this page has just been opened from the device.
 */

/**
 * @typedef {object} Tab
 * @property {string} version  The version of this page.
 * @property {() => Promise<string | undefined>} served  Asks a gateway for its version; undefined if none answers.
 * @property {() => Promise<Refresh | undefined>} refresh  Puts the served version on the device; undefined if no worker answers.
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
  #isRefreshing = false;
  /** Whether the latest refresh has put a version on the device. */
  #isKept = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {Tab} tab */
  constructor(tab) {
    this.#tab = tab;
    this.#served = tab.version;
  }

  /**
   * Replaces a page from the device at once if its address now opens something else, and then checks regularly.
   * @param {boolean} isReloaded whether this page comes from a reload. It then waits until the gateways agree, so that it cannot loop.
   * @returns {Promise<void>}
   */
  async start(isReloaded) {
    const { version, isBusy, reload } = this.#tab;
    const refresh = await this.#refresh();
    const isOutdated = refresh?.isFromDevice && refresh.version && refresh.version !== version;
    if (isOutdated && !isReloaded && !isBusy()) reload();
    else await this.check();
  }

  /** @returns {Promise<Refresh | undefined>} */
  async #refresh() {
    this.#isRefreshing = true;
    const refresh = await this.#tab.refresh();
    this.#isRefreshing = false;
    this.#isKept = !!refresh?.version;
    return refresh;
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
    if (this.#isRefreshing) return;
    if (served === version && !this.#isKept) await this.#refresh();
    if (!isDue || !isSettled || isBusy()) return;
    const refresh = await this.#refresh();
    // A reload could open this version again, from the device. So the gateways must agree once more.
    if (refresh && !refresh.version) return void (this.#agreeing = 0);
    if (isBusy()) return;
    memory.set(key, Date.now() + ONCE_IN);
    if (memory.isComplete) reload();
  }
}
