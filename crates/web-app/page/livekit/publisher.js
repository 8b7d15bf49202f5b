/** @typedef {import('../logic/calls/capture.js').Source} Source */
/** `local` is the library's wrapper of `copy`. @typedef {{original: MediaStreamTrack, copy: MediaStreamTrack, local: any}} Publication */

/** LiveKit's names. @type {Record<Source, string>} */
export const SOURCES = { microphone: 'microphone', camera: 'camera', screen: 'screen_share' };

/** Sends the user's tracks to a room. The library gets copies, because it stops and enables the tracks that it holds. */
export class Publisher {
  /** @type {Map<Source, MediaStreamTrack>} */
  #wanted = new Map();
  /** @type {Map<Source, Publication>} */
  #published = new Map();
  #isBusy = false;
  #library;
  #room;
  #failed;

  /** @param {any} library @param {any} room @param {(error: unknown) => void} failed */
  constructor(library, room, failed) {
    this.#library = library;
    this.#room = room;
    this.#failed = failed;
    room.on(library.RoomEvent.ConnectionStateChanged, () => this.send(this.#wanted));
  }

  /** What is turned off stops at once, whatever the state of the connection. @param {Map<Source, MediaStreamTrack>} tracks */
  send(tracks) {
    this.#wanted = tracks;
    for (const [source, { original, copy, local }] of this.#published) {
      if (tracks.get(source) !== original) copy.stop();
      else if (!original.enabled) local.mute();
      else local.unmute();
    }
    // A negotiation without signalling would time out, and the library would then close the media too.
    if (this.#isBusy || this.#room.state !== this.#library.ConnectionState.Connected) return;
    const step = this.#nextStep();
    if (!step) return;
    this.#isBusy = true;
    step.then(() => {
      this.#isBusy = false;
      this.send(this.#wanted);
    }, this.#failed);
  }

  close() {
    for (const { copy } of this.#published.values()) copy.stop();
    this.#published.clear();
    this.#wanted = new Map();
  }

  /** Begins one change, if any is needed. @returns {Promise<unknown> | undefined} */
  #nextStep() {
    const { localParticipant } = this.#room;
    for (const [source, { original, local }] of this.#published) {
      if (this.#wanted.get(source) === original) continue;
      this.#published.delete(source);
      return localParticipant.unpublishTrack(local);
    }
    for (const [source, original] of this.#wanted) {
      if (this.#published.has(source) || !original.enabled) continue;
      const copy = original.clone();
      const LocalTrack = source === 'microphone' ? this.#library.LocalAudioTrack : this.#library.LocalVideoTrack;
      // The last argument forbids the library to open the device again by itself.
      const local = new LocalTrack(copy, undefined, true);
      this.#published.set(source, { original, copy, local });
      return localParticipant.publishTrack(local, { source: SOURCES[source] });
    }
    return undefined;
  }
}
