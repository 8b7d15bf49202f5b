import { keep } from '../../dom.js';

/** @typedef {import('../../logic/calls/participation.js').Playable} Playable */

/** Plays a track for as long as it is on the page. */
class CallPlayer extends HTMLElement {
  /** @type {HTMLMediaElement | undefined} */
  #player;
  #track;
  #create;

  /** @param {Playable} track @param {() => HTMLMediaElement} create */
  constructor(track, create) {
    super();
    this.#track = track;
    this.#create = create;
  }

  connectedCallback() {
    this.#player = this.#create();
    this.replaceChildren(this.#player);
    this.#track.attach(this.#player);
  }

  disconnectedCallback() {
    if (this.#player) this.#track.detach(this.#player);
  }
}

customElements.define('papo-call-player', CallPlayer);

/** @param {Playable} track @param {() => HTMLMediaElement} create @returns {HTMLElement} */
export const drawPlayer = (track, create) => keep(track.id, new CallPlayer(track, create));
