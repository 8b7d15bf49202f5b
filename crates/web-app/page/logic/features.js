/** How often the chat is asked, in milliseconds. Finishing an upgrade restarts nothing, so nothing else would show it. */
const PAUSE = 30_000;
/** The same while other answers confirm the version. */
const LONG_PAUSE = 120_000;
/** The same after a failure. Most other first fetches wait for the answer. */
const RETRY = 5000;

/** @typedef {{version?: number, services: string[]}} Offer */

/** The cluster's version, as the service `features` reports it. */
export class Features {
  /** Whether servidores run a release whose features are still off. */
  isUpgrading = false;
  /** Whether the chat has answered since the page was loaded. */
  hasAnswer = false;
  /** Undefined until the first answer. @type {number | undefined} */
  #version;
  /** @type {string[]} */
  #services = [];
  #isAsking = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #chat;
  #answered;

  /**
   * @param {import('./people.js').Chat} chat
   * @param {(isUpgraded: boolean) => void} answered is called after the first answer, and when the version has changed
   */
  constructor(chat, answered) {
    this.#chat = chat;
    this.#answered = answered;
  }

  /** Whether the chat has answered, now or at the visit that left the device's copy. @returns {boolean} */
  get isKnown() {
    return this.#version !== undefined;
  }

  /**
   * Whether a service of a cluster version after 5 can be used. None can until the first answer. Every chat has those of version 5.
   * @param {string} service @returns {boolean}
   */
  offers(service) {
    return this.#services.includes(service);
  }

  /** Whether all servidores know the keys that version 6 has added to the reads of people, channels and tokens. @returns {boolean} */
  get knowsFilters() {
    return (this.#version ?? 0) >= 6;
  }

  /** @returns {Offer} */
  get offer() {
    return { version: this.#version, services: this.#services };
  }

  /** Whether mails can have other languages than Portuguese and English. @returns {boolean} */
  get knowsLanguageTags() {
    return (this.#version ?? 0) >= 6;
  }

  /** Goes by an earlier visit's answer, until there is a new one. @param {Offer} offer */
  assume({ version, services }) {
    this.#version = version;
    this.#services = services;
  }

  /** Takes the versions from another answer, which saves asking while they stay the same. @param {Record<string, any>} answer */
  confirm({ cluster_version, supported_version }) {
    if (this.#isAsking) return;
    if (cluster_version !== this.#version || (supported_version > cluster_version) !== this.isUpgrading) return void this.refresh();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.refresh(), LONG_PAUSE);
  }

  /** Asks now, and then regularly. @returns {Promise<void>} */
  async refresh() {
    if (this.#isAsking) return;
    this.#isAsking = true;
    clearTimeout(this.#timer);
    const before = this.#version;
    // A failure says nothing about versions.
    const answer = await this.#chat.ask('features').catch(() => undefined);
    if (answer) [this.#version, this.isUpgrading] = [answer.cluster_version, answer.supported_version > answer.cluster_version];
    this.#services = answer?.services ?? this.#services;
    const isFirst = !!answer && !this.hasAnswer;
    this.hasAnswer ||= isFirst;
    this.#isAsking = false;
    this.#timer = setTimeout(() => this.refresh(), answer ? PAUSE : RETRY);
    const isUpgraded = !!before && before !== this.#version;
    if (isFirst || isUpgraded) this.#answered(isUpgraded);
    this.#chat.changed();
  }
}
