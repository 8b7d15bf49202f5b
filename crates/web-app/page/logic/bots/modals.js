import { isolate } from '../names.js';
import { UNDECIDED } from '../request-error.js';
import { FORM, Modal } from './modal.js';
import { watcher } from './watcher.js';

/** @typedef {import('./modal.js').Listing} Listing */

/** The most interactions for which a tab awaits a modal, and for how many milliseconds. The chat allows three minutes. */
const MOST_TRIGGERS = 50;
const TRIGGER_TIME = 240_000;

/**
 * The modals that bots have opened for the user. The chat holds them, and this device holds what is typed, like a draft.
 *
 * A stack of modals is known by its root. It is shown by the tab that has caused it. Where it is not shown but has been filled in, it is
 * *aside*, and the user can continue it.
 */
export class Modals {
  /** The oldest first. @type {Modal[]} */
  #all = [];
  /** The modals whose `close` is under way. @type {Set<number>} */
  #closing = new Set();
  /** The latest signal about a view that Papo has refused. It may overtake the index of its trigger. @type {import('../connection.js').ChatEvent | undefined} */
  #refusal;
  #triggeredAt = Date.now();
  #watch;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.#watch = watcher(client, () => this.#fetch(), () => this.#all.length > 0);
  }

  /** The indexes of this tab's interactions that have opened nothing yet. @returns {number[]} */
  get #triggers() {
    return this.#client.tabDrawer.get('triggers') ?? [];
  }

  set #triggers(indexes) {
    this.#client.tabDrawer.set('triggers', indexes.length ? indexes.slice(-MOST_TRIGGERS) : undefined);
  }

  /** The stacks that this tab shows. The last one covers the others. @returns {number[]} */
  get #roots() {
    return this.#client.tabDrawer.get('stacks') ?? [];
  }

  set #roots(roots) {
    this.#client.tabDrawer.set('stacks', roots.length ? roots : undefined);
  }

  /** The modal in front of the user. @returns {Modal | undefined} */
  get shown() {
    return this.#all.length ? this.#roots.flatMap((root) => this.stackOf(root)).at(-1) : undefined;
  }

  /** The top of each stack that is aside. @returns {Modal[]} */
  get aside() {
    const touched = new Set(this.#all.filter((modal) => modal.isTouched).map(({ listing }) => listing.root));
    return [...touched].filter((root) => !this.#roots.includes(root)).flatMap((root) => this.stackOf(root).slice(-1));
  }

  /** @param {number} root @returns {Modal[]} */
  stackOf(root) {
    return this.#all.filter((modal) => modal.listing.root === root && !modal.isClosed);
  }

  /** Notes an interaction of this tab, with which its bot may open a modal. @param {number} index */
  expect(index) {
    this.#triggers = [...this.#triggers, index];
    this.#triggeredAt = Date.now();
    this.#reportRefusal();
  }

  /** A page that has had nothing to do with bots reads nothing. */
  refresh() {
    if (this.#triggers.length || this.#roots.length || this.#client.drawer.keys(FORM).length) this.#watch();
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear(event) {
    if (event.event === 'restored') this.#forget();
    if (event.event === 'view' && event.problem && !event.view) {
      this.#refusal = event;
      this.#reportRefusal();
    }
    if (event.event === 'view' || (event.event === 'interaction' && this.#all.length)) this.refresh();
  }

  /** The user has left the dialog, perhaps by a slip. So only a stack with nothing to lose is closed. @param {number} root */
  leave(root) {
    const stack = this.stackOf(root);
    const top = stack.at(-1);
    top?.cancelUnsent();
    // A modal that cannot be submitted only shows a result.
    if (top && !stack.some((modal) => modal.isTouched && modal.content.submit)) this.close(top, true);
    this.#roots = this.#roots.filter((other) => other !== root);
    this.#client.changed();
  }

  /** @param {number} root */
  resume(root) {
    for (const modal of this.stackOf(root)) modal.load();
    this.#roots = [...this.#roots, root];
    this.refresh();
    this.#client.changed();
  }

  /** The modals that `close` would end. @param {Modal} modal @param {boolean} all @returns {Modal[]} */
  endingWith(modal, all) {
    return all || modal.content.clear_on_close ? this.stackOf(modal.listing.root) : [modal];
  }

  /** Erases what was typed at once, and tells the chat as soon as it can. @param {Modal} modal @param {boolean} all whether its whole stack ends */
  close(modal, all) {
    for (const { id } of this.endingWith(modal, all)) this.#client.drawer.set(FORM + id, { isClosed: true, all });
    this.#sendClose(modal.id, JSON.stringify(modal.form.values()));
    this.#client.changed();
  }

  /** A restore ends all modals, and others may get their ids. */
  #forget() {
    const { drawer } = this.#client;
    for (const key of drawer.keys(FORM)) drawer.set(key, undefined);
    this.#all = [];
    this.#triggers = [];
    this.#roots = [];
  }

  /** After a failure, the next fetch tries again. @param {number} view @param {string} [values] @returns {Promise<void>} */
  async #sendClose(view, values) {
    const { drawer, interactions } = this.#client;
    const { isClosed, all } = drawer.get(FORM + view) ?? {};
    if (!isClosed || this.#closing.has(view)) return;
    this.#closing.add(view);
    await interactions.report({ kind: 'close', view, all, values }).catch(() => {});
    this.#closing.delete(view);
  }

  #reportRefusal() {
    if (!this.#refusal || !this.#triggers.includes(this.#refusal.trigger)) return;
    const { bot, problem } = this.#refusal;
    this.#refusal = undefined;
    this.#client.notice((t) => t.forms.problem(this.#client.people.inSentence(bot), problem));
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection, drawer } = this.#client;
    // What another tab stores from now on may belong to a modal that the list lacks.
    const keys = drawer.keys(FORM);
    const answers = await this.#fetchAnswers();
    /** @type {Listing[]} */
    const listings = (await connection.ask('views')).views;
    const wanted = this.#claim(listings);
    const contents = await Promise.all(wanted.map((listing) => this.#fetchContent(listing)));

    const isListed = (/** @type {string} */ key) => listings.some(({ view }) => FORM + view === key);
    const isOnTop = (/** @type {Listing} */ { view }) => !listings.some(({ previous }) => previous === view);
    const { shown } = this;
    if (shown?.isTouched && !shown.isBusy && !isListed(FORM + shown.id)) {
      this.#client.notice((t) => t.forms.ended(isolate(shown.content.title), shown.isUnanswered));
    }
    this.#all = wanted.flatMap((listing, position) => {
      const content = contents[position];
      const modal = this.#find(listing.view) ?? (content && new Modal(this.#client, content));
      if (content && modal?.content !== content) modal?.update(content);
      modal?.adopt(listing, answers.get(listing.view), isOnTop(listing));
      return modal ?? [];
    });
    this.#roots = this.#roots.filter((root) => isListed(FORM + root));
    for (const key of keys) if (!isListed(key)) drawer.set(key, undefined);
    for (const { view } of wanted.filter(isOnTop)) this.#sendClose(view);
  }

  /** @param {number} view @returns {Modal | undefined} */
  #find(view) {
    return this.#all.find(({ id }) => id === view);
  }

  /** Shows the stacks that this tab has caused. @param {Listing[]} listings @returns {Listing[]} those that concern this device */
  #claim(listings) {
    for (const { root, trigger = 0 } of listings) {
      if (!this.#triggers.includes(trigger)) continue;
      this.#triggers = this.#triggers.filter((index) => index !== trigger);
      this.#roots = [...this.#roots, root];
    }
    if (Date.now() - this.#triggeredAt > TRIGGER_TIME) this.#triggers = [];
    const kept = listings.filter(({ view }) => this.#client.drawer.get(FORM + view)).map(({ root }) => root);
    return listings.filter(({ root }) => this.#roots.includes(root) || kept.includes(root));
  }

  /** @returns {Promise<Map<number, import('./modal.js').Answer>>} by view */
  async #fetchAnswers() {
    const answers = new Map();
    for (const { id, sent } of this.#all) {
      if (!sent) continue;
      // The chat forgets an interaction after half an hour.
      const { state, errors, reason } = await this.#client.connection.ask('interaction_state', { interaction: sent }).catch((failure) => failure);
      if (!UNDECIDED.has(reason)) answers.set(id, { index: sent, state, errors });
    }
    return answers;
  }

  /** @param {Listing} listing @returns {Promise<import('./modal.js').Content | undefined>} nothing if the page has it, or the modal has ended */
  async #fetchContent({ view, revision }) {
    if (this.#find(view)?.content.revision === revision) return undefined;
    return (await this.#client.connection.ask('views', { view })).views[0];
  }
}
