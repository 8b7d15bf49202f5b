/** @typedef {'microphone' | 'camera' | 'screen'} Source */
/** @typedef {'insecure' | 'blocked' | 'missing' | 'busy' | 'unplugged'} CaptureProblem */

/** By the names of the browser's errors. @type {Record<string, CaptureProblem>} */
const PROBLEMS = { NotAllowedError: 'blocked', SecurityError: 'blocked', NotFoundError: 'missing', OverconstrainedError: 'missing' };

/** The user's microphone, camera and screen. Only `turnOn` and `choose` ask the browser for them, so a reconnection cannot start one. */
export class Capture {
  /** A muted microphone stays open, but is disabled, so that the first word after it is not lost. @type {Map<Source, MediaStreamTrack>} */
  tracks = new Map();
  /** @type {{source: Source, reason: CaptureProblem} | undefined} */
  problem;
  /** The requests that wait for the browser and are still wanted. @type {Map<Source, symbol>} */
  #requests = new Map();
  #isClosed = false;
  #devices;
  #drawer;
  #changed;

  /** @param {MediaDevices | undefined} devices are missing without HTTPS @param {import('../drawer.js').Drawer} drawer @param {() => void} changed */
  constructor(devices, drawer, changed) {
    this.#devices = devices;
    this.#drawer = drawer;
    this.#changed = changed;
  }

  /** @param {Source} source @returns {boolean} */
  isOn(source) {
    return !!this.tracks.get(source)?.enabled;
  }

  /** @param {Source} source @returns {boolean} */
  isPending(source) {
    return this.#requests.has(source);
  }

  /** @param {Source} source */
  toggle(source) {
    if (this.isOn(source) || this.isPending(source)) this.turnOff(source);
    else this.turnOn(source);
  }

  /** @param {Source} source @returns {Promise<void>} */
  async turnOn(source) {
    if (this.#isClosed) return;
    this.problem = undefined;
    const muted = this.tracks.get(source);
    if (muted) muted.enabled = true;
    else if (this.#devices) await this.#acquire(source, this.#devices);
    else this.problem = { source, reason: 'insecure' };
    this.#changed();
  }

  /** @param {Source} source */
  turnOff(source) {
    const track = this.tracks.get(source);
    if (track && source === 'microphone') track.enabled = false;
    else this.#release(source);
    this.#changed();
  }

  /** The id of the device that the user has chosen, or nothing for the system's. @param {Source | 'speaker'} use @returns {string} */
  chosen(use) {
    return this.#drawer.get(`call-device:${use}`) ?? '';
  }

  /** What is off stays off. @param {Source | 'speaker'} use @param {string} id */
  choose(use, id) {
    this.#drawer.set(`call-device:${use}`, id || undefined);
    if (use !== 'speaker') {
      const isWanted = this.isOn(use) || this.isPending(use);
      // Phones open only one camera at a time.
      this.#release(use);
      if (isWanted) this.turnOn(use);
    }
    this.#changed();
  }

  /** Turns everything off for good, also what the browser is still asking the user about. */
  close() {
    this.#isClosed = true;
    this.#requests.clear();
    for (const source of this.tracks.keys()) this.#release(source);
  }

  /** @param {Source} source */
  #release(source) {
    this.#requests.delete(source);
    this.tracks.get(source)?.stop();
    this.tracks.delete(source);
  }

  /** @param {Source} source @param {MediaDevices} devices @returns {Promise<void>} */
  async #acquire(source, devices) {
    const request = Symbol(source);
    const isWanted = () => this.#requests.get(source) === request;
    this.#requests.set(source, request);
    this.#changed();
    try {
      const id = this.chosen(source);
      const stream = await open(devices, source, id).catch((error) => {
        if (id && isWanted() && PROBLEMS[error.name] === 'missing') return open(devices, source, '');
        throw error;
      });
      const [track] = stream.getTracks();
      if (isWanted()) this.#adopt(source, track);
      else track.stop();
    } catch (/** @type {any} */ error) {
      const reason = PROBLEMS[error.name] ?? 'busy';
      // Closing the list of screens gives the same error as a ban, except that Chromium names the system's.
      const isCancelled = source === 'screen' && reason === 'blocked' && !/system/.test(error.message);
      if (isWanted() && !isCancelled) this.problem = { source, reason };
    }
    if (isWanted()) this.#requests.delete(source);
  }

  /** @param {Source} source @param {MediaStreamTrack} track */
  #adopt(source, track) {
    this.tracks.set(source, track);
    track.onended = () => {
      this.#release(source);
      if (source !== 'screen') this.problem = { source, reason: 'unplugged' };
      this.#changed();
    };
  }
}

/** @param {MediaDevices} devices @param {Source} source @param {string} id @returns {Promise<MediaStream>} */
function open(devices, source, id) {
  const deviceId = id ? { exact: id } : undefined;
  switch (source) {
    case 'microphone':
      return devices.getUserMedia({ audio: { deviceId, echoCancellation: true, noiseSuppression: true, autoGainControl: true } });
    case 'camera':
      return devices.getUserMedia({ video: { deviceId, width: 1280, height: 720 } });
    case 'screen':
      return devices.getDisplayMedia({ video: { frameRate: 15 } });
  }
}
