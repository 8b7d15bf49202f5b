import { isSecret } from './commands.js';

/**
 * The unfinished edits in a conversation and its threads.
 * @param {import('./drawer.js').Drawer} drawer @param {string} id @returns {{key: string, thread?: number, index: number}[]}
 */
export const storedEdits = (drawer, id) => drawer.keys(`draft:${id}\n`).flatMap((key) => {
  const [, thread, index] = /\n(\d*)\nedit:(\d+)$/.exec(key) ?? [];
  return index ? { key, thread: Number(thread) || undefined, index: Number(index) } : [];
});

/** The edits that the user has begun in a feed, and neither saved nor cancelled. They are stored like drafts. */
export class UnfinishedEdits {
  /** The texts, by the index of their message. @type {Map<number, string>} */
  texts;
  #drawer;
  #prefix;

  /** @param {import('./drawer.js').Drawer} drawer @param {string} id of the conversation @param {number} [thread] */
  constructor(drawer, id, thread) {
    this.#drawer = drawer;
    this.#prefix = `draft:${id}\n${thread ?? ''}\nedit:`;
    this.texts = new Map(drawer.keys(this.#prefix).map((key) => [Number(key.slice(this.#prefix.length)), drawer.get(key) ?? '']));
  }

  /** What sets an edit apart from other drafts. @param {number} index @returns {string} */
  draftOf(index) {
    return this.#prefix.slice('draft:'.length) + index;
  }

  /** Whether an edit is still stored. It is not once its message has expired. @param {number} index @returns {boolean} */
  isStored(index) {
    return !!this.#drawer.get(this.#prefix + index);
  }

  /** @param {number} index @param {string} [text] without one, the edit is forgotten */
  set(index, text) {
    const kept = text && !isSecret(text) ? text : undefined;
    if (kept) this.texts.set(index, kept);
    else this.texts.delete(index);
    this.#drawer.set(this.#prefix + index, kept);
  }
}
