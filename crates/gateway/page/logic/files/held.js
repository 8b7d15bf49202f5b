/** @typedef {import('../outbox.js').Write} Write */

/** What sets the draft of a conversation or a thread apart from the others. @param {string} id of the conversation @param {number} [thread] @returns {string} */
export const draftOf = (id, thread) => `${id}${thread ? `\n${thread}` : ''}`;

/** The messages that wait in the outbox for their files. Later messages pass them. */
export class HeldMessages {
  /** The writes whose files are being looked up. @type {WeakSet<Write>} */
  #checking = new WeakSet();
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Lets the messages go whose files are complete. */
  update() {
    const { connection, uploads } = this.#client;
    for (const write of connection.outbox.writes) {
      if (write.isHeld && !this.#checking.has(write) && uploads.inWrite(write).every(({ info }) => info)) this.#release(write);
    }
  }

  /** Returns a message to the draft that it came from, with its files. @param {Write} write */
  takeBack(write) {
    const client = this.#client;
    const { drawer, store, connection, uploads } = client;
    const { request } = write;
    const key = `draft:${uploads.inWrite(write)[0]?.draft ?? draftOf(store.get(store.idOf(request) ?? '').id, request.reply_to)}`;
    drawer.set(key, [request.message, drawer.get(key)].filter(Boolean).join('\n') || undefined);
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
