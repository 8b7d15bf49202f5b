import { expecting } from './expectations/expectation.js';
import { isSameAction, matterOf, undoOf } from './undoing.js';

/** @typedef {import('./drawer.js').Drawer} Drawer */
/** @typedef {{reason?: string, description?: string}} Failure */
/**
 * What the page notes about an action when the user takes it.
 * @typedef {object} Details
 * @property {string[]} [uploads]  The keys of a message's files.
 * @property {string} [link]  Leads to the message that it is about, or to which it replies. Unlike an index, it outlasts a restore.
 * @property {number} [fingerprint]  Of the text that an edit replaces, if its request names no revision.
 * @property {string} [follows]  The chat's time of the last message that the page had in the conversation.
 * @property {number} [thread]  The thread that it follows, or in which it marks something as read or unread.
 * @property {import('./undoing.js').Action} [undo]  Brings back the state before it, where that does not follow from the request.
 * @property {import('./scheduled/recurrence.js').Recurrence | null} [repeat]  The rule that a `schedule` or a `save` gets once it is stored. Null ends one.
 * @property {boolean} [hasWaited]  Whether there was no connection.
 * @property {boolean} [isUnlessSaved]  Whether it is needless if the message is saved already.
 * @property {{read: number, unread: number, mentions: number}} [before]  The counts before a mark.
 * @property {import('./unread.js').Item[]} [marked]  The messages that a mark makes unread.
 */
/**
 * @typedef {object} WriteState
 * @property {{service: string, request_id: string, [key: string]: any}} request
 * @property {number} written
 * @property {number} [sent]  The time of the first attempt, after which it may have taken effect.
 * @property {number} [after]  An index that the chat had reached before that attempt.
 * @property {number} [handedOver]  An index that the chat had reached before the service worker got a copy, which it may have sent.
 * @property {boolean} [isBeforeRestore]  Whether the chat was restored after that attempt.
 * @property {Failure} [failure]
 * @property {number} [index]  Where it is stored.
 * @property {string} [correction]  The text that the user gave a message after it had left.
 * @property {boolean} [isSuperseded]  Whether that message has not arrived, so that it is being shut out in favour of its correction.
 * @property {string} [firstText]  The text with which a failed message had left.
 * @property {boolean} [isHeld]  Whether it waits for its uploads. Then it gets `files`.
 * @property {import('./files/display.js').FileInfo[]} [files]
 * @property {Write} [withdrawn]  What it was before the user withdrew it. Its request is then `withdraw`, under the same id. So a page of an
 *   earlier release cannot send the original either.
 */
/** A write that the chat has not confirmed yet. @typedef {WriteState & Details} Write */

/** Returns a new request id. Does not use `randomUUID`, which browsers provide only over TLS. */
export const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The chat remembers request ids for 24 hours. After that, a repeated request could take effect twice. */
export const REMEMBERED = 23 * 3600_000;
/** After this time, a tab sends what another tab has not. In milliseconds. */
const TAKEOVER = 2000;

/**
 * The unconfirmed writes, in order. Each is stored until the chat has answered it, so that it survives a reload.
 *
 * All tabs of a browser share it, so a closed tab leaves nothing behind. They need no lock: each sends only the oldest write, and the
 * request id makes it harmless if two do.
 */
export class Outbox {
  #drawer;
  /** @type {Write[]} */
  writes = [];
  /** Whether a write must let an earlier message with files go first. @type {(write: Write) => boolean} */
  mustWait = () => false;
  /** The writes that this tab has withdrawn before they left. Another tab may have sent one in that very moment. @type {Map<string, Write>} */
  #dropped = new Map();
  /** The writes that this tab has made. @type {WeakSet<Write>} */
  #own = new WeakSet();
  /** When this tab first saw each write of another tab. @type {WeakMap<Write, number>} */
  #seen = new WeakMap();

  /** Where the user's last edit of each message is stored. @type {Map<number, number>} */
  #edited = new Map();

  /** @param {Drawer} drawer */
  constructor(drawer) {
    this.#drawer = drawer;
    this.sync();
    // What a page finds when it loads may be its own.
    this.#seen = new WeakMap();
  }

