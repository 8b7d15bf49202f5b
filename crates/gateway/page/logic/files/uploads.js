import { newId } from '../outbox.js';
import { fittingName } from './display.js';
import { Transfer } from './transfer.js';

/** @typedef {import('./display.js').FileInfo} FileInfo */
/** @typedef {import('./transfer.js').UploadFailure} UploadFailure */
/** @typedef {import('../outbox.js').Write} Write */
/**
 * A file that the user has attached and the chat has in no message yet, as the browser stores it.
 * @typedef {object} Upload
 * @property {string} key
 * @property {string} draft  The draft that it belongs to, while no write in the outbox has it.
 * @property {string} name
 * @property {number} size
 * @property {number} added
 * @property {number} alive  When the tab that has its bytes last said so.
 * @property {string} [id]  The chat's id.
 * @property {FileInfo} [info]  Present once all bytes are stored.
 * @property {UploadFailure} [failure]
 * @property {import('./location.js').Location} [location]
 */
/** A file as it will be sent. @typedef {{name: string, blob: Blob, location: import('./location.js').Location, thumbnail?: Blob, preview?: Blob}} Prepared */
/** What only a browser can do. @typedef {{prepare: (file: File) => Promise<Prepared>, put: import('./transfer.js').Put}} FileTools */
/** What the tab knows that has a file's bytes. @typedef {{file: File, transfer: Transfer, prepared?: Prepared, stage: 'preparing' | 'queued' | 'sending' | 'over'}} Job */

/** The most files in a message. */
export const MOST_FILES = 20;
/** Browsers open six connections to a host. Large files leave one of these to a screenshot. */
const [AT_ONCE, LARGE_AT_ONCE, LARGE] = [3, 2, 4 << 20];
/** How often a tab says that it still uploads, and when the others no longer believe it. Hidden tabs get one timer a minute. In milliseconds. */
const [HEARTBEAT, DEAD] = [10_000, 90_000];

/**
 * The files of drafts and of unsent messages. Dispatches `progress` when bytes have left.
 *
 * All tabs know every upload, also after a reload, but only the tab in which it was chosen has its bytes. If that tab goes early, the
 * upload stays as a failure, so that the user sees what is missing.
 */
export class Uploads extends EventTarget {
  /** @type {Map<string, Upload>} */
  #all = new Map();
  /** @type {Map<string, Job>} */
  #jobs = new Map();
  /** Pictures are prepared one at a time, since each may take hundreds of megabytes. @type {Promise<unknown>} */
  #preparing = Promise.resolve();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #client;
  #tools;

  /** @param {import('../client.js').Client} client @param {FileTools} tools */
  constructor(client, tools) {
    super();
    this.#client = client;
    this.#tools = tools;
    this.sync();
  }

