/** Decides when the page makes its sound. All times are in milliseconds. */
import { pause } from './waits.js';

/** When the last call came, and when the last one rang. @typedef {{calledAt: number, rangAt: number}} Burst */
/** What the tabs of a browser share. `handled` has the keys of the latest calls. @typedef {{handled: string[], burst?: Burst}} Rung */
/**
 * @typedef {object} Speaker
 * @property {() => Promise<boolean>} wake  Returns whether the browser lets this tab play now.
 * @property {() => void} play
 */

/** The time in which another tab or device can report that the user is looking at the message. */
const GRACE = 400;
/** Calls with less time between them belong to one burst. */
const BURST_GAP = 3000;
/** A burst that goes on rings again after this time. */
const LONGEST_BURST = 30_000;
const REMEMBERED = 500;

/** Adds a call to a burst, or begins a new one. @param {Burst | undefined} burst @returns {Burst & {rings: boolean}} */
export function extendBurst(burst) {
  const now = Date.now();
  // The clock may have been set back.
  const goesOn = burst && now >= burst.calledAt && now - burst.calledAt < BURST_GAP && now - burst.rangAt < LONGEST_BURST;
  return { calledAt: now, rangAt: goesOn ? burst.rangAt : now, rings: !goesOn };
}

/**
 * Rings for a call in one tab only: the first that is able to play and claims it. No tab is a leader, because that one could be frozen,
 * disconnected, or forbidden to play.
 */
export class Ringer {
  /** Stands in for a storage that the browser refuses. @type {Rung} */
  #own = { handled: [] };
  #speaker;
  #share;

  /**
   * @param {Speaker} speaker
   * @param {(change: (rung?: Rung) => Rung) => Promise<unknown>} share changes the shared state, in one tab at a time
   */
  constructor(speaker, share) {
    this.#speaker = speaker;
    this.#share = share;
  }

  /** @param {{key: string, isOver: () => boolean}} call @returns {Promise<boolean>} whether a sound of this tab stands for the call */
  async ring({ key, isOver }) {
    await pause(GRACE);
    const canPlay = await this.#speaker.wake();
    if (!canPlay || isOver()) return false;
    let rings = false;
    const isClaimed = await this.#claim(key, (before) => {
      const burst = extendBurst(before);
      rings = burst.rings;
      return burst;
    });
    if (rings) this.#speaker.play();
    return isClaimed;
  }

  /** Keeps all tabs from ringing for a message that the user sees arrive. @param {string} key @returns {Promise<unknown>} */
  silence(key) {
    return this.#claim(key, (burst) => burst);
  }

  /** @param {string} key @param {(burst?: Burst) => Burst | undefined} nextBurst @returns {Promise<boolean>} whether no tab was earlier */
  async #claim(key, nextBurst) {
    /** @type {boolean | undefined} */
    let isFirst;
    const change = (rung = this.#own) => {
      isFirst = !rung.handled.includes(key);
      return isFirst ? { handled: [...rung.handled, key].slice(-REMEMBERED), burst: nextBurst(rung.burst) } : rung;
    };
    await this.#share(change);
    if (isFirst === undefined) this.#own = change();
    return !!isFirst;
  }
}
