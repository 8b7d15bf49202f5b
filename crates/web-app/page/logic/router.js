import { HOME, linkOfAddress } from '../route.js';
import { afterClosing, afterLeaving, afterOpening, afterReplacing, afterReturning } from './trail.js';

/** @typedef {import('./trail.js').Trail} Trail */
/** @typedef {{open: boolean, isConnected: boolean, close: (why?: string) => void}} Dialog */
/**
 * @typedef {object} Browser
 * @property {Pick<History, 'state' | 'go' | 'pushState' | 'replaceState'>} history
 * @property {Pick<Location, 'hash' | 'pathname' | 'search'>} location
 * @property {() => boolean} isPhone
 * @property {() => void} show  Lets the page show what the address selects.
 */

/** The `returnValue` of a dialog that the back key has closed. */
export const BY_BACK_KEY = 'back';
/** Stands for the entry of an open dialog, which has the address of the screen beneath it. */
const DIALOG = 'dialog';
/** How many addresses an entry remembers. Browsers keep no more entries either. */
const REMEMBERED = 50;
/** How long a step back is awaited, in milliseconds. A browser says nothing if it drops one. */
const PATIENCE = 3000;

/**
 * Keeps the browser's history equal to the trail, followed by one entry for each open dialog.
 *
 * A page cannot read the history, so each entry holds the addresses that lead to it. Nothing is added in answer to the back key, since
 * Chrome would then skip all entries of the page.
 */
export class Router {
  /** Whether the user came to the shown screen by going back or forward, or by a reload. */
  isRevisit;
  /** Whether going back passes over an address. @type {(address: string) => boolean} */
  isGone = () => false;

  /** What the history has, up to the present entry. @type {string[]} */
  #entries;
  /** @type {Trail} */
  #trail;
  /** @type {Dialog[]} */
  #dialogs = [];
  /** The dialogs that have no entry. @type {Dialog[]} */
  #popovers = [];
  /** Whose trail it is. @type {string | undefined} */
  #user;
  /** The address that the page shows. @type {string | undefined} */
  #shown;
  /** The end of the present entry's address, as the browser has it. */
  #hash;
  /** The step back that is under way. @type {{depth: number, page: string, timer: ReturnType<typeof setTimeout>} | undefined} */
  #step;
  /** @type {(() => void)[]} */
  #waiting = [];
  #browser;

  /** @param {Browser} browser */
  constructor(browser) {
    const { state } = browser.history;
    this.#browser = browser;
    this.#hash = browser.location.hash;
    this.#shown = this.#address;
    this.#user = state?.user;
    this.isRevisit = !!state;
    this.#entries = this.#withAddress(entriesIn(state));
    this.#trail = screensIn(this.#entries);
    this.#settle();
  }

  /** The address of the screen before the shown one. @returns {string | undefined} */
  get previous() {
    return this.#trail.at(-2);
  }

  /** Call this when the chat appears, or the screen changes. It drops another account's screens, and gives a link its way up. @param {string} user */
  begin(user) {
    this.#adoptAddress();
    const trail = user === this.#user ? this.#trail : this.#trail.slice(-1);
    this.#user = user;
    this.#trail = afterReplacing(trail, trail[trail.length - 1], this.#isPhone);
    this.#settle();
  }