  /** Adopts what other tabs have changed. */
  sync() {
    const { drawer } = this.#client;
    /** @type {Upload[]} */
    const stored = drawer.keys('upload:').flatMap((key) => (key === `upload:${drawer.get(key)?.key}` ? drawer.get(key) : []));
    this.#all = new Map(stored.sort((a, b) => a.added - b.added).map((upload) => [upload.key, upload]));
    for (const key of this.#jobs.keys()) if (!this.#all.has(key)) this.#dropJob(key);
    this.#advance();
  }

  /** @param {string} key @returns {Upload | undefined} */
  get(key) {
    return this.#all.get(key);
  }

  /** The files of a draft, or of all drafts. @param {string} [draft] @returns {Upload[]} */
  inDraft(draft) {
    const { writes } = this.#client.connection.outbox;
    return [...this.#all.values()].filter((upload) => upload.draft === (draft ?? upload.draft) && !writes.some(({ uploads }) => uploads?.includes(upload.key)));
  }

  /** @param {Write} write @returns {Upload[]} */
  inWrite({ uploads = [] }) {
    return uploads.flatMap((key) => this.get(key) ?? []);
  }

  /** What this tab knows beyond the others, if it has the bytes. @param {Upload} upload @returns {Readonly<Job> | undefined} */
  jobOf({ key }) {
    return this.#jobs.get(key);
  }

  /** Why an upload does not go on by itself. @param {Upload} upload @returns {UploadFailure | undefined} */
  failureOf(upload) {
    const isOrphaned = !upload.info && !this.jobOf(upload) && Date.now() - upload.alive > DEAD;
    return upload.failure ?? (isOrphaned ? { reason: 'interrupted' } : undefined);
  }

  /** Whether a message waits for a file that needs the user. @param {Write} write @returns {boolean} */
  isStuck(write) {
    return !!write.isHeld && this.inWrite(write).some((upload) => this.failureOf(upload));
  }

  /** Whether closing this tab would interrupt an upload. @returns {boolean} */
  get isBusy() {
    return [...this.#jobs.values()].some(({ stage }) => stage !== 'over');
  }

  /** Attaches files to a draft, and begins to upload them. @param {string} draft @param {File[]} files @returns {number} how many did not fit */
  add(draft, files) {
    const taken = files.slice(0, Math.max(0, MOST_FILES - this.inDraft(draft).length));
    for (const file of taken) {
      const added = Math.max(Date.now(), ([...this.#all.values()].at(-1)?.added ?? 0) + 1);
      const upload = { key: newId(), draft, name: '', size: 0, added, alive: 0 };
      this.#all.set(upload.key, upload);
      this.#client.drawer.set(`upload:${upload.key}`, upload);
      this.replace(upload, file);
    }
    return files.length - taken.length;
  }

  /** Begins an upload again with these bytes. @param {Upload} upload @param {File} file @param {boolean} [acceptsLocation] @returns {Promise<void>} */
  async replace({ key }, file, acceptsLocation = false) {
    this.#cancel(key);
    /** @type {Job} */
    const job = { file, transfer: this.newTransfer(), stage: 'preparing' };
    this.#jobs.set(key, job);
    this.#change(key, { name: fittingName(file.name), size: file.size, alive: Date.now(), id: undefined, info: undefined, failure: undefined, location: undefined });
    await this.#attempt(key, job, async () => {
      await job.transfer.check(file.size);
      const preparing = this.#preparing.then(() => (this.#jobs.get(key) === job ? this.#tools.prepare(file) : undefined));
      this.#preparing = preparing.catch(() => {});
      job.prepared = await preparing.catch(() => Promise.reject({ reason: 'unreadable' }));
      if (job.prepared?.location === 'possible' && !acceptsLocation) throw { reason: 'location' };
      job.stage = 'queued';
      return { size: job.prepared?.blob.size, location: job.prepared?.location };
    });
  }

  /** Tries a failed upload again, if this tab has its bytes. After a warning of a location, this accepts it. @param {Upload} upload */
  retry(upload) {
    const job = this.jobOf(upload);
    if (job) this.replace(upload, job.file, upload.failure?.reason === 'location' || upload.location === 'possible');
  }

  /** The chat no longer has an upload: it has expired, or is not in the backup that was restored. @param {Upload} upload */
  lose(upload) {
    if (this.jobOf(upload)) this.retry(upload);
    else this.#change(upload.key, { id: undefined, info: undefined, failure: { reason: 'no_such_file' } });
  }

  /** Cancels an upload, and deletes what has arrived. @param {Upload} upload */
  remove(upload) {
    this.#cancel(upload.key);
    this.forget(upload);
  }

  /** Forgets an upload, whose file stays in the chat. @param {Upload} upload */
  forget({ key }) {
    this.#jobs.delete(key);
    this.#all.delete(key);
    this.#client.drawer.set(`upload:${key}`, undefined);
    this.#advance();
    this.#client.changed();
  }

  /** Lets the other tabs, and the next visit, know at once that this tab's uploads do not go on. */
  abandon() {
    for (const [key, { stage, transfer }] of this.#jobs) if (stage !== 'over') this.#store(key, { alive: 0, id: transfer.id });
  }

  /** Ends all transfers. */
  end() {
    this.abandon();
    for (const { transfer } of this.#jobs.values()) transfer.stop();
    this.#jobs.clear();
    clearTimeout(this.#timer);
  }

  /** @returns {Transfer} */
  newTransfer() {
    const progressed = () => void this.dispatchEvent(new Event('progress'));
    return new Transfer({ ask: (service, keys) => this.#client.connection.ask(service, keys), put: this.#tools.put, progressed });
  }

  /** @param {string} key */
  #cancel(key) {
    const transfer = this.#jobs.get(key)?.transfer ?? Object.assign(this.newTransfer(), { id: this.get(key)?.id });
    transfer.cancel();
  }

  /** Another tab has sent or removed the file. A complete one may be in a message by now. @param {string} key */
  #dropJob(key) {
    const job = this.#jobs.get(key);
    if (job?.stage !== 'over') job?.transfer.cancel();
    this.#jobs.delete(key);
  }

  /** Runs a step of a job, and stores what comes of it. @param {string} key @param {Job} job @param {() => Promise<Partial<Upload>>} step @returns {Promise<void>} */
  async #attempt(key, job, step) {
    /** @type {Partial<Upload>} */
    const changes = await step().catch((error) => {
      const { reason = 'other', description = error.message, limit, free } = error;
      return { failure: { reason, description, limit, free }, id: undefined };
    });
    if (this.#jobs.get(key) !== job) return;
    const { failure, info } = changes;
    if (failure || info) job.stage = 'over';
    if (failure) {
      job.transfer.cancel();
      this.#client.notice((t) => t.files.failed(job.file.name, t.files.why(failure) ?? t.errorText(failure)));
    }
    this.#change(key, changes);
  }

  /** @param {string} key @param {Partial<Upload>} changes */
  #change(key, changes) {
    this.#store(key, changes);
    this.#advance();
    this.#client.changed();
  }

  /** @param {string} key @param {Partial<Upload>} changes */
  #store(key, changes) {
    const { drawer } = this.#client;
    // Another tab may have removed it, or logged out.
    const stored = drawer.get(`upload:${key}`);
    if (!stored) return;
    this.#all.set(key, { ...stored, ...changes });
    drawer.set(`upload:${key}`, this.get(key));
  }

  /** Starts the transfers that there is room for, and keeps the heartbeat going while any tab uploads. */
  #advance() {
    const isLarge = (/** @type {Job} */ { file }) => file.size > LARGE;
    for (const [key, job] of this.#jobs) {
      const running = [...this.#jobs.values()].filter(({ stage }) => stage === 'sending');
      const hasRoom = running.length < AT_ONCE && (!isLarge(job) || running.filter(isLarge).length < LARGE_AT_ONCE);
      if (job.stage !== 'queued' || !job.prepared || !hasRoom) continue;
      const { name, blob, thumbnail } = job.prepared;
      job.stage = 'sending';
      this.#attempt(key, job, () => job.transfer.send(fittingName(name), blob, thumbnail).then((info) => ({ info, id: info.id, name: info.name })));
    }
    if (this.#timer || [...this.#all.values()].every((upload) => upload.info || this.failureOf(upload))) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      for (const [key, { stage, transfer }] of this.#jobs) if (stage !== 'over') this.#store(key, { alive: Date.now(), id: transfer.id });
      this.#advance();
      this.#client.changed();
    }, HEARTBEAT);
  }
}
