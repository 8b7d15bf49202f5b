/**
 * Finds whatever has a name by the words that somebody types for it. This repeats `crates/protocol/src/name_search.rs`, and both are
 * tested against `testing/web/names.json`.
 */
import { foldLetters, SEPARATOR, WORD } from './words.js';

export const fold = foldLetters;

/** A name, or all names of one thing. Missing ones are passed over. @typedef {string | (string | null | undefined)[]} Names */

/**
 * How well a name fits, the best first. It is the query, begins with it, or has it from a later word on. It has the typed words in any
 * order, or words that begin with them. It contains them. It fits but for one typo, or two.
 */
export const FIT = { whole: 0, beginning: 1, phrase: 2, words: 3, beginnings: 4, inside: 5, oneTypo: 6, twoTypos: 7 };

/** From this many letters on, one of several typed words is also found inside a word. */
const INSIDE_A_WORD = 3;
/** From these numbers of letters on, a query may have two swapped letters, one typo of any kind, and two typos. */
const ONE_SWAP = 3;
const ONE_TYPO = 4;
const TWO_TYPOS = 8;

const WORDS = new RegExp(WORD, 'gu');
const SEPARATORS = new RegExp(SEPARATOR, 'u');
const SIGNED = new RegExp(`^${SEPARATOR}\\S*|(?<!\\S)\\S*${SEPARATOR}$`, 'gu');

/** What somebody has typed. */
export class NameQuery {
  #folded;
  /** The longest first, so that a short one does not take the only word that a longer one begins. */
  #words;
  /** The first part if it begins with a sign, and the last if it ends in one. A name must have these, so `c++` does not find `chat`. */
  #literals;

  /** @param {string} typed */
  constructor(typed) {
    this.#folded = fold(typed).trim().replace(/\s+/g, ' ');
    this.#words = this.#folded.split(SEPARATORS).filter(Boolean).sort((a, b) => lengthOf(b) - lengthOf(a));
    this.#literals = this.#folded.match(SIGNED) ?? [];
  }

  /** The best `FIT` of the names, or Infinity. An empty query fits all names alike. @param {Names} names @returns {number} */
  fit(names) {
    return this.fitOfFolded(listOf(names).map(fold));
  }

  /** Like `fit`, for a long list whose names are folded once. @param {string[]} names @returns {number} */
  fitOfFolded(names) {
    return this.#folded ? Math.min(...names.map((name) => this.#fit(name))) : FIT.beginning;
  }

