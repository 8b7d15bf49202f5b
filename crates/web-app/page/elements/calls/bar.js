import { button, h, icon, iconButton, isTouch, redraw } from '../../dom.js';
import { labelOf } from '../../logic/store.js';
import { routeTo } from '../../route.js';
import { t } from '../../settings.js';
import { avatar } from '../symbol.js';
import { View } from '../view.js';
import { openDevices } from './devices.js';
import { drawRetryButton } from './joining.js';
import { playSounds, showTiles } from './stage.js';
import { explain, namesOf } from './words.js';

/** @typedef {import('../../logic/calls/participation.js').Participation} Participation */
/** @typedef {import('../../logic/calls/participation.js').Participant} Participant */
/** @typedef {import('../../dom.js').Child} Child */
/** @typedef {'closed' | 'open' | 'large'} StageSize */

const MOST_FACES = 4;
/** The icons of each source, off and on. */
const SYMBOLS = /** @type {const} */ ({ microphone: ['microphoneOff', 'microphone'], camera: ['videoOff', 'video'], screen: ['screen', 'screen'] });

/** The call that this tab is in. It stays above whatever the user reads. */
export class CallBar extends View {
  #listening = new AbortController();
  /** @type {Participation | undefined} */
  #shown;
  /** Undefined until the user or the first picture decides. @type {StageSize | undefined} */
  #size;
  #bar = h('div', { class: 'call-bar' });
  #notes = h('div');
  #screens = h('ul', { class: 'call-screens', 'aria-label': t.calls.screens });
  #people = h('ul', { class: 'call-people', tabIndex: 0, 'aria-label': t.calls.people });
  #corner = h('div', { class: 'call-corner' });
  #stage = h('div', { class: 'call-stage' }, this.#corner, this.#screens, this.#people);
  #sounds = h('div', { hidden: true });

