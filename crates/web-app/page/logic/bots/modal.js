import { currentOf, Form } from '../blocks/form.js';
import { isOpen } from './interactions.js';

/**
 * A view as the read `views` lists it.
 * @typedef {{view: number, revision: number, bot: string, root: number, previous?: number, trigger?: number, submission?: number,
 *   waiting?: boolean, problem?: string, clear_on_close?: boolean}} Listing
 */
/** @typedef {Listing & {title: string, submit?: string, close?: string, layout: import('../blocks/layout.js').Layout}} Content */
/** What `interaction_state` says about a submission. @typedef {{index: number, state?: string, errors?: Record<string, string>}} Answer */
/**
 * What the device keeps of a modal. `sent` is the submission whose answer is awaited. A modal that `isClosed` is yet to be closed in the chat.
 * @typedef {{typed?: import('../blocks/form.js').Typed, current?: import('../blocks/form.js').Current,
 *   sent?: {index: number, revision: number}, isClosed?: boolean, all?: boolean}} Kept
 */

/** The beginning of the drawer's keys, which end with a modal's id. */
export const FORM = 'form:';

/** One modal of a bot: what it shows, what the user has entered, and what has become of its submission. */
export class Modal {
  /** The latest submission of this page. @type {import('./interactions.js').Interaction | undefined} */
  attempt;
  /** The bot's errors that belong to no input. @type {string[]} */
  strayErrors = [];
  /** Whether the bot has answered, but neither a change nor errors are known. */
  isUnexplained = false;
  /** Counts the submissions that have brought errors or a next step, each of which moves the focus. */
  rounds = 0;
  /** @type {Listing} */
  listing;
  #sent;
  #current;
  #client;

  /** @param {import('../client.js').Client} client @param {Content} content */
  constructor(client, content) {
    this.#client = client;
    this.id = content.view;
    this.content = content;
    this.listing = content;
    const { typed, sent, current = currentOf(client, client.store.shown) } = this.#kept;
    this.#sent = sent;
    this.#current = current;
    this.form = new Form(content.layout, { current, typed });
  }

  /** @returns {Kept} */
  get #kept() {
    return this.#client.drawer.get(FORM + this.id) ?? {};
  }

  /** @param {Kept} changes */
  #keep(changes) {
    if (!this.isClosed) this.#client.drawer.set(FORM + this.id, { ...this.#kept, current: this.#current, ...changes });
  }

  /** Whether the user has entered or sent anything, also at a step that an update has replaced. @returns {boolean} */
  get isTouched() {
    return !!this.#kept.typed;
  }

  /** @returns {boolean} */
  get isClosed() {
    return !!this.#kept.isClosed;
  }

  /** The index of the submission whose answer is awaited. @returns {number | undefined} */
  get sent() {
    return this.#sent?.index;
  }

  /** Each tab awaits the answer for itself, so the stored copy only serves a reload. @param {Kept['sent']} sent */
  #await(sent) {
    this.#sent = sent;
    if (this.isTouched) this.#keep({ sent });
  }

  /** @returns {boolean} */
  get isBusy() {
    return !!this.sent || (!!this.attempt && !this.attempt.index && isOpen(this.attempt));
  }

  /** Whether the bot has let a submission expire, on which it may still have acted. @returns {boolean} */
  get isUnanswered() {
    return !this.isBusy && !!this.listing.submission;
  }

  /** Call this after each input. */
  save() {
    this.#keep({ typed: this.form.typed });
  }

  /** Adopts what another tab has typed. */
  load() {
    const { typed } = this.#kept;
    if (typed && JSON.stringify(typed) !== JSON.stringify(this.form.typed)) this.form = new Form(this.content.layout, { current: this.#current, typed });
  }

  /** @param {Content} content */
  update(content) {
    this.load();
    this.content = content;
    this.form.update(content.layout);
    if (this.isTouched) this.save();
  }

  /** Sends the values, unless they have errors or are under way. */
  submit() {
    const { bot, title, revision, submit } = this.content;
    if (this.isBusy || !submit) return;
    this.strayErrors = [];
    this.isUnexplained = false;
    this.#client.changed();
    if (!this.form.validate()) {
      this.rounds += 1;
      return;
    }
    this.save();
    const onStored = (/** @type {number} */ index) => this.#await({ index, revision });
    const keys = { kind: 'submit', view: this.id, revision, values: JSON.stringify(this.form.values()) };
    this.attempt = this.#client.interactions.start({ bot, label: title, isQuiet: true, onStored }, keys);
  }

  /** Stops a submission that is still waiting for the connection. */
  cancelUnsent() {
    if (this.attempt) this.#client.interactions.cancel(this.attempt);
  }

  /**
   * @param {Listing} listing @param {Answer | undefined} answer was read before the listing, so the listing has its effects
   * @param {boolean} isOnTop
   */
  adopt(listing, answer, isOnTop) {
    const { submission, waiting, revision } = listing;
    const sent = this.#sent;
    const before = this.listing;
    this.listing = listing;
    // A reload may come before the chat's confirmation, and a bot may answer after its time.
    if (!sent && submission && waiting) this.#await({ index: submission, revision });
    if (!sent && before.submission && !submission) this.#await({ index: before.submission, revision: before.revision });
    if (!sent || waiting || answer?.index !== sent.index || answer.state === 'waiting') return;
    this.#await(undefined);
    this.attempt = undefined;
    if (!submission) this.rounds += 1;
    if (answer.errors) this.#reject(answer.errors);
    else this.isUnexplained = !submission && isOnTop && revision === sent.revision;
  }

  /** @param {Record<string, string>} errors */
  #reject(errors) {
    const inputs = this.content.layout.filter(({ type }) => type === 'input').map(({ block_id }) => block_id);
    this.form.setErrors(errors);
    this.strayErrors = Object.keys(errors).filter((block) => !inputs.includes(block)).map((block) => errors[block]);
  }
}
