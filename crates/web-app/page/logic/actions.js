import { expecting } from './expectations/expectation.js';
import { fetchReceipt } from './inquiry.js';
import { isMessage } from './pending.js';
import { isSameAction, matterOf, undoOf } from './undoing.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./outbox.js').Write} Write */
/** @typedef {import('./store.js').Conversation} Conversation */

/** With a connection, a write is shown as waiting only after this time, in milliseconds. */
const PATIENCE = 2000;
/** A notice explains a refusal only if it comes within this time after the action. A later one could be missed. */
const PROMPT = 10_000;
/** The services whose write makes an earlier one on the same matter needless. */
const REPLACING = ['edit', 'save', 'delete'];

/** What the user does to messages, from the action until the chat shows its effect. All of it passes through the outbox. */
export class Actions {
  /** Whether the list of all waiting writes is open. It shows failures by itself. */
  isListed = false;

  /** The writes that are stored, but have not arrived as events. @type {Write[]} */
  #stored = [];
  /** What is to be called when a write is stored at once. @type {WeakMap<Write, () => void>} */
  #confirmations = new WeakMap();
  /** The failed writes that need no further notice. @type {WeakSet<Write>} */
  #reported;
  /** The writes that were too old to be repeated, and have had their check. @type {WeakSet<Write>} */
  #rechecked = new WeakSet();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #impatience;
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.#reported = new WeakSet(this.#outbox.writes.filter(({ failure }) => failure));
  }

  get #outbox() {
    return this.#client.connection.outbox;
  }

  /** The writes that will be sent, or are on their way. @returns {Write[]} */
  get unanswered() {
    return this.#outbox.writes.filter(({ failure }) => !failure);
  }

  /** All that waits noticeably or has failed, in all conversations. @returns {Write[]} */
  get outstanding() {
    return this.#outbox.writes.filter((write) => write.failure || (this.isWaiting(write) && this.#isAwaited(write)));
  }

  /** Whether a write takes longer than it does on a working connection. @param {Write} write @returns {boolean} */
  isWaiting({ failure, index, isHeld, written }) {
    if (failure || index) return false;
    // An upload shows its own progress.
    return this.#client.connection.state !== 'online' || (!isHeld && Math.abs(Date.now() - written) >= PATIENCE);
  }

  /** The writes in a conversation that have not arrived as events, in order. @param {Conversation} conversation @returns {Write[]} */
  in(conversation) {
    const all = [...this.#stored, ...this.#outbox.writes];
    return all.filter((write) => this.conversationOf(write) === conversation && this.#isAwaited(write));
  }

  /** @param {Write} write @returns {Conversation} */
  conversationOf({ request }) {
    const { store } = this.#client;
    return store.get(store.idOf(request) ?? '');
  }

  /** @param {Write} write */
  #isAwaited(write) {
    const { journal, heard } = this.conversationOf(write);
    return (write.index ?? Infinity) > heard && !journal.has(this.#client.user, write.request.request_id);
  }

  /**
   * Has an action sent as soon as possible, unless it only reverses one that has not left.
   * @param {string} id of the conversation @param {import('./undoing.js').Action} action
   * @param {import('./outbox.js').Details & {revision?: number}} [details] with `revision`, it fails if the message's text changes after that index
   * @param {() => void} [confirm] is called when the chat has stored it, unless it had to wait @returns {Write | undefined}
   */
  add(id, action, { revision, ...details } = {}, confirm = undefined) {
    const { connection, expectations, store } = this.#client;
    const { isChannel, name } = store.get(id);
    connection.syncOutbox();
    const earlier = this.#unsentOn(store.get(id), matterOf({ request: action, thread: details.thread }));
    if (action.target && earlier && isSameAction(undoOf(earlier), action)) return void this.withdraw(earlier);
    const replaced = REPLACING.includes(action.service) ? earlier : undefined;
    if (replaced) this.#outbox.remove(replaced);
    const seen = expecting({ ...expectations.ofPlace(store.get(id), action), link: details.link, revision });
    const { service, ...keys } = { ...action, ...seen };
    const undo = replaced ? replaced.undo : details.undo;
    const hasWaited = connection.state !== 'online' || undefined;
    const write = connection.write(service, { ...(isChannel ? { channel: name } : { dst: name }), ...keys }, { ...details, undo, hasWaited });
    if (confirm) this.#confirmations.set(write, confirm);
    this.#client.changed();
    return write;
  }

  /** The last write on a matter, if it has not left. @param {Conversation} conversation @param {string} matter @returns {Write | undefined} */
  #unsentOn(conversation, matter) {
    const last = this.unanswered.findLast((write) => this.conversationOf(write) === conversation && matterOf(write) === matter);
    return last?.sent ? undefined : last;
  }

  /** Makes sure that a write ends without effect, even if it has left or was stored by now. @param {Write} write */
  withdraw(write) {
    const { connection, uploads } = this.#client;
    connection.syncOutbox();
    const files = uploads.inWrite(write);
    this.#stored = this.#stored.filter(({ request }) => request.request_id !== write.request.request_id);
    connection.withdraw(write);
    for (const upload of files) uploads.remove(upload);
    this.#client.changed();
  }

  /**
   * Changes the text of a message that was still on its way when the user began to edit it.
   * @param {Write} begun @param {string} message @returns {boolean} false if the page no longer knows the message
   */
  correct(begun, message) {
    const { connection, store } = this.#client;
    const conversation = this.conversationOf(begun);
    const { request_id } = begun.request;
    connection.syncOutbox();
    const write = this.in(conversation).find(({ request }) => request.request_id === request_id);
    const entry = store.feedsOf(conversation).flatMap(({ entries }) => entries).findLast((one) => one.own && one.request_id === request_id);
    const target = entry?.index ?? write?.index;
    if (message === (begun.correction ?? begun.request.message)) return !!(write ?? entry);
    if (target) this.add(conversation.id, { service: 'edit', target, message }, { revision: target });
    else if (write && !write.withdrawn) this.#outbox.correct(write, message);
    else return false;
    this.#client.changed();
    return true;
  }

  /** Follows the time and the connection. */
  update() {
    const { connection } = this.#client;
    for (const write of connection.state === 'online' ? this.#outbox.writes : []) {
      if (write.failure?.reason === 'expired' && !this.#rechecked.has(write)) this.#recheck(write);
    }
    const young = this.unanswered.find((write) => !write.isHeld && !this.isWaiting(write));
    clearTimeout(this.#impatience);
    if (young) this.#impatience = setTimeout(() => this.#client.changed(), young.written + PATIENCE - Date.now());
  }

  /** Settles a write that was shown as failed, if it has arrived. Otherwise the user still decides. @param {Write} write @returns {Promise<void>} */
  async #recheck(write) {
    const { connection } = this.#client;
    this.#rechecked.add(write);
    const receipt = await fetchReceipt(this.#client, write).catch(({ reason }) => void (reason === 'offline' && this.#rechecked.delete(write)));
    connection.syncOutbox();
    if (!receipt?.found || !this.#outbox.holds(write)) return;
    this.#outbox.confirm(write, receipt.found);
    this.#hearStored(write, receipt.found);
    connection.sendNext();
    this.#client.changed();
  }

  /** @param {ChatEvent} event any event of the connection */
  hear({ event, write, outcome, index, from, request_id }) {
    const { connection, user } = this.#client;
    if (write && outcome === 'stored') this.#hearStored(write, index);
    const isOwnRecord = (event === 'message' || event === 'happened') && from === user;
    if (isOwnRecord && this.#outbox.undoIfWithdrawn(request_id, index)) connection.sendNext();
    for (const failed of this.#outbox.writes) if (failed.failure) this.#report(failed, failed.failure);
  }

  /** @param {Write} write @param {number} index */
  #hearStored(write, index) {
    const { store, uploads } = this.#client;
    if (!hasWaited(write)) this.#confirmations.get(write)?.();
    for (const upload of uploads.inWrite(write)) uploads.forget(upload);
    if (!isPublished(write)) return;
    const conversation = this.conversationOf(write);
    // The event may arrive later. Until then, the write keeps its place on the screen.
    if (conversation.joined) this.#stored = [...this.#stored.filter((earlier) => this.#isAwaited(earlier)), { ...write, index }];
    else for (const feed of store.feedsOf(conversation)) if (feed.loaded === 'yes') feed.open();
  }

  /** A failed write stays in the outbox if it holds a text, or if the user may have moved on. @param {Write} write @param {import('./outbox.js').Failure} failure */
  #report(write, failure) {
    if (this.#reported.has(write)) return;
    this.#reported.add(write);
    const { service, target } = write.request;
    const isShownOnMessage = isMessage(write) || (service === 'edit' && target && failure.reason !== 'no_such_message');
    if (isShownOnMessage) return;
    const isKept = !!write.withdrawn || service === 'edit' || service === 'schedule' || hasWaited(write);
    if (!isKept) this.#outbox.remove(write);
    if (isKept && this.isListed) return;
    const isLate = hasWaited(write) && !write.withdrawn;
    this.#client.notice((t) => (isLate ? `${t.waiting.notDone} ` : '') + explain(t, write, failure));
  }

  /** The chat was restored from a backup, so an index may now be that of another message. */
  forgetIndexes() {
    this.#stored = [];
    this.#client.connection.syncOutbox();
    this.#outbox.forgetIndexes();
  }
}

/** @param {Write} write @returns {boolean} */
const hasWaited = (write) => !!write.hasWaited || Math.abs(Date.now() - write.written) > PROMPT;

/** Whether an event brings the effect of a write. Marks and scheduled messages are private, and have none. @param {Write} write @returns {boolean} */
const isPublished = ({ request }) => !['save', 'follow', 'mark_unread', 'mark_read', 'schedule', 'unschedule', 'repeat'].includes(request.service);

/**
 * Says why an action has failed.
 * @param {import('./texts.js').Texts} t @param {Write} write @param {import('./outbox.js').Failure} failure @returns {string}
 */
export function explain(t, write, failure) {
  const { reason = '' } = failure;
  if (write.request.service === 'unschedule' && reason === 'no_such_message') return t.scheduled.gone;
  if (write.request.service === 'repeat') {
    return `${write.request.rule ? t.repeats.notSet : t.repeats.notStopped} ${reason === 'no_such_message' ? t.repeats.gone : t.errorText(failure)}`;
  }
  if (write.request.service === 'react' && reason === 'text_changed') return t.waiting.changed.poll;
  if (isMessage(write) || write.request.service === 'schedule') return reason === 'no_such_message' ? t.composer.closed : t.files.why(failure) ?? t.errorText(failure);
  // The page offers no emoji that the chat refuses, except for the reactions of others whose emoji is gone.
  if (write.request.service === 'react' && reason === 'bad_request') return t.errorText({ reason: 'no_such_emoji' });
  return t.errorText(reason === 'no_such_message' && hasWaited(write) ? { reason: 'gone_meanwhile' } : failure);
}