  /** Adopts what other tabs have added, changed and removed. @param {Write} [sending] stays, since its answer is on the way */
  sync(sending) {
    /** @type {Write[]} */
    const stored = this.#drawer.keys('outbox:').flatMap((key) => {
      const write = this.#drawer.get(key);
      // Under another key it could never be removed.
      return key === `outbox:${write?.request.request_id}` ? write : [];
    });
    const writes = stored.map((write) => {
      const known = this.find(write.request.request_id);
      if (!known) this.#seen.set(write, Date.now());
      return known ? overwrite(known, write) : write;
    });
    if (sending && this.writes.includes(sending) && !writes.includes(sending)) writes.push(sending);
    this.writes = writes.sort((a, b) => a.written - b.written || a.request.request_id.localeCompare(b.request.request_id));
    for (const write of this.writes) if (this.#dropped.delete(write.request.request_id)) this.withdraw(write);
  }

  /** How long this tab leaves a write to the tab that made it, in milliseconds. It never delays its own. @param {Write} write @returns {number} */
  delayOf(write) {
    const hasOwn = this.writes.some((other) => !other.failure && !other.isHeld && !this.#seen.has(other));
    return hasOwn ? 0 : Math.max(0, (this.#seen.get(write) ?? 0) + TAKEOVER - Date.now());
  }

  /** @param {string} service @param {object} keys @param {Details & {written?: number}} [details] @returns {Write} */
  add(service, keys, { uploads = [], ...details } = {}) {
    const last = this.writes.at(-1)?.written ?? 0;
    /** @type {Write} */
    const write = { request: { service, request_id: newId(), ...keys }, written: Math.max(Date.now(), last + 1), ...details };
    // A page of an earlier release would send the write at once. The keys are no ids, so the chat refuses it, and no file is left out.
    if (uploads.length) Object.assign(write, { uploads, isHeld: true, request: { ...write.request, files: uploads } });
    this.#own.add(write);
    this.#passOwnEdit(write);
    const others = this.writes.filter(({ request }) => request.request_id !== write.request.request_id);
    this.writes = [...others, write].sort((a, b) => a.written - b.written);
    this.#store(write);
    return write;
  }

  /** Replaces what a write expects. @param {Write} write @param {import('./expectations/expectation.js').Expectation} expectation */
  expect(write, expectation) {
    delete write.request.expect;
    Object.assign(write.request, expecting(expectation));
    if (this.holds(write)) this.#store(write);
  }

  /** The user knows their own edit, so it must not make their later actions fail. @param {Write} write @param {number} index where it is stored */
  #noteEdit({ request: { service, target } }, index) {
    if (service !== 'edit') return;
    this.#edited.set(target, index);
    for (const write of this.writes) if (!write.sent && this.#passOwnEdit(write)) this.#store(write);
  }

  /** @param {Write} write @returns {boolean} whether it has changed */
  #passOwnEdit({ request }) {
    const revision = this.#edited.get(request.target) ?? 0;
    const isBehind = request.expect?.revision < revision;
    if (isBehind) request.expect = { ...request.expect, revision };
    return isBehind;
  }

  /** The next write to send. Only one is sent at a time, which keeps their order. @returns {Write | undefined} */
  next() {
    return this.writes.find((write) => !write.failure && !write.isHeld && !this.mustWait(write));
  }

  /** Whether the chat may have forgotten the id of a write, as far as the device's clock tells. @param {Write} write @returns {boolean} */
  isForgotten({ sent }) {
    return !!sent && Math.abs(Date.now() - sent) > REMEMBERED;
  }

  /** Whether this tab has made a write, and so would have heard of a restore since. @param {Write} write @returns {boolean} */
  isOwn(write) {
    return this.#own.has(write);
  }

  /** Whether no tab has settled or removed a write. @param {Write} write @returns {boolean} */
  holds({ request }) {
    return !!this.#drawer.get(`outbox:${request.request_id}`);
  }

  /** Lets a message go whose files are complete. @param {Write} write @param {import('./files/display.js').FileInfo[]} files */
  release(write, files) {
    Object.assign(write, { isHeld: false, files, request: { ...write.request, files: files.map(({ id }) => id) } });
    this.#store(write);
  }

  /** @param {Write} write @param {number} index the latest that the page knows */
  markSent(write, index) {
    if (!write.sent) write.after = index;
    write.sent ??= Date.now();
    this.#store(write);
  }

  /** @param {string} id @returns {Write | undefined} */
  find(id) {
    return this.writes.find((write) => write.request.request_id === id);
  }

  /** Changes the text of a message. One that has left may be stored already, and is edited afterwards. @param {Write} write @param {string} text */
  correct(write, text) {
    if (write.sent && !write.failure) write.correction = text;
    else Object.assign(write, { correction: undefined, request: { ...write.request, message: text } });
    this.#replace(write);
  }

  /** The chat has stored a write. @param {Write} write @param {number} index */
  confirm(write, index) {
    const { request: { request_id, channel, dst, expect } } = write;
    this.#noteEdit(write, index);
    const message = write.firstText ?? write.request.message;
    const correction = write.correction ?? write.request.message;
    // Two tabs may get the answer. They derive the same id, so the edit takes effect once.
    const edit = { request_id: `${request_id}-edit`, channel, dst, target: index, message: correction };
    const seen = expecting({ id: expect?.id, private: expect?.private, revision: index });
    if (correction !== message) this.add('edit', { ...edit, ...seen }, { undo: { service: 'edit', target: index, message } });
    if (write.repeat !== undefined) {
      const target = write.request.service === 'schedule' ? index : write.request.target;
      this.add('repeat', { request_id: `${request_id}-repeat`, channel, dst, target, rule: write.repeat }, { written: write.written, hasWaited: write.hasWaited });
    }
    this.remove(write);
  }

  /** @param {Write} write @param {Failure} failure */
  fail(write, failure) {
    // Another tab has dealt with it.
    if (!this.holds(write)) return this.remove(write);
    // It may still turn out to have arrived.
    if (failure.reason === 'expired') write.firstText ??= write.request.message;
    if (write.correction !== undefined) write.request.message = write.correction;
    write.failure = failure;
    // It may hold the text of a message that is gone.
    if (!write.request.target || failure.reason === 'no_such_message') delete write.undo;
    this.#store(write);
  }

  /** Stores what an inquiry has found out so far. @param {Write} write @param {Pick<Write, 'after' | 'sent' | 'handedOver' | 'isSuperseded'>} findings */
  note(write, findings) {
    if (this.holds(write)) this.#store(Object.assign(write, findings));
  }

  /** Sends the correction of a message that can no longer arrive. All tabs derive the same id. @param {Write} write */
  supersede(write) {
    write.request.message = write.correction ?? write.request.message;
    this.retry(write, `${write.request.request_id}+`);
  }

  /**
   * Retries a failed write. It gets a new id, since the chat would answer the old one as before.
   * @param {Write} write @param {string} [request_id] with it, the write keeps its place in the order
   */
  retry(write, request_id) {
    const { request: { service, ...keys }, uploads, link, fingerprint, follows, thread, undo, repeat, before, marked, written } = write;
    this.remove(write);
    const details = { uploads, link, fingerprint, follows, thread, undo, repeat, before, marked, ...(request_id && { written }) };
    this.add(service, { ...keys, request_id: request_id ?? newId() }, details);
  }

  /** Removes a write that has not left. Any other waits until the chat has said whether it arrived. @param {Write} chosen */
  withdraw(chosen) {
    const { request_id, channel, dst } = chosen.request;
    const write = this.find(request_id) ?? chosen;
    if (write.withdrawn) return;
    const { request, written, sent, after, undo, thread, link, isBeforeRestore } = write;
    const withdrawn = { request: { ...request, message: undefined, files: undefined }, written, undo, thread };
    this.#passOn(write);
    // A write that is gone may have been sent and confirmed by another tab.
    const isKnown = this.writes.includes(write);
    if (isKnown && (!sent || write.failure)) {
      this.#dropped.set(request_id, withdrawn);
      return this.remove(write);
    }
    const withdrawal = { request: { service: 'withdraw', request_id, channel, dst }, written, link, isBeforeRestore, withdrawn };
    overwrite(write, { ...withdrawal, sent: sent ?? Date.now(), after: after ?? 0 });
    if (!isKnown) this.writes = [...this.writes, write].sort((a, b) => a.written - b.written);
    this.#replace(write);
  }

  /** The next write on the same matter was made on top of a withdrawn one, whose effect it must not bring back. @param {Write} write */
  #passOn(write) {
    const { channel, dst, target } = write.request;
    const isNext = (/** @type {Write} */ other) => other.written > write.written && !other.failure && matterOf(other) === matterOf(write)
      && other.request.channel === channel && other.request.dst === dst;
    const next = target ? this.writes.find(isNext) : undefined;
    if (!next) return;
    if (!next.sent && isSameAction(undoOf(write), next.request)) this.remove(next);
    else if (next.request.service === write.request.service) this.#store(Object.assign(next, { undo: write.undo }));
  }

  /** A write has taken effect at an index. @param {string} id @param {number} index @returns {boolean} whether the user had withdrawn it */
  undoIfWithdrawn(id, index) {
    const withdrawal = this.find(id);
    const original = withdrawal?.withdrawn ?? this.#dropped.get(id);
    if (!original) return false;
    this.#dropped.delete(id);
    const { request: { channel, dst, expect }, written, thread } = original;
    this.#noteEdit(original, index);
    const undo = undoOf(original, index);
    if (!undo) {
      const told = withdrawal ?? this.add('withdraw', { request_id: id, channel, dst });
      this.fail(Object.assign(told, { withdrawn: original }), { reason: 'too_late' });
      return true;
    }
    const { service, ...keys } = undo;
    const revision = ['edit', 'delete'].includes(service) ? index : undefined;
    const seen = expecting({ id: expect?.id, revision });
    this.add(service, { ...keys, ...seen, request_id: `${id}-undo`, channel, dst }, { written, thread, link: withdrawal?.link, hasWaited: true });
    if (withdrawal) this.remove(withdrawal);
    return true;
  }

  /** The chat was restored from a backup, so an index may now be that of another message. */
  forgetIndexes() {
    this.#edited.clear();
    for (const [id, { request }] of this.#dropped) if (request.target) this.#dropped.delete(id);
    for (const write of this.writes) this.forgetIndexesOf(write);
  }

  /** @param {Write} write */
  forgetIndexesOf(write) {
    const { request, withdrawn } = write;
    const { target, reply_to } = request;
    for (const key of ['target', 'reply_to', 'also_to_channel']) delete request[key];
    for (const key of ['link', 'revision']) delete request.expect?.[key];
    if (write.sent) Object.assign(write, { after: 0, isBeforeRestore: true });
    if (write.handedOver !== undefined) Object.assign(write, { handedOver: 0, isBeforeRestore: true });
    this.#replace(write);
    if (request.expect?.as_of) this.fail(write, { reason: 'history_changed' });
    // The user decides whether a reply is sent without its thread.
    if (reply_to) this.fail(write, { reason: 'restored' });
    if (target) this.fail(write, { reason: 'target_restored' });
    if (!withdrawn?.request.target) return;
    withdrawn.request = { service: withdrawn.request.service, request_id: request.request_id, emoji: withdrawn.request.emoji };
    withdrawn.undo = undefined;
    this.fail(write, { reason: 'unchecked' });
  }

  /** @param {Write} write */
  remove(write) {
    this.writes = this.writes.filter((other) => other !== write);
    this.#drawer.set(`outbox:${write.request.request_id}`, undefined);
  }

  /** Stores a write whose earlier state must not be sent. Full storage would keep that for the next visit. @param {Write} write */
  #replace(write) {
    this.#store(write);
    if (this.#drawer.isComplete) return;
    this.#drawer.set(`outbox:${write.request.request_id}`, undefined);
    this.#store(write);
  }

  /** @param {Write} write */
  #store(write) {
    this.#drawer.set(`outbox:${write.request.request_id}`, write);
  }
}

/** Others hold on to a write, so it stays the same object. @param {Write} write @param {Write} state @returns {Write} */
function overwrite(write, state) {
  for (const key of Object.keys(write)) if (!(key in state)) Reflect.deleteProperty(write, key);
  return Object.assign(write, state);
}
