import { batching } from '../batching.js';
import { PASSING } from '../connection.js';
import { pause } from '../waits.js';

/** @typedef {import('../entry.js').Entry} Entry */
/**
 * A button, or a menu if it has options.
 * @typedef {{action_id: string, block_id: string, label: string, value?: string, style?: string, context?: string,
 *   confirm?: {title: string, text: string, confirm: string, deny: string}, options?: {label: string, value: string}[]}} Control
 */
/** The controls of a message, and the text that replaces its own. @typedef {{controls: Control[], message?: string, tree?: Entry['tree']}} ControlSet */
/**
 * @typedef {object} Known
 * @property {ControlSet} [set]
 * @property {number} asOf  The set reflects all events up to this index.
 * @property {number} needed  The set may have changed up to this index.
 * @property {number} [harmless]  The index of the latest event that has changed the message, but not its controls.
 * @property {number} [edit]  The index of an edit whose new controls may still follow.
 * @property {boolean} [isAsked]
 */

/** The most messages in memory. */
const MOST_KEPT = 2000;
/** A bot updates a message with an edit and then new controls. The old ones stay this long, so that the row keeps its height. In milliseconds. */
const BETWEEN = 600;
const RETRY = 1000;

/** Groups the controls that follow each other in one block. @param {Control[]} controls @returns {Control[][]} */
export function blocksOf(controls) {
  /** @type {Control[][]} */
  const blocks = [];
  for (const control of controls) {
    const last = blocks.at(-1);
    if (last && last[0].block_id === control.block_id && (!control.context || last[0].context === control.context)) last.push(control);
    else blocks.push([control]);
  }
  return blocks;
}

/** The buttons and menus of the messages that are shown. Messages come without them. */
export class MessageControls {
  /** By the message's index, the most recently used last. @type {Map<number, Known>} */
  #known = new Map();
  #collect = batching((/** @type {Map<number, Known>} */ batch) => this.#fetch(batch));
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Returns what is known, and lets the client redraw when it knows more. @param {Entry} entry @returns {ControlSet | undefined} */
  of({ bot, deleted, index, asOf }) {
    if (!bot || deleted || index === Infinity || !this.#client.features.offers('message_controls')) return undefined;
    const known = this.#use(index);
    // A message that was fetched again may have changed without an event.
    if (asOf !== known.harmless) known.needed = Math.max(known.needed, asOf);
    if (known.asOf < known.needed && !known.isAsked && !known.edit) this.#want(index, known);
    return known.set;
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear({ event, service, index, target, bot, missed, changed = [] }) {
    if (event === 'restored') this.#known.clear();
    if (event === 'caught_up') for (const known of this.#known.values()) known.needed = Math.max(known.needed, index);
    if (event !== 'message' && event !== 'happened') return;
    // Controls come with a record of their own, so a new message costs no read.
    if (!service && bot && !missed && !this.#known.has(index)) this.#use(index).asOf = index;
    const known = this.#known.get(target);
    if (service === 'delete') this.#known.delete(target);
    if (service !== 'edit' && service !== 'controls') {
      for (const message of changed) Object.assign(this.#known.get(message.index) ?? {}, { harmless: index });
    } else if (known && index > known.asOf) {
      known.needed = Math.max(known.needed, index);
      known.edit = service === 'edit' ? known.edit ?? index : undefined;
      if (known.edit === index) this.#awaitControls(known, index);
    }
  }

  /** @param {Known} known @param {number} edit @returns {Promise<void>} */
  async #awaitControls(known, edit) {
    await pause(BETWEEN);
    if (known.edit !== edit) return;
    Object.assign(known, { edit: undefined, set: undefined });
    this.#client.changed();
  }

  /** @param {number} index @returns {Known} */
  #use(index) {
    const known = this.#known.get(index) ?? { asOf: 0, needed: index };
    this.#known.delete(index);
    this.#known.set(index, known);
    const [oldest] = this.#known.keys();
    if (this.#known.size > MOST_KEPT) this.#known.delete(oldest);
    return known;
  }

  /** Collects the messages of one redraw. @param {number} index @param {Known} known */
  #want(index, known) {
    known.isAsked = true;
    this.#collect(index, known);
  }

  /** What this leaves outdated, the next redraw asks for again. @param {Map<number, Known>} batch @returns {Promise<void>} */
  async #fetch(batch) {
    const needed = Math.max(...[...batch.values()].map((known) => known.needed));
    try {
      const { index, messages, rest = [] } = await this.#client.connection.ask('message_controls', { targets: [...batch.keys()] });
      for (const [target, known] of batch) {
        const set = messages.find((/** @type {{index: number}} */ message) => message.index === target);
        const isBetween = !set && index < known.needed;
        if (rest.includes(target) || known.edit || isBetween) continue;
        known.asOf = index;
        if (JSON.stringify(set) !== JSON.stringify(known.set)) known.set = set;
      }
      // The servidor that has answered is behind.
      if (index < needed) await pause(RETRY);
    } catch (/** @type {any} */ failure) {
      if (PASSING.has(failure.reason)) await pause(RETRY);
      else for (const known of batch.values()) Object.assign(known, { asOf: known.needed, set: undefined });
    }
    for (const known of batch.values()) known.isAsked = false;
    this.#client.changed();
  }
}
