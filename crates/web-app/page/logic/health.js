/**
 * The answer to the service `cluster`, whose kinds of problems `papo status --help` explains.
 * @typedef {{kind: string, text?: string, servidor?: string, other?: string, place?: string, flaw?: string, reason?: string,
 *   silent_ms?: number, behind_ms?: number, gateway?: string, count?: number, files?: string[], ahead_ms?: number, step_ms?: number,
 *   until?: string, entries?: number[], occasions?: number}} Problem  A note has the same keys.
 * @typedef {{name: string, answered: boolean, rank: number, role: string, applied: number, behind: number, catch_up_to?: number,
 *   catch_up_seconds?: number, clock_offset_ns: number, clock_bound_ns: number, disk_bytes: number, disk_free_bytes: number,
 *   uptime_ms: number, release: string}} Servidor  One that has not answered has only the first three keys.
 * @typedef {{epoch: number, coordinator: string, timestamp: string, failover: boolean}} Election
 * @typedef {{place: string, of_original: boolean, flaw?: string, index: number, behind_ms: number, verified: string}} Place
 * @typedef {{servidores: Servidor[], coordinator: string, commit: number, cluster_version: number, supported_version: number,
 *   elections: Election[], archives?: Place[], needs_operator: Problem[], notes?: Problem[]}} Report
 */
/**
 * What this page has seen of one servidor.
 * @typedef {object} Sighting
 * @property {number} heardAt
 * @property {number} applied
 * @property {number} uptime
 * @property {number} [leftAt]  The entry that it had when it fell behind, until it has caught up.
 * @property {number} [silentSince]  When the present run of missing answers began.
 * @property {boolean} [wasAway]  Whether it has restarted or been silent for long. An election alone also delays answers and entries.
 * @property {{entries: number, at: number}} [caughtUp]  How many entries it has lately made up for.
 */

/** The milliseconds between two requests while somebody looks at the picture, or a problem is new. */
const SHORT_PAUSE = 700;
/** The same at other times. */
const LONG_PAUSE = 5000;
/** After this time without an answer, the last report no longer counts. */
const SILENCE = 5000;
/** A failover or a restart causes problems for a shorter time than this, and needs nobody. */
const LASTING = 5000;
/** A servidor that gives no answer for this long counts as away. */
const ABSENCE = 3000;
/** For how long a servidor counts as having just caught up. */
const RECENT = 30_000;

/** What administrators know of the cluster. The servidores decide what a problem is. */
export class Health {
  /** The problems, once they have lasted. It is empty when all is well. @type {Problem[]} */
  problems = [];
  /** The last answer. It describes the present only in the state `live`. @type {Report | undefined} */
  report;
  /**
   * `silent`: no servidor answers. `offline`: the page cannot ask.
   * @type {'asking' | 'live' | 'silent' | 'offline'}
   */
  state = 'asking';
  /** By the names of the servidores. @type {Map<string, Sighting>} */
  sightings = new Map();

  #client;
  #isWatched = false;
  #isAsking = false;
  #wasAdmin = false;
  /** @type {number | undefined} */
  #troubleSince;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** The problems of this moment, also those that may pass by themselves. @returns {Problem[]} */
  get presentProblems() {
    if (this.state === 'silent') return [{ kind: 'no_answer' }];
    return (this.state === 'live' && this.report?.needs_operator) || [];
  }

  /** What is worth knowing, but needs nobody. @returns {Problem[]} */
  get notes() {
    return (this.state === 'live' && this.report?.notes) || [];
  }

  /** Whether a servidor runs, but lacks entries that it needs before it serves. @param {Servidor} servidor @returns {boolean} */
  isCatchingUp({ name, behind, catch_up_to }) {
    const isNotReady = this.presentProblems.some(({ kind, servidor }) => kind === 'not_ready' && servidor === name);
    return catch_up_to !== undefined || (isNotReady && behind > 0);
  }

