/** A secret that the chat proposes, with the SVG of its QR code. @typedef {{secret: string, uri: string, qr?: string}} Proposal */

const KEY = 'factor';
/** How long a proposal is shown again, in milliseconds. */
const LIFETIME = 3600 * 1000;

/**
 * The secret for a second factor that the user may have scanned already. The chat proposes another one at each request, and
 * phones reload the page while the user is in their authenticator app.
 */
export class PendingProposal {
  /** @type {Proposal & {until: number}} */
  proposal;

  #drawer;

  /** @param {import('./drawer.js').Drawer} drawer @param {Proposal} fresh @param {number} now */
  constructor(drawer, { secret, uri, qr }, now) {
    const kept = drawer.get(KEY);
    this.proposal = kept?.secret && now < kept.until ? kept : { secret, uri, qr, until: now + LIFETIME };
    this.#drawer = drawer;
    drawer.set(KEY, this.proposal);
  }

  /**
   * Turns the factor on. A secret that may be in force must not stay in the browser, so only a refusal keeps it.
   * @template T @param {() => Promise<T>} enable @returns {Promise<T>}
   */
  async use(enable) {
    this.#drawer.set(KEY, undefined);
    try {
      return await enable();
    } catch (/** @type {any} */ failure) {
      if (failure.status < 500) this.#drawer.set(KEY, this.proposal);
      throw failure;
    }
  }
}
