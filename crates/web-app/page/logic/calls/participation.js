import { pause } from '../waits.js';
import { Capture } from './capture.js';

/** @typedef {import('../store.js').Conversation} Conversation */
/** A sound or a picture that an element can play. @typedef {{id: string, attach: (player: HTMLMediaElement) => void, detach: (player: HTMLMediaElement) => void}} Playable */
/**
 * One tab in a call.
 * @typedef {{id: string, user: string, isOwn: boolean, isSpeaking: boolean, isMuted: boolean, microphone?: Playable, camera?: Playable, screen?: Playable}} Participant
 */
/**
 * One connection to the call server.
 * @typedef {object} MediaRoom
 * @property {() => Promise<void>} connect  Its error has a `reason`, such as `no_access`, `server` or `media`.
 * @property {Promise<void>} lost  Resolves when media can no longer flow.
 * @property {boolean} isResuming  Whether only the signalling is away.
 * @property {boolean} isSoundBlocked  Whether the browser waits for a press before it plays.
 * @property {Participant[]} participants
 * @property {(tracks: Capture['tracks']) => void} send
 * @property {() => void} startSound
 * @property {() => Promise<boolean>} usesTcp
 * @property {() => void} close
 */
/** @typedef {{devices?: MediaDevices, openRoom: (call: number | 'test', changed: () => void) => MediaRoom}} CallTools */

/** The shortest time between two attempts, in milliseconds. */
const RETRY = 1000;
/** How long joining is tried, in milliseconds. It outlasts an election. */
const JOIN_PATIENCE = 10_000;
/** The same after losing the call. A microphone must not return when its owner has long forgotten it. */
const REJOIN_PATIENCE = 300_000;
/** How often the page checks whether its device has slept, in milliseconds. */
const SLEEP_CHECK = 10_000;
/** Trying again does not help against these. */
const FINAL = ['no_access', 'unsupported'];

/** This tab's part in one call, from the press until it hangs up. It connects again whenever the media is lost. */
export class Participation {
  /** @type {'joining' | 'connected' | 'reconnecting' | 'failed' | 'over'} */
  state = 'joining';
  /** @type {number | undefined} */
  call;
  /** @type {MediaRoom | undefined} */
  room;
  /** Why the latest attempt has failed. @type {{reason: string} | undefined} */
  failure;
  /** Whether the microphone was on when the call failed. */
  hadMicrophone = true;
  #hasLeft = false;
  #awakeAt = Date.now();
  #client;
  #ending = new AbortController();
  #tools;

  /** @param {import('../client.js').Client} client @param {Conversation} conversation @param {CallTools} tools */
  constructor(client, conversation, tools) {
    this.#client = client;
    this.#tools = tools;
    this.conversation = conversation;
    /** @type {Capture} */
    this.capture = new Capture(tools.devices, client.drawer, () => {
      this.room?.send(this.capture.tracks);
      client.changed();
    });
  }

  /** @returns {boolean} */
  get isActive() {
    return this.state !== 'failed' && this.state !== 'over';
  }

  /**
   * Takes the place of the tab's present call. Only the user's press may run this.
   * @param {string} message of a new call @param {boolean} [withMicrophone] @returns {Promise<void>}
   */
  async begin(message, withMicrophone = true) {
    const { calls } = this.#client;
    // Another attempt at a call must not end it.
    if (calls.own?.conversation === this.conversation) calls.own.end();
    else calls.own?.hangUp();
    calls.own = this;
    // Listening does not wait for the permission.
    if (withMicrophone) this.capture.turnOn('microphone');
    this.#watchSleep();
    try {
      this.call = await calls.enter(this.conversation, message, this.#ending.signal);
      if (this.isActive) await this.#stayConnected(this.call);
      else if (!calls.isIn(this.conversation)) calls.leave(this.call);
    } catch (/** @type {any} */ failure) {
      this.#fail(failure);
    }
  }

  hangUp() {
    this.#sayGoodbye();
    this.end();
  }

  /** The page is being closed, or only reloaded. */
  unload() {
    if (!this.#isAwaited) this.#sayGoodbye();
    this.end();
  }

  /** Whether a goodbye would end the call for somebody who has answered or made it, and who would rather wait. @returns {boolean} */
  get #isAwaited() {
    const running = this.#client.calls.in(this.conversation);
    return !this.conversation.isChannel && !!running && running.ringing.every((user) => user === this.#client.user);
  }

  /** The page has lost the chat. A call that has not started must not wait for it with the microphone on. */
  failUnlessStarted() {
    if (this.call === undefined) this.#fail({ reason: 'offline' });
  }

  /** Stops without telling the chat. */
  end() {
    const { calls } = this.#client;
    if (calls.own === this) calls.own = undefined;
    this.#stop('over');
  }

  /** @param {{reason: string}} failure */
  #fail(failure) {
    if (!this.isActive) return;
    if (!this.#isAwaited) this.#sayGoodbye();
    this.failure = failure;
    this.hadMicrophone = this.capture.isOn('microphone') || this.capture.isPending('microphone');
    this.#stop('failed');
    this.#client.calls.refresh();
  }

  /** @returns {Promise<void>} */
  async #watchSleep() {
    while (this.isActive) {
      await pause(SLEEP_CHECK);
      this.#failAfterSleep();
    }
  }

  /** A laptop notices the lost call only when it is opened again, and must not rejoin with its microphone on then. */
  #failAfterSleep() {
    if (Date.now() - this.#awakeAt > REJOIN_PATIENCE) this.#fail(this.failure ?? { reason: 'slept' });
    this.#awakeAt = Date.now();
  }

  #sayGoodbye() {
    if (this.#hasLeft || this.state === 'over' || !this.call) return;
    this.#hasLeft = true;
    this.#client.calls.leave(this.call);
  }

  /** @param {'failed' | 'over'} state */
  #stop(state) {
    this.state = state;
    this.#ending.abort();
    this.capture.close();
    this.#closeRoom();
  }

  #closeRoom() {
    this.room?.close();
    this.room = undefined;
    this.#client.changed();
  }

  /** @param {number} call @returns {Promise<void>} */
  async #stayConnected(call) {
    let deadline = Date.now() + JOIN_PATIENCE;
    while (this.isActive) {
      if (Date.now() > deadline) throw this.failure ?? { reason: 'server' };
      try {
        await this.#attend(call);
        deadline = Date.now() + REJOIN_PATIENCE;
      } catch (/** @type {any} */ failure) {
        if (FINAL.includes(failure.reason)) throw failure;
        this.failure = failure;
      }
      this.#closeRoom();
      await pause(RETRY * (1 + Math.random()));
    }
  }

  /** Connects, and returns when that connection is lost. @param {number} call @returns {Promise<void>} */
  async #attend(call) {
    const room = this.#tools.openRoom(call, () => this.#client.changed());
    this.room = room;
    await room.connect();
    this.#failAfterSleep();
    if (!this.isActive) return;
    this.state = 'connected';
    this.failure = undefined;
    room.send(this.capture.tracks);
    this.#client.changed();
    await room.lost;
    if (this.isActive) this.state = 'reconnecting';
  }
}