  /** How nearly one of the names has the query, or each of its words, at the beginning of a word. @param {Names} names @returns {number} */
  nearFit(names) {
    if (lengthOf(this.#folded) < ONE_SWAP) return Infinity;
    const typos = Math.min(...listOf(names).map((name) => this.#typos(tailsOf(fold(name)))));
    return [FIT.oneTypo, FIT.oneTypo, FIT.twoTypos][typos] ?? Infinity;
  }

  /** @param {string} name @returns {number} */
  #fit(name) {
    // This passes over most names, without splitting them.
    if (!this.#words.every((word) => hasInOrder(name, word))) return Infinity;
    if (name.startsWith(this.#folded)) return name === this.#folded ? FIT.whole : FIT.beginning;
    if (tailsOf(name).some((tail) => tail.startsWith(this.#folded))) return FIT.phrase;
    return Math.min(this.#fitByWords(name), name.includes(this.#folded) ? FIT.inside : Infinity);
  }

  /** @param {string} name @returns {number} */
  #fitByWords(name) {
    if (!this.#words.length || !this.#literals.every((literal) => name.includes(literal))) return Infinity;
    const words = name.match(WORDS) ?? [];
    if (this.#beginsWords(words, true)) return FIT.words;
    if (this.#beginsWords(words, false)) return FIT.beginnings;
    return this.#words.every((word) => lengthOf(word) >= INSIDE_A_WORD && name.includes(word)) ? FIT.inside : Infinity;
  }

  /**
   * Whether each typed word begins at another word of the name. It may go on into the next ones, as `obrien` does in `O'Brien`.
   * @param {string[]} words @param {boolean} mustBeWhole @returns {boolean}
   */
  #beginsWords(words, mustBeWhole) {
    const letters = words.join('');
    let end = 0;
    const ends = words.map((word) => (end += word.length));
    const free = new Set([0, ...ends]);
    return this.#words.every((typed) => {
      const taken = [...free].find((start) => letters.startsWith(typed, start) && (!mustBeWhole || ends.includes(start + typed.length)));
      return taken !== undefined && free.delete(taken);
    });
  }

  /** @param {string[]} tails @returns {number} */
  #typos(tails) {
    const hasEnoughWords = this.#words.length > 1 && tails.length >= this.#words.length;
    const byWords = hasEnoughWords ? this.#words.reduce((sum, word) => sum + typosIn(word, tails), 0) : Infinity;
    return Math.min(typosIn(this.#folded, tails), byWords);
  }
}

/**
 * Returns the items with a name that fits, the best first.
 * @template T @param {T[]} items @param {string} typed @param {(item: T) => Names} namesOf
 */
export function search(items, typed, namesOf) {
  if (!typed.trim()) return items;
  const query = new NameQuery(typed);
  return ranked(items, (item) => query.fit(namesOf(item)));
}

/** Like `search`, but for a typo or two. @template T @param {T[]} items @param {string} typed @param {(item: T) => Names} namesOf */
export function nearly(items, typed, namesOf) {
  const query = new NameQuery(typed);
  return ranked(items, (item) => query.nearFit(namesOf(item)));
}

/**
 * Like `search`, but forgives typos if that finds nothing.
 * @template T @param {T[]} items @param {string} typed @param {(item: T) => Names} namesOf
 */
export function searchLoosely(items, typed, namesOf) {
  const found = search(items, typed, namesOf);
  return found.length ? found : nearly(items, typed, namesOf);
}

/**
 * Like `search`, but for a text field, where Enter takes the first item. So nothing is found inside a word, and a name that is spelled as
 * typed comes before one with other accents.
 * @template T @param {T[]} items @param {string} typed @param {(item: T) => Names} namesOf @returns {T[]}
 */
export function complete(items, typed, namesOf) {
  const query = new NameQuery(typed);
  return ranked(items, (item) => {
    const names = listOf(namesOf(item));
    if (names.some((name) => name.toLowerCase() === typed.toLowerCase())) return FIT.whole - 1;
    const fit = query.fit(names);
    return fit < FIT.inside ? fit : Infinity;
  });
}

/**
 * Leaves out the items whose rank is Infinity. Equal ones keep their order.
 * @template T @param {T[]} items @param {(item: T) => number} rankOf
 */
export function ranked(items, rankOf) {
  const found = items.map((item) => ({ item, rank: rankOf(item) })).filter(({ rank }) => rank < Infinity);
  return found.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
}

/** @param {Names} names @returns {string[]} */
const listOf = (names) => [names].flat().flatMap((name) => name || []);

/** @param {string} text */
const lengthOf = (text) => [...text].length;

/** The name from the beginning of each of its words on. @param {string} name @returns {string[]} */
const tailsOf = (name) => [...name.matchAll(/[\p{Alphabetic}\p{N}]+/gu)].map(({ index }) => name.slice(index));

/** The first three letters, sorted. @param {string} text @returns {string} */
const firstLetters = (text) => [...text].slice(0, ONE_SWAP).sort().join('');

/** Whether the name has the letters of the word in their order, with anything between them. @param {string} name @param {string} word */
function hasInOrder(name, word) {
  let next = 0;
  for (const letter of word) {
    next = name.indexOf(letter, next) + 1;
    if (!next) return false;
  }
  return true;
}

/**
 * The fewest typos with which the typed text begins one of the tails, if its length allows so many.
 * @param {string} typed @param {string[]} tails
 */
function typosIn(typed, tails) {
  const letters = lengthOf(typed);
  /** @param {string} tail */
  const mayHaveTypo = (tail) => (letters === ONE_SWAP ? firstLetters(tail) === firstLetters(typed) : letters >= ONE_TYPO);
  if (tails.some((tail) => tail.startsWith(typed))) return 0;
  if (tails.some((tail) => beginsWith([...tail], [...typed], 1) && mayHaveTypo(tail))) return 1;
  return letters >= TWO_TYPOS && tails.some((tail) => beginsWith([...tail], [...typed], 2)) ? 2 : Infinity;
}

/**
 * A typo is a missing, extra or wrong letter, or two swapped ones.
 * @param {string[]} name @param {string[]} typed @param {number} typos @returns {boolean}
 */
function beginsWith(name, typed, typos) {
  const at = typed.findIndex((letter, position) => letter !== name[position]);
  if (at < 0 || !typos) return at < 0;
  const skipping = (/** @type {number} */ ofName, /** @type {number} */ ofTyped) =>
    beginsWith(name.slice(at + ofName), typed.slice(at + ofTyped), typos - 1);
  const areSwapped = name[at] === typed[at + 1] && name[at + 1] === typed[at];
  return skipping(1, 0) || skipping(0, 1) || skipping(1, 1) || (areSwapped && skipping(2, 2));
}
