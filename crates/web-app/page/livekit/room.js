import { RequestError } from '../logic/request-error.js';
import { loadLibrary } from './library.js';
import { Publisher, SOURCES } from './publisher.js';

/** @typedef {import('../logic/calls/participation.js').Participant} Participant */
/** @typedef {import('../logic/calls/capture.js').Source} Source */

/** Tells this tab from the others of its session. */
const [TAB] = crypto.getRandomValues(new Uint32Array(1));
/** How long the gateway may take to say why it has refused, in milliseconds. */
const PATIENCE = 5000;
/** The library's events that change what the page shows. */
const CHANGES = [
  'ConnectionStateChanged', 'ParticipantConnected', 'ParticipantDisconnected', 'ActiveSpeakersChanged', 'TrackPublished', 'TrackUnpublished',
  'TrackSubscribed', 'TrackUnsubscribed', 'TrackMuted', 'TrackUnmuted', 'LocalTrackPublished', 'LocalTrackUnpublished', 'AudioPlaybackStatusChanged',
];
const OPTIONS = {
  adaptiveStream: true,
  dynacast: true,
  // The library would hang up at `beforeunload`, even if the user then stays.
  disconnectOnPageLeave: false,
  // By default it gives up after a minute without a gateway, and closes media that still flows.
  reconnectPolicy: { nextRetryDelayInMs: (/** @type {{retryCount: number}} */ { retryCount }) => Math.min(retryCount, 4) * 500 + Math.random() * 500 },
};

/** One connection to LiveKit through the gateway. It is the `MediaRoom` of `logic/calls/participation.js`. */
export class LiveKitRoom {
  #lose = () => {};
  /** @type {Promise<void>} */
  lost = new Promise((resolve) => (this.#lose = resolve));
  #isClosed = false;
  /** @type {any} */
  #room;
  /** @type {Publisher | undefined} */
  #publisher;
  #address;
  #changed;

  /** @param {number | 'test'} call @param {() => void} changed */
  constructor(call, changed) {
    this.#address = new URL(`call/${call}/${TAB}`, location.href).href;
    this.#changed = changed;
  }

  /** @returns {Promise<void>} */
  async connect() {
    const library = await loadLibrary();
    if (this.#isClosed) return;
    if (!library.isBrowserSupported()) throw new RequestError({ reason: 'unsupported' });
    const { Room, RoomEvent, ConnectionErrorReason } = library;
    library.setLogLevel('warn');
    const room = new Room(OPTIONS);
    this.#room = room;
    this.#publisher = new Publisher(library, room, (error) => {
      console.warn('a track of the call could not be sent', error);
      this.#lose();
    });
    for (const name of CHANGES) room.on(RoomEvent[name], this.#changed);
    // At `Reconnecting` the media is gone too. The page then joins anew, so there is only one way back into a call.
    room.on(RoomEvent.Reconnecting, this.#lose);
    room.on(RoomEvent.Disconnected, this.#lose);
    let hasSignalling = false;
    room.on(RoomEvent.SignalConnected, () => (hasSignalling = true));
    try {
      // The gateway signs the real token. An empty list keeps the browser from asking anybody's STUN server.
      await room.connect(this.#address.replace(/^http/, 'ws'), 'placeholder', { rtcConfig: { iceServers: [] }, maxRetries: 0 });
    } catch (/** @type {any} */ error) {
      if (this.#isClosed) return;
      if (error.reason === ConnectionErrorReason.NotAllowed) throw new RequestError({ reason: 'no_access' });
      throw new RequestError({ reason: hasSignalling ? 'media' : await this.#findObstacle() });
    }
  }

  /** A browser does not say why a WebSocket has failed. @returns {Promise<string>} */
  async #findObstacle() {
    const response = await fetch(`${this.#address}/rtc/v1/validate`, { signal: AbortSignal.timeout(PATIENCE) }).catch(() => undefined);
    if (response?.status === 429) return 'rate_limited';
    const refusal = await response?.json().catch(() => undefined);
    if (refusal?.reason === 'livekit_refused') return 'secret';
    return response && response.status < 500 ? 'gateway' : 'server';
  }

  /** @returns {boolean} */
  get isResuming() {
    return this.#room?.state === 'signalReconnecting';
  }

  /** @returns {boolean} */
  get isSoundBlocked() {
    return this.#room?.canPlaybackAudio === false;
  }

  /** @returns {Participant[]} */
  get participants() {
    if (!this.#room?.localParticipant.identity) return [];
    return [...this.#room.remoteParticipants.values(), this.#room.localParticipant].map(describe);
  }

  /** @param {Map<Source, MediaStreamTrack>} tracks */
  send(tracks) {
    this.#publisher?.send(tracks);
  }

  startSound() {
    this.#room?.startAudio().catch(this.#changed);
  }

  /** @returns {Promise<boolean>} */
  async usesTcp() {
    /** @type {Map<string, any> | undefined} */
    const stats = await this.#room?.engine?.pcManager?.publisher.getStats();
    const reports = [...stats?.values() ?? []];
    // Firefox marks the pair itself.
    const pair = reports.find(({ selected }) => selected) ?? stats?.get(reports.find(({ type }) => type === 'transport')?.selectedCandidatePairId);
    return stats?.get(pair?.remoteCandidateId)?.protocol === 'tcp';
  }

  close() {
    this.#isClosed = true;
    this.#publisher?.close();
    this.#room?.disconnect().catch((/** @type {unknown} */ error) => console.warn('the call was not closed properly', error));
    this.#lose();
  }
}

/** @param {any} participant of the library @returns {Participant} */
function describe(participant) {
  const { sid: id, isLocal: isOwn, isSpeaking, isMicrophoneEnabled } = participant;
  // LiveKit limits the length of a name, so the whole one is in the metadata.
  const user = participant.metadata || participant.name;
  /** @param {Source} source @returns {import('../logic/calls/participation.js').Playable | undefined} */
  const playable = (source) => {
    const { track, trackSid, isMuted } = participant.getTrackPublication(SOURCES[source]) ?? {};
    if (!track || (source === 'microphone' ? isOwn : isMuted)) return undefined;
    return { id: `${trackSid} ${numberOf(track)}`, attach: (player) => track.attach(player), detach: (player) => track.detach(player) };
  };
  const tracks = { microphone: playable('microphone'), camera: playable('camera'), screen: playable('screen') };
  return { id, user, isOwn, isSpeaking: isSpeaking && isMicrophoneEnabled, isMuted: !isMicrophoneEnabled, ...tracks };
}

/** @type {WeakMap<object, number>} */
const numbers = new WeakMap();
let lastNumber = 0;

/** A track that is subscribed again keeps its id, but needs a new player. @param {object} track @returns {number | undefined} */
function numberOf(track) {
  if (!numbers.has(track)) numbers.set(track, ++lastNumber);
  return numbers.get(track);
}
