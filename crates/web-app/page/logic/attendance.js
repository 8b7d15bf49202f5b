/** Somebody counts as there for this long after their last input, as in the terminal. All times are in milliseconds. */
export const ATTENTION = 600_000;
/** If the two clocks disagree by more than this, the device has slept or its time was changed. */
const DRIFT = 30_000;
/** How often a present person's time is checked. One timer for the whole time would not notice a sleep. */
const CHECK = 5000;
const KEY = 'last_input';

/**
 * @typedef {object} Desk
 * @property {() => number} steadyNow a clock that nobody can set, and that may stand still during a sleep
 * @property {import('./drawer.js').Drawer} memory survives a reload
 * @property {() => void} changed is called when the person has come or gone
 */

/** Knows whether a person is at the page. An open and focused window is no proof of that. */
export class Attendance {
  #desk;
  /** The last input by both clocks; undefined while the person is away. @type {{wall: number, steady: number} | undefined} */
  #input;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /**
   * Opening the page counts as an input. Upgrades reload pages, and browsers restore them, at an empty desk too.
   * @param {Desk} desk @param {string} [load] the browser's type of the navigation
   */
  constructor(desk, load) {
    this.#desk = desk;
    const carried = desk.memory.get(KEY);
    // A page that can store nothing does not reload itself for an upgrade.
    const wasOpened = load === 'navigate' || (load !== 'back_forward' && carried === undefined);
    const wall = wasOpened ? Date.now() : carried ?? 0;
    const age = Date.now() - wall;
    if (age >= 0) this.#input = { wall, steady: desk.steadyNow() - age };
    if (this.isPresent) this.#check();
    else this.#input = undefined;
    this.save();
  }

  /** @returns {boolean} */
  get isPresent() {
    if (!this.#input) return false;
    const byWall = Date.now() - this.#input.wall;
    const bySteady = this.#desk.steadyNow() - this.#input.steady;
    return bySteady < ATTENTION && Math.abs(byWall - bySteady) < DRIFT;
  }

  /** The person has done something. */
  note() {
    const wasPresent = this.isPresent;
    this.#input = { wall: Date.now(), steady: this.#desk.steadyNow() };
    if (wasPresent) return;
    this.#check();
    this.#desk.changed();
  }

  /** Passes the last input on to the page that a reload brings. */
  save() {
    this.#desk.memory.set(KEY, this.isPresent ? this.#input?.wall : 0);
  }

  #check() {
    clearTimeout(this.#timer);
    if (this.isPresent) {
      this.#timer = setTimeout(() => this.#check(), CHECK);
      return;
    }
    this.#input = undefined;
    this.#desk.changed();
  }
}
