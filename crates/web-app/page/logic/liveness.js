/** The gateway sends something every 20 s. A connection that is silent for longer than this is dead. All times are in milliseconds. */
const SILENCE = 60_000;
/** A connection that has missed a ping, as after a laptop's sleep, is suspected at the first action. */
const SUSPICIOUS_SILENCE = 30_000;
/** How long after an action the gateway is probed, unless it has sent something. */
const QUIET = 1000;
/** While a slow chat keeps a request waiting, the time between probes grows to this. */
const LONGEST_QUIET = 8000;
/** How long the answer to a probe may take on a quick network. */
const PATIENCE = 1000;
/** A gateway reads no probe before the login, but pings every two seconds. */
const LOGIN_PATIENCE = 2000;
const LONGEST_PATIENCE = 300_000;
/** A request that comes later than this after the user's last action is one of the page's own. */
const AFTERMATH = 60_000;
/** How long a measured round trip says something about the network. */
const ROUND_TRIP_LIFETIME = 60_000;

/** No gateway knows this service, so each release answers it with an `error`, without asking the chat. */
export const PROBE = { service: 'ping', request_id: 'ping' };

/**
 * @typedef {object} Watched
 * @property {() => void} probe sends `PROBE`
 * @property {() => void} suspect is called when an action has met silence
 * @property {() => void} giveUp is called when the silence has lasted too long even without an action
 * @property {() => boolean} isWaiting whether the gateway owes the page anything
 * @property {() => boolean} isBehind whether it still owes something that it owed on the last connection
 */

/**
 * Decides when an open connection has been silent for too long.
 *
 * After an action the gateway must be heard within two seconds. A slow chat does not matter, because the gateway answers probes itself.
 * Patience grows with the network's round trip, and with each replacement that has not helped, since a large answer is silent too until
 * all of it has arrived.
 */
export class Liveness {
  #watched;
  #isLoggedIn = false;
  #heardAt = 0;
  #actedAt = -Infinity;
  /** Whether the gateway has yet to be heard since the last action. */
  #isUrgent = false;
  /** Whether an action may still be waiting for its answer. */
  #isWatching = false;
  #quiet = QUIET;
  /** When the unanswered probe was sent. @type {number | undefined} */
  #probedAt;
  /** The last two probes. @type {{took: number, at: number}[]} */
  #roundTrips = [];
  /** The number of connections in a row that fell silent before they had made up for the one before. */
  #strikes = 0;
  /** @type {Record<'probe'|'suspect'|'giveUp', any>} */
  #timers = { probe: undefined, suspect: undefined, giveUp: undefined };

  /** @param {Watched} watched */
  constructor(watched) {
    this.#watched = watched;
  }

  /** A new connection has opened. */
  opened() {
    this.#isLoggedIn = false;
    this.#probedAt = undefined;
    this.#roundTrips = [];
    this.#restart();
  }

  /** The connection has ended. @param {boolean} wasSilent whether the page has ended it for that reason */
  closed(wasSilent) {
    this.#clearTimers();
    if (wasSilent) this.#strikes += 1;
    // All pages of a gateway may have lost it together. They wait for their turns at the next one.
    else this.#isWatching = false;
  }

  /** The gateway has sent something. @param {{event: string, request_id?: string}} event */
  heard({ event, request_id }) {
    if (event === 'login') this.#isLoggedIn = true;
    if (request_id === PROBE.request_id && this.#probedAt !== undefined) {
      const at = Date.now();
      this.#roundTrips = [...this.#roundTrips.slice(-1), { took: at - this.#probedAt, at }];
      this.#probedAt = undefined;
    }
    this.#restart();
  }

  /** The page has handled what it has heard. */
  handled() {
    if (this.#strikes && !this.#watched.isBehind()) this.#strikes = 0;
    if (this.#isUrgent || this.#watched.isWaiting()) return;
    this.#isWatching = false;
    clearTimeout(this.#timers.probe);
  }

  /** The page has sent a request. Those that follow an event, and those of an idle page, are not watched: all pages send them. */
  requested() {
    const now = Date.now();
    if (this.#isLoggedIn && now - this.#heardAt >= QUIET && now - this.#actedAt < AFTERMATH) this.#expect();
  }

  /** The user has done something while there is no connection. The next one must answer in time. */
  actedEarly() {
    this.#actedAt = Date.now();
    this.#isWatching = true;
  }

  /** The user has done something. */
  acted() {
    this.#actedAt = Date.now();
    this.#expect();
  }

  #expect() {
    if (this.#isUrgent) return;
    this.#isUrgent = true;
    this.#isWatching = true;
    this.#quiet = QUIET;
    this.#watch();
    if (!this.#strikes && Date.now() - this.#heardAt > SUSPICIOUS_SILENCE) this.#watched.suspect();
    // Only a probe can show that a slow network has become quick again.
    if (this.#roundTrip() > PATIENCE) this.#probe();
  }

  #restart() {
    this.#clearTimers();
    this.#heardAt = Date.now();
    this.#isUrgent = false;
    this.#timers.giveUp = setTimeout(this.#watched.giveUp, Math.max(SILENCE, LONGEST_QUIET + this.#patience()));
    if (this.#isWatching) this.#watch();
  }

  #watch() {
    clearTimeout(this.#timers.probe);
    clearTimeout(this.#timers.suspect);
    this.#timers.probe = setTimeout(() => {
      this.#quiet = Math.min(2 * this.#quiet, LONGEST_QUIET);
      // Set only now, so that a page whose timers are late still gives the gateway its time.
      this.#timers.suspect = setTimeout(this.#watched.suspect, this.#patience());
      this.#probe();
    }, this.#quiet);
  }

  #probe() {
    if (!this.#isLoggedIn || this.#probedAt !== undefined) return;
    this.#probedAt = Date.now();
    this.#watched.probe();
  }

  /** @returns {number} how long the answer to a probe may take */
  #patience() {
    const least = this.#isLoggedIn ? PATIENCE : LOGIN_PATIENCE;
    const afterStrikes = this.#strikes && LOGIN_PATIENCE * 4 ** (this.#strikes - 1);
    return Math.min(LONGEST_PATIENCE, Math.max(least, afterStrikes, 1.5 * this.#roundTrip()));
  }

  /** @returns {number} the quicker of the last two round trips, since a single slow one was only a stall */
  #roundTrip() {
    const [earlier, later] = this.#roundTrips;
    if (!later || Date.now() - later.at > ROUND_TRIP_LIFETIME) return 0;
    return Math.min(earlier.took, later.took);
  }

  #clearTimers() {
    for (const timer of Object.values(this.#timers)) clearTimeout(timer);
  }
}
