/** Records a voice message. */

/** @typedef {{type: string, extension: string, bitsPerSecond: number}} SoundFormat */
/** `isCut` says that it has reached a limit. @typedef {{blob: Blob, extension: string, seconds: number, isCut: boolean}} Sound */

/**
 * AAC comes first, because older iPhones cannot play WebM. Windows encodes it at no lower rate. The extensions are how the chat tells
 * these files from videos.
 * @type {SoundFormat[]}
 */
const FORMATS = [
  { type: 'audio/mp4;codecs=mp4a.40.2', extension: 'm4a', bitsPerSecond: 96_000 },
  // Only Firefox records Ogg. Its WebM has no length and no key frames, so Chromium fails to play it.
  { type: 'audio/ogg;codecs=opus', extension: 'ogg', bitsPerSecond: 48_000 },
  { type: 'audio/webm;codecs=opus', extension: 'weba', bitsPerSecond: 48_000 },
  { type: 'audio/mp4', extension: 'm4a', bitsPerSecond: 96_000 },
];
/** A forgotten recording ends after so many seconds. */
const LONGEST = 30 * 60;
/** How often the browser delivers what it has recorded, in milliseconds. */
const SLICE = 500;
/** A recording ends so many bytes below its limit, since the browser still holds its last seconds. */
export const RESERVE = 32 << 10;

/** @param {number} seconds @returns {string} such as 1:05 */
export const lengthText = (seconds) => `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`;

/** One use of the microphone. */
export class Recording {
  /** The size of the largest file that the chat would take. */
  mostBytes = Infinity;

  /** @type {MediaRecorder | undefined} */
  #recorder;
  /** @type {MediaStream | undefined} */
  #stream;
  /** @type {number | undefined} */
  #begunAt;
  /** @type {number | undefined} */
  #stoppedAt;
  #bytes = 0;
  #bytesPerSecond = 0;
  #isCut = false;

  /** Undefined while the browser asks for the microphone. @returns {number | undefined} */
  get seconds() {
    return this.#begunAt === undefined ? undefined : ((this.#stoppedAt ?? performance.now()) - this.#begunAt) / 1000;
  }

  /**
   * Records until `stop`, a limit, or the loss of the microphone, and then releases the microphone. Throws what the browser has refused.
   * @param {MediaDevices} devices @param {typeof MediaRecorder} Recorder
   * @returns {Promise<Sound | undefined>} nothing if it was stopped before there was any sound
   */
  async run(devices, Recorder) {
    const stream = await devices.getUserMedia({ audio: { channelCount: 1 } });
    this.#stream = stream;
    const timer = setInterval(() => this.#checkLimits(), SLICE);
    try {
      for (const format of FORMATS.filter(({ type }) => Recorder.isTypeSupported(type))) {
        if (this.#stoppedAt !== undefined) break;
        // A browser may fail at a format that it claims to support.
        const blob = await this.#record(stream, Recorder, format).catch(() => undefined);
        if (blob?.size) return { blob, extension: format.extension, seconds: Math.max(1, this.seconds ?? 0), isCut: this.#isCut };
      }
      if (this.#stoppedAt === undefined) throw new DOMException('no format of sound can be recorded', 'NotSupportedError');
      return undefined;
    } finally {
      clearInterval(timer);
      this.stop();
    }
  }

  /** Releases the microphone at once, since a phone may freeze the page before the recorder reports its end. */
  stop() {
    this.#stoppedAt ??= performance.now();
    if (this.#recorder?.state === 'recording') this.#recorder.stop();
    for (const track of this.#stream?.getTracks() ?? []) track.stop();
  }

  /** @param {MediaStream} stream @param {typeof MediaRecorder} Recorder @param {SoundFormat} format @returns {Promise<Blob>} */
  #record(stream, Recorder, { type, bitsPerSecond }) {
    return new Promise((resolve) => {
      /** @type {Blob[]} */
      const slices = [];
      const recorder = new Recorder(stream, { mimeType: type, audioBitsPerSecond: bitsPerSecond });
      recorder.ondataavailable = ({ data }) => {
        slices.push(data);
        this.#bytes += data.size;
      };
      // This event also follows an error, and the end of the stream.
      recorder.onstop = () => resolve(new Blob(slices, { type: type.split(';')[0] }));
      recorder.start(SLICE);
      this.#recorder = recorder;
      this.#bytesPerSecond = bitsPerSecond / 8;
      this.#begunAt = performance.now();
    });
  }

  #checkLimits() {
    const { seconds = 0 } = this;
    // A browser may deliver its slices late.
    const bytes = Math.max(this.#bytes, seconds * this.#bytesPerSecond);
    if (seconds < LONGEST && bytes + RESERVE < this.mostBytes) return;
    this.#isCut = true;
    this.stop();
  }
}