  /** Says whether somebody looks at the picture. @param {boolean} isWatched */
  watch(isWatched) {
    this.#isWatched = isWatched;
    if (isWatched) this.refresh();
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event }) {
    const hasNewRole = this.#client.admin !== this.#wasAdmin;
    this.#wasAdmin = this.#client.admin;
    if (event === 'offline') this.#enter('offline');
    else if (event === 'restored') this.sightings.clear();
    else if (event === 'lost' || hasNewRole) this.refresh();
  }

  /** Asks now, and then regularly. @returns {Promise<void>} */
  async refresh() {
    if (this.#isAsking) return;
    clearTimeout(this.#timer);
    const { admin, features } = this.#client;
    // A page that is still making its first connection is not offline.
    if (!admin || !features.isKnown) return this.#enter('asking');
    this.#isAsking = true;
    await this.#ask();
    this.#isAsking = false;
    // The next login asks again.
    if (this.state === 'offline') return;
    const isTroubleNew = this.presentProblems.length > this.problems.length;
    this.#timer = setTimeout(() => this.refresh(), this.#isWatched || isTroubleNew ? SHORT_PAUSE : LONG_PAUSE);
  }

  async #ask() {
    const silence = setTimeout(() => this.#enter('silent'), SILENCE);
    try {
      const answer = await this.#client.connection.askOnce('cluster', {});
      this.#take(/** @type {any} */ (answer));
    } catch (error) {
      const { reason } = /** @type {import('./request-error.js').RequestError} */ (error);
      if (reason === 'offline') this.#enter('offline');
      else if (reason === 'unavailable') this.#enter('silent');
      else this.#enter('asking');
    }
    clearTimeout(silence);
  }

  /** @param {Report} report */
  #take(report) {
    const { features } = this.#client;
    const isUpgrading = report.supported_version > report.cluster_version;
    if (isUpgrading !== features.isUpgrading) features.refresh();
    this.report = report;
    this.#enter('live');
    for (const servidor of report.servidores) this.#follow(servidor);
  }

  /** Notes how far a servidor falls behind, so that its return can be shown. @param {Servidor} servidor */
  #follow(servidor) {
    const before = this.sightings.get(servidor.name);
    if (!servidor.answered) {
      if (!before) return;
      before.leftAt ??= before.applied;
      before.silentSince ??= Date.now();
      before.wasAway ||= Date.now() - before.silentSince >= ABSENCE;
      return;
    }
    /** @type {Sighting} */
    const seen = { ...before, heardAt: Date.now(), applied: servidor.applied, uptime: servidor.uptime_ms, silentSince: undefined };
    if (before && seen.uptime < before.uptime) {
      seen.leftAt ??= before.applied;
      seen.wasAway = true;
    }
    if (this.isCatchingUp(servidor)) {
      seen.leftAt = Math.min(seen.leftAt ?? seen.applied, seen.applied);
    } else if (seen.leftAt !== undefined && servidor.role !== 'starting') {
      if (seen.wasAway) seen.caughtUp = { entries: Math.max(0, seen.applied - seen.leftAt), at: seen.heardAt };
      seen.leftAt = undefined;
      seen.wasAway = false;
    }
    if (seen.caughtUp && seen.heardAt - seen.caughtUp.at > RECENT) seen.caughtUp = undefined;
    this.sightings.set(servidor.name, seen);
  }

  /** @param {Health['state']} state */
  #enter(state) {
    const isNews = state !== this.state;
    this.state = state;
    const present = this.presentProblems;
    if (!present.length) this.#troubleSince = undefined;
    else if (state === 'silent') this.#troubleSince = Date.now() - LASTING;
    else this.#troubleSince ??= Date.now();
    const hasLasted = this.#troubleSince !== undefined && Date.now() - this.#troubleSince >= LASTING;
    this.problems = hasLasted ? present : [];
    if (isNews) this.#client.changed();
  }
}
