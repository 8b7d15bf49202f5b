/** The page leaves for the provider at most once in this time for the same reason, so that it cannot loop. In milliseconds. */
const ONCE_IN = 300_000;
/** The pause after a failed attempt doubles from the first to the longest, in milliseconds. */
const FIRST_PAUSE = 15_000;
const LONGEST_PAUSE = 600_000;
/** How often a busy page is looked at, in milliseconds. */
const BUSY_PAUSE = 2000;
/** A timer overflows after 24 days, and a session may last 30. In milliseconds. */
const LONGEST_WAIT = 24 * 3600_000;
const KEY = 'renewal';
/** The id of the latest valid session. It is stored only so that other tabs notice a new one. */
const SESSION_KEY = 'sign_on';

/** A session of single sign-on, as the gateway describes it. @typedef {{id: string, renew_in?: number, expired?: boolean}} SignOn */
/**
 * @typedef {object} Tab
 * @property {() => Promise<string | undefined>} prepare  Returns the address at the provider, if that can be reached.
 * @property {(address: string) => void} leave
 * @property {() => boolean} isBusy  Whether leaving would interrupt the user, or lose something.
 * @property {import('./drawer.js').Drawer} memory  All tabs share it.
 */
/**
 * The latest visit to the provider.
 * @typedef {{id: string, expired: boolean, at: number, isRefused?: boolean}} Visit
 */

/** Renews a session of single sign-on shortly before its end or after it, by a visit to the provider that asks the user nothing. */
export class SessionRenewal {
  /** The session of the chat that is shown. @type {SignOn | undefined} */
  signOn;
  #tab;
  #failures = 0;
  /** @type {() => unknown} */
  #ask = () => undefined;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** @type {Promise<boolean> | undefined} */
  #attempt;
  /** Counts the calls of `stop`. */
  #stops = 0;

  /** @param {Tab} tab */
  constructor(tab) {
    this.#tab = tab;
  }

  /** Notes that the latest visit has ended without a session, and that only a login can help. */
  noteRefusal() {
    const { memory } = this.#tab;
    if (memory.get(KEY)) memory.set(KEY, { ...memory.get(KEY), isRefused: true });
  }

  /** Whether a change in the storage means that another tab has visited the provider. @param {string | null} key @returns {boolean} */
  concerns(key) {
    return [KEY, SESSION_KEY].some((own) => this.#tab.memory.owns(key, own));
  }

  /** Whether a session has only expired, and the provider may still renew it. @param {SignOn | undefined} signOn @returns {boolean} */
  isPending(signOn) {
    return !!signOn?.expired && !this.#visitFor(signOn)?.isRefused;
  }

  /**
   * Takes the gateway's latest answer, and renews the session when that is due and interrupts nobody.
   * @param {SignOn | undefined} signOn @param {() => unknown} ask asks the gateway again, and calls this or `retry`
   * @returns {Promise<void>}
   */
  async follow(signOn, ask) {
    clearTimeout(this.#timer);
    if (signOn?.id !== this.signOn?.id || signOn?.expired !== this.signOn?.expired) this.#failures = 0;
    [this.signOn, this.#ask] = [signOn, ask];
    if (!signOn) return;
    if (!signOn.expired) this.#tab.memory.set(SESSION_KEY, signOn.id);
    if (signOn.renew_in) this.#after(Math.min(signOn.renew_in, LONGEST_WAIT), ask);
    else if (this.#tab.isBusy()) this.#askWhenIdle();
    else if (!(await this.attempt(signOn, this.#tab.isBusy)) && this.signOn === signOn) this.retry();
  }

  /** Asks the gateway again later. */
  retry() {
    if (!this.signOn) return;
    if (this.#tab.isBusy()) return this.#askWhenIdle();
    // Jitter: after an outage, thousands of pages must not return at the same moment.
    this.#after(Math.min(FIRST_PAUSE * 2 ** this.#failures++, LONGEST_PAUSE) * (0.5 + Math.random() / 2), this.#ask);
  }

  /** Forgets the session, and gives up an attempt that has begun. */
  stop() {
    clearTimeout(this.#timer);
    this.signOn = undefined;
    this.#stops += 1;
  }

  /**
   * Leaves for the provider, unless that is pointless now.
   * @param {SignOn} signOn @param {() => boolean} [mustStay] @returns {Promise<boolean>} whether the page is leaving
   */
  attempt(signOn, mustStay = () => false) {
    this.#attempt ??= this.#visit(signOn, mustStay).finally(() => (this.#attempt = undefined));
    return this.#attempt;
  }

  /** @param {SignOn} signOn @param {() => boolean} mustStay @returns {Promise<boolean>} */
  async #visit(signOn, mustStay) {
    const { prepare, leave, memory } = this.#tab;
    const stops = this.#stops;
    const address = this.#mayVisit(signOn) && await prepare();
    // Another tab may have left meanwhile.
    if (!address || stops !== this.#stops || mustStay() || !this.#mayVisit(signOn)) return false;
    memory.set(KEY, { id: signOn.id, expired: !!signOn.expired, at: Date.now() });
    // A page that cannot remember its visit would repeat it for ever.
    if (!memory.isComplete) return false;
    leave(address);
    // The user may refuse to leave, when the browser warns of unsaved text.
    this.retry();
    return true;
  }

  /** @param {SignOn} signOn @returns {boolean} */
  #mayVisit(signOn) {
    const same = this.#visitFor(signOn);
    if (signOn.expired && !same) return true;
    return !same?.isRefused && Math.abs(Date.now() - (this.#tab.memory.get(KEY)?.at ?? -Infinity)) >= ONCE_IN;
  }

  /** A refusal before the expiry does not count after it, since the user may have visited the provider since. @param {SignOn} signOn @returns {Visit | undefined} */
  #visitFor({ id, expired = false }) {
    const visit = this.#tab.memory.get(KEY);
    return visit?.id === id && visit.expired === expired ? visit : undefined;
  }

  #askWhenIdle() {
    this.#after(BUSY_PAUSE, () => (this.#tab.isBusy() ? this.#askWhenIdle() : this.#ask()));
  }

  /** @param {number} milliseconds @param {() => unknown} action */
  #after(milliseconds, action) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(action, milliseconds);
  }
}
