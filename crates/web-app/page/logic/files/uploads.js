import { newId } from '../outbox.js';
import { fittingName } from './display.js';
import { KeptFiles } from './kept.js';
import { Tabs } from './tabs.js';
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
 * @property {string} [tab]  The tab that uploads it.
 * @property {boolean} [hasLock]  Whether that tab holds a Web Lock.
 * @property {number} alive  When that tab last said that it uploads.
 * @property {boolean} [isKept]  Whether the device keeps its bytes, so that any tab can upload it.
 * @property {string} [id]  The chat's id, or at first that of its thumbnail.
 * @property {FileInfo} [info]  Present once all bytes are stored.
 * @property {UploadFailure} [failure]
 * @property {number} [seconds]  Its length, if it is a voice message.
 * @property {import('./location.js').Location} [location]  It is `possible` only once the user has accepted that.
 */
/** A file as it will be sent. @typedef {{name: string, blob: Blob, location: import('./location.js').Location, thumbnail?: Blob, preview?: Blob}} Prepared */
/**
 * What only a browser can do.
 * @typedef {object} FileTools
 * @property {(file: File) => Promise<Prepared>} prepare
 * @property {import('./transfer.js').Put} put
 * @property {(prepared: Prepared) => Promise<Prepared>} [detach]  Copies the bytes that still lie in the chosen file.
 * @property {import('./kept.js').FileTable} [table]
 * @property {import('./tabs.js').Locks} [locks]
 */
/**
 * What the tab knows that uploads a file. It has the chosen `file` until that is `prepared`. `isRefused` says that the device cannot keep it.
 * @typedef {{transfer: Transfer, file?: File, prepared?: Prepared, isRefused?: boolean, stage: 'preparing' | 'withheld' | 'queued' | 'sending' | 'over'}} Job
 */

/** The most files in a message. */
export const MOST_FILES = 20;
/** Browsers open six connections to a host. Large files leave one of these to a screenshot. */
const [AT_ONCE, LARGE_AT_ONCE, LARGE] = [3, 2, 4 << 20];
/** How often a tab says that it still uploads, and when the others no longer believe it. Hidden tabs get one timer a minute. In milliseconds. */
const [HEARTBEAT, DEAD] = [10_000, 90_000];
/** The same for a kept file. Phones freeze hidden tabs, and taking over from a tab that lives costs only one part. */
const DEAD_IF_KEPT = 30_000;
/** What an upload forgets when it begins again. */
const UNSTARTED = { id: undefined, info: undefined, failure: undefined };
/** A voice message stays on the device until it is sent. That is stored as a failure, so that no tab of an earlier release uploads it. */
const WITHHELD = { reason: 'withheld' };

/** @param {Upload} upload @returns {boolean} */
export const isWithheld = ({ failure }) => failure?.reason === WITHHELD.reason;

