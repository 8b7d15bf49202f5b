/** How often the chat is asked, in milliseconds. Finishing an upgrade restarts nothing, so nothing else would show it. */
const PAUSE = 30_000;

/** What the page assumes of a chat that does not know the request `features`. */
const VERSION_1 = {
  cluster_version: 1,
  supported_version: 1,
  services: [
    'login', 'password', 'logout', 'channel', 'publish', 'message', 'join', 'leave', 'delete', 'subject', 'invite', 'remove', 'forget',
    'users', 'channels', 'about', 'history', 'status', 'invitation',
  ],
};

/** What the cluster supports now. */
export class Features {
  /** Whether the first request has ended. */
  hasAnswer = false;
  #known;
  #isAsking = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #ask;
  #changed;

  /** @param {() => Promise<any>} ask sends the request `features` @param {() => void} changed @param {typeof VERSION_1} [saved] */
  constructor(ask, changed, saved = VERSION_1) {
    this.#known = saved;
    this.#ask = ask;
    this.#changed = changed;
  }

  /** Whether a service can be used. Elements show a feature only then. @param {string} service @returns {boolean} */
  offers(service) {
    return this.#known.services.includes(service);
  }

  /** Whether servidores run a release whose features are still off. @returns {boolean} */
  get isUpgrading() {
    return this.#known.supported_version > this.#known.cluster_version;
  }

  /** What to assume at the next visit, until the chat answers. @returns {typeof VERSION_1} */
  save() {
    return this.#known;
  }

  /** Asks now, and then regularly. @returns {Promise<void>} */
  async refresh() {
    if (this.#isAsking) return;
    this.#isAsking = true;
    clearTimeout(this.#timer);
    const before = this.hasAnswer && JSON.stringify(this.#known);
    try {
      const { cluster_version, supported_version, services } = await this.#ask();
      this.#known = { cluster_version, supported_version, services };
    } catch (/** @type {any} */ error) {
      // An older servidor or gateway has answered. Other failures say nothing about versions.
      if (['unknown_service', 'other'].includes(error.reason)) this.#known = VERSION_1;
    }
    this.#isAsking = false;
    this.hasAnswer = true;
    this.#timer = setTimeout(() => this.refresh(), PAUSE);
    if (JSON.stringify(this.#known) !== before) this.#changed();
  }
}
