import { pause } from '../waits.js';
import { Capture } from './capture.js';

/** @typedef {{name: 'https' | 'server' | 'media' | 'udp' | 'microphone', failure?: {reason: string}}} Check */

/** A connection may begin on TCP, and move to UDP within this many milliseconds. */
const SETTLING = 3000;

/** An administrator's call without anybody else. It takes the same way as a real one. */
export class TestCall {
  /** The finished checks. @type {Check[]} */
  checks = [];
  isRunning = true;
  #client;
  #room;
  #capture;
  #isSecure;

  /** @param {import('../client.js').Client} client @param {import('./participation.js').CallTools} tools */
  constructor(client, { devices, openRoom }) {
    this.#client = client;
    this.#isSecure = !!devices;
    this.#room = openRoom('test', () => {});
    this.#capture = new Capture(devices, client.drawer, () => {});
  }

  /** @returns {Promise<void>} */
  async run() {
    this.#report('https', this.#isSecure ? undefined : { reason: 'insecure' });
    await this.#checkConnection();
    this.#room.close();
    if (this.#isSecure) {
      await this.#capture.turnOn('microphone');
      this.#report('microphone', this.#capture.problem);
    }
    this.stop();
  }

  stop() {
    this.isRunning = false;
    this.#capture.close();
    this.#room.close();
    this.#client.changed();
  }

  /** @returns {Promise<void>} */
  async #checkConnection() {
    const { connection } = this.#client;
    try {
      const { available } = await connection.askOnce('calls', {});
      if (!available) return this.#report('server', { reason: 'no_calls' });
      await this.#room.connect();
      const { reachable } = await connection.askOnce('calls', {});
      this.#report('server', reachable ? undefined : { reason: 'unsupervised' });
      this.#report('media');
    } catch (/** @type {any} */ failure) {
      if (failure.reason !== 'media') return this.#report('server', failure);
      this.#report('server');
      return this.#report('media', failure);
    }
    if (await this.#room.usesTcp()) await pause(SETTLING);
    if (await this.#room.usesTcp()) this.#report('udp', { reason: 'tcp' });
  }

  /** @param {Check['name']} name @param {Check['failure']} [failure] */
  #report(name, failure) {
    this.checks.push({ name, failure });
    this.#client.changed();
  }
}