/**
 * The files of drafts and of unsent messages. Dispatches `progress` when bytes have left.
 *
 * All tabs know every upload, also after a reload, and the one that it names uploads it. If that tab goes early, another one takes over
 * with the bytes that the device keeps. Without those, the upload stays as a failure, so that the user sees what is missing.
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
  /** The orphaned uploads whose bytes are being looked for, or were not found. @type {Map<string, 'loading' | 'missing'>} */
  #sought = new Map();
  /** The uploads whose previews were asked of the device. @type {Set<string>} */
  #previewed = new Set();
  #isOver = false;
  #kept;
  #tabs;
  #client;
  #tools;

  /** @param {import('../client.js').Client} client @param {FileTools} tools */
  constructor(client, tools) {
    super();
    this.#client = client;
    this.#tools = tools;
    this.#kept = new KeptFiles(tools);
    this.#tabs = new Tabs(tools?.locks, () => this.#beat());
    this.sync();
  }

  /** Adopts what other tabs have changed. */
  sync() {
    const { drawer } = this.#client;
    /** @type {Upload[]} */
    const stored = drawer.keys('upload:').flatMap((key) => (key === `upload:${drawer.get(key)?.key}` ? drawer.get(key) : []));
    const known = [...this.#all.keys()];
    this.#all = new Map(stored.sort((a, b) => a.added - b.added).map((upload) => [upload.key, upload]));
    // A tab of an earlier release leaves the bytes behind.
    for (const key of known) if (!this.#all.has(key)) this.#kept.erase(key);
    for (const key of this.#jobs.keys()) if (this.get(key)?.tab !== this.#tabs.own) this.#dropJob(key);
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

  /** The picture that stands for a file, or the sound of a voice message, if the device has it. @param {Upload} upload @returns {Blob | undefined} */
  previewOf(upload) {
    const prepared = this.jobOf(upload)?.prepared ?? this.#kept.peek(upload);
    if (!prepared && upload.isKept && !this.#previewed.has(upload.key)) {
      this.#previewed.add(upload.key);
      this.#kept.load(upload).then(() => this.dispatchEvent(new Event('progress')));
    }
    return upload.seconds ? prepared?.blob : prepared?.preview;
  }

  /** Whether an upload can begin again without the user choosing its file. @param {Upload} upload @returns {boolean} */
  hasBytes(upload) {
    if (['unreadable', 'evicted'].includes(this.failureOf(upload)?.reason ?? '')) return false;
    return !!this.jobOf(upload) || !!upload.isKept;
  }

  /** Why an upload does not go on by itself. @param {Upload} upload @returns {UploadFailure | undefined} */
  failureOf(upload) {
    if (isWithheld(upload)) return upload.isKept || this.jobOf(upload) ? undefined : { reason: 'evicted' };
    if (!this.#isOrphaned(upload)) return upload.failure;
    if (!upload.isKept) return { reason: 'interrupted' };
    return this.#sought.get(upload.key) === 'missing' ? { reason: 'evicted' } : undefined;
  }

  /** Whether a message waits for a file that needs the user. @param {Write} write @returns {boolean} */
  isStuck(write) {
    return !!write.isHeld && this.inWrite(write).some((upload) => this.failureOf(upload));
  }

  /** Whether closing this tab would lose a file. @returns {boolean} */
  get isBusy() {
    return [...this.#jobs].some(([key, { stage }]) => stage !== 'over' && !this.get(key)?.isKept);
  }

  /** Attaches files to a draft, and begins to upload them. @param {string} draft @param {File[]} files @returns {number} how many did not fit */
  add(draft, files) {
    const taken = files.slice(0, Math.max(0, MOST_FILES - this.inDraft(draft).length));
    for (const file of taken) this.replace(this.#create(draft), file);
    return files.length - taken.length;
  }

  /** Attaches a voice message to a draft, without uploading it. @param {string} draft @param {string} name @param {Blob} blob @param {number} seconds */
  addRecording(draft, name, blob, seconds) {
    if (this.#isOver) return;
    const { key } = this.#create(draft);
    const job = this.#claim(key, { name, size: blob.size, seconds, failure: WITHHELD });
    job.stage = 'withheld';
    job.prepared = { name, blob, location: 'none' };
    this.#keep(key, job.prepared);
  }

  /** Begins to upload the voice messages among the files of a message that the user has sent. @param {Upload[]} uploads */
  release(uploads) {
    for (const upload of uploads.filter(isWithheld)) this.retry(upload);
  }

  /** @param {string} draft @returns {Upload} */
  #create(draft) {
    const added = Math.max(Date.now(), ([...this.#all.values()].at(-1)?.added ?? 0) + 1);
    const upload = { key: newId(), draft, name: '', size: 0, added, alive: Date.now() };
    this.#all.set(upload.key, upload);
    this.#client.drawer.set(`upload:${upload.key}`, upload);
    return upload;
  }

  /** Begins an upload again with these bytes. @param {Upload} upload @param {File} file @returns {Promise<void>} */
  async replace({ key }, file) {
    this.#cancel(key);
    this.#kept.erase(key);
    const job = this.#claim(key, { ...UNSTARTED, name: fittingName(file.name), size: file.size, location: undefined, isKept: false });
    job.file = file;
    await this.#attempt(key, job, async () => {
      // The check waits for a connection, and the preview must not.
      await Promise.all([job.transfer.check(file.size), this.#prepare(key, job, file)]);
      job.stage = 'queued';
      return {};
    });
  }

  /** Tries a failed upload again, if its bytes are at hand. After a warning of a location, this accepts it. @param {Upload} upload */
  retry(upload) {
    const { key, failure } = upload;
    const { file, prepared, isRefused } = this.jobOf(upload) ?? {};
    if (file) return void this.replace(upload, file);
    if (!prepared && !upload.isKept) return;
    this.#cancel(key);
    const job = this.#claim(key, { ...UNSTARTED, location: failure?.reason === 'location' ? 'possible' : upload.location });
    job.prepared = prepared;
    job.isRefused = isRefused;
    this.#resume(upload, job);
  }

  /** The chat no longer has an upload: it has expired, or is not in the backup that was restored. @param {Upload} upload */
  lose(upload) {
    if (this.hasBytes(upload)) this.retry(upload);
    else this.#change(upload.key, { id: undefined, info: undefined, failure: { reason: 'no_such_file' } });
  }

  /** Cancels an upload, and deletes what has arrived. @param {Upload} upload */
  remove(upload) {
    this.#cancel(upload.key);
    this.forget(upload);
  }

  /** Forgets an upload and erases its bytes on the device. Its file stays in the chat. @param {Upload} upload */
  forget({ key }) {
    this.#kept.erase(key);
    this.#jobs.delete(key);
    this.#all.delete(key);
    this.#client.drawer.set(`upload:${key}`, undefined);
    this.#advance();
    this.#client.changed();
  }

  /** Lets the other tabs, and the next visit, know at once that this tab's uploads do not go on. */
  abandon() {
    this.#report({ alive: 0 });
  }

  /** Ends all transfers. */
  end() {
    this.abandon();
    this.#isOver = true;
    for (const { transfer } of this.#jobs.values()) transfer.stop();
    this.#jobs.clear();
    this.#kept.end();
    this.#tabs.end();
    clearTimeout(this.#timer);
  }

  /** @param {(id: string) => void} [started] gets each id that the chat gives @returns {Transfer} */
  newTransfer(started) {
    const progressed = () => void this.dispatchEvent(new Event('progress'));
    const { connection } = this.#client;
    connection.check();
    const ask = (/** @type {string} */ service, /** @type {object | undefined} */ keys) => connection.ask(service, keys);
    return new Transfer({ ask, check: () => connection.check(), put: this.#tools.put, progressed, started, events: this.#client });
  }

  /** Makes this tab the one that uploads a file. If two tabs do so at once, the later one stays. @param {string} key @param {Partial<Upload>} changes @returns {Job} */
  #claim(key, changes) {
    /** @type {Job} */
    const job = { transfer: this.newTransfer((id) => this.#owns(key, job) && this.#store(key, { id })), stage: 'preparing' };
    this.#jobs.set(key, job);
    this.#tabs.hold();
    this.#change(key, { ...changes, tab: this.#tabs.own, hasLock: this.#tabs.hasLock, alive: Date.now() });
    return job;
  }

  /** Reads the storage, since the event of another tab's change may be on its way. @param {string} key @param {Job} job @returns {boolean} */
  #owns(key, job) {
    return this.#jobs.get(key) === job && this.#client.drawer.get(`upload:${key}`)?.tab === this.#tabs.own;
  }

  /** @param {string} key @param {Job} job @param {File} file @returns {Promise<void>} */
  async #prepare(key, job, file) {
    const preparing = this.#preparing.then(() => (this.#owns(key, job) ? this.#tools.prepare(file) : undefined));
    this.#preparing = preparing.catch(() => {});
    const prepared = await preparing.catch(() => Promise.reject({ reason: 'unreadable' }));
    if (!prepared || !this.#owns(key, job)) return;
    job.prepared = prepared;
    job.file = undefined;
    const needsConsent = prepared.location === 'possible';
    this.#change(key, { size: prepared.blob.size, location: needsConsent ? undefined : prepared.location });
    this.#keep(key, prepared);
    if (needsConsent) throw { reason: 'location' };
  }

  /** The upload does not wait for this, so a slow or broken database delays nothing. @param {string} key @param {Prepared} prepared @returns {Promise<void>} */
  async #keep(key, prepared) {
    const copy = await this.#kept.keep(key, prepared, [...this.#all.values()]);
    const job = this.#jobs.get(key);
    if (job?.prepared !== prepared || !this.#owns(key, job)) return;
    job.prepared = copy ?? prepared;
    job.isRefused = !copy;
    job.transfer.copy = copy?.blob;
    this.#change(key, { isKept: !!copy });
  }

  /** Goes on with a file that was prepared before. @param {Upload} upload @param {Job} job @returns {Promise<void>} */
  #resume(upload, job) {
    const { key, size } = upload;
    return this.#attempt(key, job, async () => {
      job.prepared ??= await this.#kept.load(upload);
      if (!job.prepared) throw { reason: 'evicted' };
      if (job.prepared.location === 'possible' && this.get(key)?.location !== 'possible') throw { reason: 'location' };
      // An upload that has begun counts against the quotas already.
      if (!job.transfer.id) await job.transfer.check(size);
      job.stage = 'queued';
      return {};
    });
  }

  /** Whether an upload should go on, but no tab works on it. @param {Upload} upload @returns {boolean} */
  #isOrphaned(upload) {
    const { info, failure, tab, hasLock, alive, isKept } = upload;
    if (info || failure || this.jobOf(upload)) return false;
    if (tab === this.#tabs.own || (tab && hasLock && this.#tabs.isClosed(tab))) return true;
    return Date.now() - alive > (isKept ? DEAD_IF_KEPT : DEAD);
  }

  /** Continues an orphaned upload. Its tab may have stored the bytes just before it went, without saying so. @param {Upload} orphan @returns {Promise<void>} */
  async #takeOver(orphan) {
    const { key } = orphan;
    this.#sought.set(key, 'loading');
    const prepared = await this.#kept.load(orphan);
    this.sync();
    const upload = this.get(key);
    this.#sought.delete(key);
    if (this.#isOver || !upload || !this.#isOrphaned(upload)) return;
    if (!prepared) {
      this.#sought.set(key, 'missing');
      this.#client.changed();
      return;
    }
    const job = this.#claim(key, { isKept: true });
    job.prepared = prepared;
    job.transfer.id = upload.id;
    await this.#resume(upload, job);
  }

  /** @param {string} key */
  #cancel(key) {
    const transfer = this.#jobs.get(key)?.transfer ?? Object.assign(this.newTransfer(), { id: this.get(key)?.id });
    transfer.cancel();
  }

  /** Another tab has sent, removed or taken over the file. A complete one may be in a message by now. @param {string} key */
  #dropJob(key) {
    const job = this.#jobs.get(key);
    if (job?.stage === 'over' || job?.transfer.id === this.get(key)?.id) job?.transfer.stop();
    else job?.transfer.cancel();
    this.#jobs.delete(key);
  }

  /** Runs a step of a job, and stores what comes of it. @param {string} key @param {Job} job @param {() => Promise<Partial<Upload>>} step @returns {Promise<void>} */
  async #attempt(key, job, step) {
    /** @type {Partial<Upload>} */
    const changes = await step().catch((error) => {
      const { reason = 'other', description = error.message, limit, free } = error;
      return { failure: { reason, description, limit, free }, id: undefined };
    });
    if (!this.#owns(key, job)) return;
    const { failure, info } = changes;
    if (failure || info) job.stage = 'over';
    if (failure) {
      job.transfer.cancel();
      const name = this.get(key)?.name ?? '';
      this.#client.notice((t) => t.files.failed(name, t.files.why(failure) ?? t.errorText(failure)));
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

  /** Changes all uploads that this tab is working on. @param {Partial<Upload>} changes */
  #report(changes) {
    for (const [key, job] of this.#jobs) {
      if (job.stage !== 'over' && this.#owns(key, job)) this.#store(key, changes);
    }
  }

  #beat() {
    if (this.#isOver) return;
    this.#report({ alive: Date.now(), hasLock: this.#tabs.hasLock });
    this.sync();
    this.#client.changed();
  }

  /** Takes over orphans, starts the transfers that there is room for, and keeps the heartbeat going while any tab uploads. */
  #advance() {
    if (this.#isOver) return;
    for (const upload of this.#all.values()) {
      if (!this.#isOrphaned(upload)) this.#sought.delete(upload.key);
      else if (!this.#sought.has(upload.key)) this.#takeOver(upload);
    }
    const isLarge = (/** @type {Job} */ { prepared }) => (prepared?.blob.size ?? 0) > LARGE;
    for (const [key, job] of this.#jobs) {
      const running = [...this.#jobs.values()].filter(({ stage }) => stage === 'sending');
      const hasRoom = running.length < AT_ONCE && (!isLarge(job) || running.filter(isLarge).length < LARGE_AT_ONCE);
      if (job.stage !== 'queued' || !job.prepared || !hasRoom) continue;
      const { name, blob, thumbnail } = job.prepared;
      job.stage = 'sending';
      this.#attempt(key, job, () => job.transfer.send(fittingName(name), blob, thumbnail).then((info) => ({ info, id: info.id, name: info.name })));
    }
    if (this.#timer || [...this.#all.values()].every((upload) => upload.info || isWithheld(upload) || this.failureOf(upload))) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#beat();
    }, HEARTBEAT);
  }
}
