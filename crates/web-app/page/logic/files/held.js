/** @typedef {import('../outbox.js').Write} Write */

/** What sets the draft of a conversation or a thread apart from the others. @param {string} id of the conversation @param {number} [thread] @returns {string} */
export const draftOf = (id, thread) => `${id}${thread ? `\n${thread}` : ''}`;

/** For so long after the network is back, a message that has waited for it keeps its place in its conversation. In milliseconds. */
const HEAD_START = 30_000;

/** The messages that wait in the outbox for their files. Later messages pass them, so that a large file does not hold up a conversation. */
export class HeldMessages {
  /** The writes whose files are being looked up. @type {WeakSet<Write>} */
  #checking = new WeakSet();
  /** When the present connection began, until its head start is over. */
  #connectedAt = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** How many messages kept their place at the last update. */
  #leaders = 0;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    client.connection.outbox.mustWait = (write) => this.#mustWait(write);
    client.addEventListener('login', () => this.#giveHeadStart());
  }

  /** Whether a message cannot go yet because of its files. Offline, the chat cannot confirm that it has them. @param {Write} write @returns {boolean} */
  isWaiting(write) {
    const { connection, uploads } = this.#client;
    return !!write.isHeld && (connection.state !== 'online' || !uploads.inWrite(write).every(({ info }) => info));
  }

  /** Lets the messages go whose files are complete. */
  update() {
    const { connection, uploads } = this.#client;
    for (const write of connection.outbox.writes) {
      if (this.#checking.has(write)) continue;
      if (write.failure?.reason === 'no_such_file') this.#recover(write);
      else if (write.isHeld && uploads.inWrite(write).every(({ info }) => info)) this.#release(write);
    }
    const before = this.#leaders;
    this.#leaders = connection.outbox.writes.filter((write) => this.#keepsPlace(write)).length;
    if (this.#leaders < before) connection.sendNext();
  }

  #giveHeadStart() {
    this.#connectedAt = Date.now();
    clearTimeout(this.#timer);
    if (!this.#client.connection.outbox.writes.some(({ isHeld }) => isHeld)) return;
    this.#timer = setTimeout(() => {
      this.#connectedAt = 0;
      this.update();
    }, HEAD_START);
  }

  /** @param {Write} write @returns {boolean} */
  #keepsPlace(write) {
    const hasHeadStart = write.written < this.#connectedAt && Date.now() - this.#connectedAt <= HEAD_START;
    return !!write.isHeld && hasHeadStart && !this.#client.uploads.isStuck(write);
  }

  /** Whether a message lets an earlier one with files go first. @param {Write} write @returns {boolean} */
  #mustWait(write) {
    const { connection, store } = this.#client;
    if (write.sent || !['publish', 'message'].includes(write.request.service)) return false;
    const id = store.idOf(write.request);
    return connection.outbox.writes.some((other) => other.written < write.written && this.#keepsPlace(other) && store.idOf(other.request) === id);
  }

  /** Sends a message again whose upload has expired after it was let go. Each failure is looked at once. @param {Write} write @returns {Promise<void>} */
  async #recover(write) {
    const { connection, uploads } = this.#client;
    this.#checking.add(write);
    const files = uploads.inWrite(write);
    if (files.length !== write.uploads?.length || !files.every((upload) => uploads.hasBytes(upload))) return;
    const reasons = await Promise.all(files.map(({ id }) => connection.ask('file', { file: id }).then(() => '', ({ reason }) => reason)));
    connection.syncOutbox();
    if (!reasons.includes('no_such_file') || !connection.outbox.writes.includes(write)) return;
    // All tabs derive the same id, so the message takes effect once.
    const { request_id } = write.request;
    connection.outbox.retry(write, `${request_id.slice(0, -16)}${files[reasons.indexOf('no_such_file')].id}`);
    this.#client.changed();
  }

  /** Returns a message to the draft that it came from, with its files. @param {Write} write */
  takeBack(write) {
    const client = this.#client;
    const { drawer, store, connection, uploads } = client;
    const { request } = write;
    const key = `draft:${uploads.inWrite(write)[0]?.draft ?? draftOf(store.get(store.idOf(request) ?? '').id, request.reply_to)}`;
    drawer.set(key, [request.message, drawer.get(key)].filter(Boolean).join('\n') || undefined);
    if (request.expect?.id) client.identities.setOrigin(key.slice('draft:'.length), { id: request.expect.id, private: request.expect.private });
    connection.outbox.remove(write);
    client.dispatchEvent(new CustomEvent('draft', { detail: key }));
    client.changed();
  }

  /** A file may have waited in a draft for days, so the chat is asked whether it still has it. @param {Write} write @returns {Promise<void>} */
  async #release(write) {
    const { connection, uploads } = this.#client;
    this.#checking.add(write);
    await Promise.all(uploads.inWrite(write).map((upload) => connection.ask('file', { file: upload.id }).catch(({ reason }) => {
      // After any other failure, the answer to the message decides.
      if (reason === 'no_such_file' && uploads.get(upload.key)?.id === upload.id) uploads.lose(upload);
    })));
    this.#checking.delete(write);
    connection.syncOutbox();
    uploads.sync();
    if (!write.isHeld || !connection.outbox.writes.includes(write)) return;
    // The storage has lost a file's record. The message must not go without it.
    if (uploads.inWrite(write).length !== write.uploads?.length) return this.takeBack(write);
    const files = uploads.inWrite(write).flatMap(({ info }) => info ?? []);
    if (files.length === write.uploads.length) connection.outbox.release(write, files);
    connection.sendNext();
    this.#client.changed();
  }
}