  build() {
    const { signal } = this.#listening;
    this.hidden = true;
    this.setAttribute('role', 'region');
    this.setAttribute('aria-label', t.calls.title);
    this.client.addEventListener('show_call', () => this.#resize('open'), { signal });
    addEventListener('hashchange', () => this.#shrink(), { signal });
    addEventListener('keydown', (event) => this.#press(event), { signal, capture: true });
    addEventListener('pagehide', () => this.client.calls.own?.unload(), { signal });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
    // No microphone stays on without its button.
    this.client.calls.own?.hangUp();
  }

  update() {
    const { client } = this;
    const { own } = client.calls;
    if (!own && !this.#shown) return;
    const isNew = own !== this.#shown;
    const hadFocus = this.contains(document.activeElement);
    this.#shown = own;
    if (isNew) this.#size = undefined;
    this.hidden = !own;
    const participants = own?.room?.participants ?? [];
    this.#showStage(participants);
    playSounds(this.#sounds, participants, own?.capture.chosen('speaker') ?? '');
    if (!own) {
      delete this.dataset.state;
      this.replaceChildren();
      if (hadFocus && !isTouch()) /** @type {HTMLElement | null} */ (document.querySelector('papo-composer textarea'))?.focus();
      return;
    }
    if (!this.firstChild) this.append(this.#bar, this.#notes, this.#stage, this.#sounds);
    this.dataset.state = own.room?.isResuming ? 'reconnecting' : own.state;
    redraw(this.#bar, this.#drawSummary(own, participants), h('div', { class: 'call-controls' }, this.#drawControls(own)));
    redraw(this.#notes, this.#drawNotes(own));
    // The button that was pressed may be gone.
    if ((isNew || hadFocus) && document.activeElement === document.body) this.querySelector('a')?.focus();
  }

  /** @returns {boolean} */
  get #isOpen() {
    return !!this.#shown?.isActive && (this.#size === 'open' || this.#size === 'large');
  }

  /** @param {Participant[]} participants */
  #showStage(participants) {
    if (participants.some(({ camera, screen }) => camera || screen)) this.#size ??= 'open';
    const isLarge = this.#isOpen && this.#size === 'large';
    const shown = this.#isOpen ? participants : [];
    this.#stage.hidden = !this.#isOpen;
    this.classList.toggle('is-large', isLarge);
    showTiles(this.#screens, this.client, shown, 'screen');
    showTiles(this.#people, this.client, shown, 'camera');
    const action = isLarge ? 'shrink' : 'enlarge';
    redraw(this.#corner, iconButton(action, t.calls[action], () => this.#resize(isLarge ? 'open' : 'large'), { name: 'enlarge' }));
  }

  /** @param {Participation} own @param {Participant[]} participants @returns {Child[]} */
  #drawSummary(own, participants) {
    const { people } = this.client;
    const { conversation } = own;
    // The faces keep their places, unless a speaker would be left out.
    const ranked = participants.length > MOST_FACES ? [...participants].sort((a, b) => Number(b.isSpeaking) - Number(a.isSpeaking)) : participants;
    const faces = ranked.slice(0, MOST_FACES).map(({ user, isSpeaking }) =>
      h('span', { class: isSpeaking ? 'is-speaking' : '', title: people.label(user) }, avatar(people.label(user), people.pictureOf(user))));
    return [
      icon('handset'),
      h('div', { class: 'call-lines' },
        h('a', { class: 'name', href: routeTo(conversation.id), onclick: () => this.#shrink() }, labelOf(conversation)),
        h('span', { class: 'hint name', role: 'status' }, this.#statusOf(own, participants))),
      h('div', { class: 'call-faces', 'aria-hidden': 'true' }, faces),
    ];
  }

  /** @param {Participation} own @param {Participant[]} participants @returns {string} */
  #statusOf({ state, room, capture, conversation }, participants) {
    const { client } = this;
    if (state === 'joining' || state === 'reconnecting' || state === 'failed') return t.calls[state];
    if (room?.isResuming) return t.calls.reconnecting;
    if (capture.isPending('microphone')) return t.voice.asking;
    const others = participants.filter(({ isOwn }) => !isOwn).map(({ user }) => user);
    if (others.length) return t.calls.with(namesOf(client, others));
    return client.calls.in(conversation)?.ringing.length ? t.calls.ringing : t.calls.alone;
  }

  /** @param {Participation} own @returns {Child[]} */
  #drawControls(own) {
    const { capture } = own;
    if (!own.isActive) {
      // Inside another element, these do not inherit the focus from the buttons of the call.
      return [h('div', { class: 'row' },
        drawRetryButton(this.client, own),
        iconButton('close', t.close, () => own.hangUp(), { name: 'dismiss' }))];
    }
    const toggle = (/** @type {keyof typeof SYMBOLS} */ source) => {
      const isOn = capture.isOn(source);
      const options = { name: source, 'aria-pressed': isOn, 'aria-busy': capture.isPending(source) };
      return iconButton(SYMBOLS[source][Number(isOn)], t.calls[source], () => capture.toggle(source), options);
    };
    const onclick = (/** @type {Event} */ { currentTarget }) => openDevices(capture, /** @type {Element} */ (currentTarget));
    return [
      toggle('microphone'),
      toggle('camera'),
      !!navigator.mediaDevices?.getDisplayMedia && toggle('screen'),
      !!navigator.mediaDevices && iconButton('gear', t.calls.devices, null, { name: 'devices', 'aria-haspopup': 'dialog', onclick }),
      iconButton('people', t.calls.people, () => this.#resize(this.#isOpen ? 'closed' : 'open'), { name: 'stage', 'aria-expanded': this.#isOpen }),
      button(icon('hangUp'), () => own.hangUp(), 'danger', { name: 'hang-up', title: t.calls.leave, 'aria-label': t.calls.leave }),
    ];
  }

  /** @param {Participation} own @returns {Child[]} */
  #drawNotes({ state, failure, capture, room }) {
    const cause = (state !== 'joining' && failure) || capture.problem;
    const explained = cause && explain(cause);
    const dismiss = () => {
      capture.problem = undefined;
      this.update();
    };
    return [
      explained && h('div', { class: 'call-note' },
        h('p', { role: 'alert', 'data-problem': explained.problem }, explained.text),
        cause === capture.problem && iconButton('close', t.close, dismiss)),
      room?.isSoundBlocked && h('div', { class: 'call-note' },
        h('p', { role: 'status' }, t.calls.soundBlocked),
        button(t.calls.startSound, () => room.startSound(), 'primary', { name: 'sound' })),
    ];
  }

  /** @param {StageSize} size */
  #resize(size) {
    this.#size = size;
    this.update();
    this.client.changed();
  }

  #shrink() {
    if (this.#size === 'large') this.#resize('open');
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const { own } = this.client.calls;
    if (!own?.isActive) return;
    if (event.code === 'Space' && event.shiftKey && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      if (!event.repeat) own.capture.toggle('microphone');
    } else if (event.key === 'Escape' && this.#size === 'large' && !document.querySelector('dialog[open]')) {
      event.preventDefault();
      this.#shrink();
    }
  }
}

customElements.define('papo-call', CallBar);