  /** Leaves only the bare address, as for a logout. @returns {Promise<void>} */
  forget() {
    this.#user = undefined;
    this.#shown = HOME;
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#dialogs = [];
      this.#follow([HOME], false);
    });
  }

  /** @param {string} address */
  open(address) {
    this.#adoptAddress();
    this.#closeDialogs(0);
    this.#follow(afterOpening(this.#trail, address, this.#isPhone), false);
  }

  /** @param {string} address */
  replace(address) {
    this.#adoptAddress();
    this.#shown = undefined;
    this.#follow(afterReplacing(this.#trail, address, this.#isPhone), false);
  }

  /** Puts a message's conversation in the place of its link. What the user has opened meanwhile stays open. @param {string} address */
  resolveLink(address) {
    if (!linkOfAddress(this.#trail.at(-1))) return;
    this.#trail = afterReplacing(this.#trail, address, this.#isPhone);
    this.isRevisit = false;
    this.#settle();
  }

  /** @param {string} address where it leads on a wide screen */
  close(address) {
    this.#follow(this.#withoutGone(afterClosing(this.#trail, address, this.#isPhone)), true);
  }

  /** @param {string} address */
  returnTo(address) {
    this.#follow(afterReturning(this.#trail, address, this.#isPhone), true);
  }

  /** Goes away from a conversation that is over. */
  leave() {
    this.#follow(afterLeaving(this.#trail, this.#isPhone), true);
  }

  /** Call this when a dialog has opened, and without one when any has closed. @param {Dialog} [opened] */
  noteDialog(opened) {
    this.#adoptAddress();
    if (opened) this.#dialogs.push(opened);
    this.#settle();
  }

  /** Call this instead for a popover beside a mouse. Its entry would discard those that the forward key leads to. @param {Dialog} opened */
  notePopover(opened) {
    this.#popovers = [...this.#popovers.filter(({ open }) => open), opened];
  }

  /** Call this when the browser has moved to another entry, or has added one. */
  arrive() {
    const { state } = this.#browser.history;
    const step = this.#step;
    if (!state) return this.#arriveAtNewEntry();
    clearTimeout(step?.timer);
    this.#step = undefined;
    const stored = this.#withAddress(entriesIn(state));
    const known = this.#entries;
    // The entries before this one may have been replaced since it was stored.
    this.#entries = stored.map((entry, position) => (position < stored.length - 1 ? known[position] ?? entry : entry));
    // In Firefox, a step falls short if an entry was added meanwhile. Only the user can have gone further.
    if (step && stored.length >= step.depth) return this.#settle(step.page);
    if (stored.length > known.length) {
      const ahead = state.user === this.#user ? screensIn(stored.slice(known.length)) : [];
      const trail = ahead.reduce((before, address) => afterOpening(before, address, this.#isPhone), this.#trail);
      return this.#follow(this.#withoutGone(trail), true);
    }
    const trail = screensIn(this.#entries);
    this.#closeDialogs(this.#entries.length - trail.length, BY_BACK_KEY);
    this.#follow(this.#withoutGone(trail), true);
  }

  /** The user has typed an address, or a script has set one. */
  #arriveAtNewEntry() {
    // For the very same address, the browser replaces the entry.
    if (this.#browser.location.hash !== this.#hash) {
      this.#entries.push(this.#address);
      this.#shown = undefined;
    }
    this.#write('replaceState', this.#entries);
    this.#follow(afterOpening(this.#trail, this.#address, this.#isPhone), false);
  }

  get #address() {
    const { hash } = this.#browser.location;
    return hash.length < 3 ? HOME : hash;
  }

  /** The login and the setup have no Home beneath them. */
  get #isPhone() {
    return !!this.#user && this.#browser.isPhone();
  }

  /** The login and the setup rewrite the address by themselves. */
  #adoptAddress() {
    if (this.#step || this.#browser.location.hash === this.#hash) return;
    this.#entries = this.#withAddress(this.#entries);
    this.#trail = [...this.#trail.slice(0, -1), this.#address];
    this.#shown = this.#address;
  }

  /** @param {string[]} entries @returns {string[]} the same, with the present address at the end */
  #withAddress(entries) {
    return entries.at(-1) === DIALOG ? entries : [...entries.slice(0, -1), this.#address];
  }

  /** @param {Trail} trail @returns {Trail} */
  #withoutGone(trail) {
    const kept = trail.slice(0, trail.findLastIndex((address) => !this.isGone(address)) + 1);
    return kept.length ? kept : [HOME];
  }

  /** @param {number} kept how many stay open @param {string} [why] */
  #closeDialogs(kept, why) {
    for (const popover of this.#popovers.splice(0)) popover.close(why);
    for (const dialog of this.#dialogs.splice(kept).reverse()) dialog.close(why);
  }

  /** @param {Trail} trail @param {boolean} isRevisit */
  #follow(trail, isRevisit) {
    this.#trail = trail;
    if (trail.at(-1) !== this.#shown) {
      this.isRevisit = isRevisit;
      this.#closeDialogs(0);
    }
    this.#settle();
  }

  /** Brings the history in line, and then the page. @param {string} [page] the address up to its `#`, which an older entry may have otherwise */
  #settle(page) {
    this.#dialogs = this.#dialogs.filter(({ open, isConnected }) => open && isConnected);
    if (!this.#step) this.#rewrite([...this.#trail, ...this.#dialogs.map(() => DIALOG)], page);
    if (!this.#step) for (const resolve of this.#waiting.splice(0)) resolve();
    if (this.#shown === this.#address || this.#trail.at(-1) !== this.#address) return;
    this.#shown = this.#address;
    this.#browser.show();
  }

  /** Goes back to the first entry that differs, or replaces it and adds the rest. @param {string[]} wanted @param {string} [page] */
  #rewrite(wanted, page) {
    const differing = wanted.findIndex((entry, position) => entry !== this.#entries[position]);
    const depth = Math.min(differing < 0 ? wanted.length : differing + 1, this.#entries.length);
    if (depth < this.#entries.length) return this.#stepBack(depth);
    this.#write('replaceState', wanted.slice(0, depth), page);
    for (let length = depth + 1; length <= wanted.length; length++) this.#write('pushState', wanted.slice(0, length));
  }

  /** @param {number} depth the number of entries that stay */
  #stepBack(depth) {
    const { history, location } = this.#browser;
    const giveUp = () => {
      // The browser has dropped the older entries. Trying again could lead out of the page.
      this.#step = undefined;
      this.#entries = [this.#address];
      if (!this.#isPhone) this.#trail = this.#trail.slice(-1);
      this.#settle();
    };
    this.#hash = location.hash;
    this.#step = { depth, page: location.pathname + location.search, timer: setTimeout(giveUp, PATIENCE) };
    history.go(depth - this.#entries.length);
  }

  /** @param {'pushState' | 'replaceState'} method @param {string[]} entries those up to the written one @param {string} [page] */
  #write(method, entries, page = '') {
    const { history, location } = this.#browser;
    const address = screensIn(entries).at(-1);
    const state = { user: this.#user, depth: entries.length, last: entries.slice(-REMEMBERED) };
    // The bare address stays bare.
    const url = page + (address === this.#address ? location.hash : address);
    history[method](state, '', url || undefined);
    this.#entries = entries;
    this.#hash = location.hash;
  }
}

/** @param {string[]} entries @returns {Trail} */
const screensIn = (entries) => entries.filter((entry) => entry !== DIALOG);

/** The entries of earlier releases hold no addresses. @param {{depth?: number, last?: string[]} | null} state @returns {string[]} */
function entriesIn(state) {
  const { depth = 0, last = [] } = state ?? {};
  return [...Array(depth - last.length).fill(HOME), ...last];
}
