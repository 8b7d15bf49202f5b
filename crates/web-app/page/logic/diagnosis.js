/** The gateway is asked after this many failures in a row, and then after every `EVERY`. */
const FIRST = 2;
const EVERY = 4;
/** The gateway's refusals that name their cause. */
export const REFUSALS = ['foreign_origin', 'unknown_host', 'https_required'];
/** Those that pass, and do not keep anybody from logging in. */
const CROWDED = ['gateway_full', 'too_many_pages'];

/** @typedef {'offline' | 'websocket_required' | 'foreign_origin' | 'unknown_host' | 'https_required' | 'gateway_full' | 'too_many_pages'} Cause */

/** Finds out why WebSockets do not open. Browsers do not say. */
export class Diagnosis {
  #failures = 0;
  /** Whether the gateway answered after the last failure. One that has just started does too, so a second failure must confirm it. */
  #isSuspicious = false;
  #ask;
  #report;

  /**
   * @param {() => Promise<string>} ask returns why the gateway refuses a plain request for the socket's address
   * @param {(cause: Cause) => void} report
   */
  constructor(ask, report) {
    this.#ask = ask;
    this.#report = report;
  }

  opened() {
    [this.#failures, this.#isSuspicious] = [0, false];
  }

  /** @returns {Promise<void>} */
  async failed() {
    const [failures, wasSuspicious] = [++this.#failures, this.#isSuspicious];
    if (failures % EVERY !== FIRST && !wasSuspicious) return;
    this.#isSuspicious = false;
    const reason = await this.#ask();
    if (this.#failures < failures) return;
    if (REFUSALS.includes(reason) || CROWDED.includes(reason)) this.#report(/** @type {Cause} */ (reason));
    else if (reason !== 'websocket_required' && reason !== 'intercepted') this.#report('offline');
    else if (wasSuspicious) this.#report('websocket_required');
    else this.#isSuspicious = true;
  }
}
