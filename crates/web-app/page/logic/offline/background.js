/** @typedef {import('../outbox.js').Write} Write */
/**
 * What the service worker may send. It cannot read the outbox, so it gets this copy.
 * @typedef {object} Batch
 * @property {{request: Write['request'], after: number}[]} writes  In order. `after` is an index from before any attempt.
 * @property {{keys: Record<string, any>, link: string}[]} reads  The waiting markers, each with the link of its last message.
 */
/** What the worker notes before it sends a write, and when the chat refuses it. @typedef {{sent: number, failure?: import('../outbox.js').Failure}} Attempt */
/**
 * @typedef {object} Sender
 * @property {(batch: Batch | undefined) => Promise<boolean>} offer  Replaces the batch. Says whether the browser will send it.
 * @property {Pick<import('../../database.js').Table, 'getAll' | 'delete'>} attempts  By request id.
 */

/** The kinds of values in the browser's database. */
export const BATCHES = 'batch';
export const ATTEMPTS = 'attempt';
/** The channel on which the worker says that it has noted an attempt. */
export const ATTEMPT_NEWS = 'papo-attempts';

/**
 * Lets the service worker send what waits while no page is visible.
 *
 * The worker is like a further tab: it sends the oldest write under its request id. But it settles nothing. A write stays in the outbox
 * until a page has its receipt.
 */
export class BackgroundSending {
  /** Whether something waits that only an open page can send. */
  needsPage = false;

  /** The last offer, as JSON. @type {string | undefined} */
  #offered;
  #isAccepted = true;
  #client;
  #sender;

  /** @param {import('../client.js').Client} client @param {Sender} [sender] */
  constructor(client, sender) {
    this.#client = client;
    this.#sender = sender;
  }

  /** Follows the outbox. @param {boolean} isHidden whether the page may be closed or frozen next @returns {Promise<void>} */
  async update(isHidden) {
    const { actions } = this.#client;
    const isWaiting = isHidden || actions.unanswered.some((write) => actions.isWaiting(write));
    const writes = isWaiting ? this.#handOver() : [];
    const reads = this.#reads();
    const batch = writes.length || reads.length ? { writes, reads } : undefined;
    const offered = JSON.stringify(batch ? [batch, isHidden] : null);
    if (offered !== this.#offered) {
      this.#offered = offered;
      const isAccepted = !!(await this.#sender?.offer(batch));
      if (batch) this.#isAccepted = isAccepted;
      if (offered !== this.#offered) return;
    }
    const needsPage = isWaiting && actions.unanswered.length > (this.#isAccepted ? writes.length : 0);
    if (needsPage === this.needsPage) return;
    this.needsPage = needsPage;
    this.#client.changed();
  }

  /** Learns which writes have left, and so can no longer simply be changed or removed. @returns {Promise<void>} */
  async adoptAttempts() {
    const { connection } = this.#client;
    /** @type {Map<string, Attempt>} */
    const attempts = await this.#sender?.attempts.getAll() ?? new Map();
    connection.syncOutbox();
    for (const [id, { sent, failure }] of attempts) {
      const write = connection.outbox.find(id);
      if (write && !write.sent) connection.outbox.note(write, { sent, after: write.handedOver ?? 0 });
      if (write && failure && !write.withdrawn) connection.outbox.fail(write, failure);
      this.#sender?.attempts.delete(id);
    }
    if (attempts.size) this.#client.changed();
  }

  /** @returns {Batch['writes']} the writes up to the first that needs a page */
  #handOver() {
    const { actions, connection, store } = this.#client;
    if (!this.#sender || !actions.unanswered.length) return [];
    connection.syncOutbox();
    const { unanswered } = actions;
    const end = unanswered.findIndex((write, n) => !isPlain(write) || unanswered.slice(0, n).some((earlier) => dependsOn(write, earlier)));
    const writes = end < 0 ? unanswered : unanswered.slice(0, end);
    const known = Math.max(connection.index, ...[...store.conversations.values()].map(({ counted }) => counted));
    for (const write of writes) {
      if (write.handedOver === undefined) connection.outbox.note(write, { handedOver: known });
    }
    return writes.map(({ request, handedOver = 0, after = handedOver }) => ({ request, after: Math.min(after, handedOver) }));
  }

  /** @returns {Batch['reads']} */
  #reads() {
    const { markers, copy } = this.#client;
    return markers.waitingReads.flatMap((keys) => {
      const link = copy.find(keys.upto)?.link;
      return link ? { keys, link } : [];
    });
  }
}

/** Whether a write can be sent as it is, and the chat checks that it lands where its author meant it to. @param {Write} write @returns {boolean} */
function isPlain({ request: { expect, target, reply_to }, isHeld, withdrawn, correction, isSuperseded, isBeforeRestore, isUnlessSaved }) {
  const needsInquiry = withdrawn || correction !== undefined || isSuperseded || isBeforeRestore || isUnlessSaved;
  // The worker would not notice a restore, after which an index may be that of another message.
  const proof = target || reply_to ? expect?.link : expect?.id;
  return !!proof && !isHeld && !needsInquiry;
}

/** Whether a write expects a revision that an earlier one will replace. @param {Write} write @param {Write} earlier @returns {boolean} */
const dependsOn = ({ request }, earlier) =>
  request.expect.revision !== undefined && earlier.request.service === 'edit' && earlier.request.target === request.target;
