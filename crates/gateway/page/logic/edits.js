import { isSecret } from './commands.js';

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

  /** @param {number} index @param {string} [text] without one, the edit is forgotten */
  set(index, text) {
    const kept = text && !isSecret(text) ? text : undefined;
    if (kept) this.texts.set(index, kept);
    else this.texts.delete(index);
    this.#drawer.set(this.#prefix + index, kept);
  }
}
