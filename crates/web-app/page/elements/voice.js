/** The microphone's button in the field for new messages, and the bar that is shown while it records. */
import { button, h, icon, iconButton, isTouch } from '../dom.js';
import { voiceName } from '../logic/files/display.js';
import { draftOf } from '../logic/files/held.js';
import { lengthText, Recording, RESERVE } from '../logic/files/recording.js';
import { limitsOf } from '../logic/files/transfer.js';
import { textFor } from '../logic/texts.js';
import { localValue } from '../parts/forms.js';
import { language, t } from '../settings.js';
import { setText } from './page.js';

/** How often the bar is updated, in milliseconds. */
const TICK = 250;
const texts = t.voice;

/** The control that has the microphone. A conversation and its thread each have a button. @type {VoiceControl | undefined} */
let active;

/** Whether a reload would lose a recording. @returns {boolean} */
export const isRecording = () => !!active;

export class VoiceControl {
  button = iconButton('microphone', texts.record, () => (this.#recording ? this.stop() : this.#record()), { name: 'record', 'aria-pressed': 'false' });
  element = h('div', { class: 'voice' });

  #state = h('span', { class: 'name', role: 'status' });
  #time = h('span', { role: 'timer' });
  #stop = button([icon('stop'), texts.stop], () => this.stop(), 'primary', { name: 'stop-recording' });
  #bar = h('div', { class: 'recording', role: 'group', 'aria-label': texts.name, onkeydown: (/** @type {KeyboardEvent} */ event) => this.#press(event) },
    icon('microphone'), this.#state, this.#time, iconButton('trash', texts.discard, () => this.#end(), { name: 'discard-recording' }), this.#stop);
  /** @type {Recording | undefined} */
  #recording;
  #watching = new AbortController();
  #client;
  #conversation;
  #thread;
  #focusField;

  /** @param {import('./sending.js').Destination} destination @param {() => void} focusField */
  constructor({ client, conversation, thread }, focusField) {
    this.#client = client;
    this.#conversation = conversation;
    this.#thread = thread;
    this.#focusField = focusField;
  }

  /** Ends a recording, which then goes to the draft, or dismisses a note. */
  stop() {
    if (this.#recording?.seconds === undefined) this.#end();
    else this.#recording.stop();
  }

  /** @returns {boolean} */
  get isOn() {
    return !!this.#recording;
  }

  /** @returns {Promise<void>} */
  async #record() {
    if (!isSecureContext) return this.#end(texts.insecure);
    if (!navigator.mediaDevices || !window.MediaRecorder) return this.#end(texts.problems.NotSupportedError);
    const recording = new Recording();
    // The channel may be replaced or made public while the user speaks.
    const { identity } = this.#conversation;
    this.#begin(recording);
    try {
      const sound = await recording.run(navigator.mediaDevices, MediaRecorder);
      if (recording !== this.#recording) return;
      if (!sound) return this.#end(texts.empty);
      this.#attach(sound, identity);
      this.#end(sound.isCut ? texts.cut : undefined);
    } catch (/** @type {any} */ error) {
      if (recording === this.#recording) this.#end(textFor(texts.problems, error.name) ?? texts.failed);
    }
  }

  /** @param {Recording} recording */
  #begin(recording) {
    active?.stop();
    active = this;
    this.#recording = recording;
    for (const player of /** @type {NodeListOf<HTMLMediaElement>} */ (document.querySelectorAll('audio, video'))) player.pause();
    this.button.ariaPressed = 'true';
    this.element.replaceChildren(this.#bar);
    this.#stop.focus();
    this.#watch();
    this.#limit(recording);
    this.#update();
  }

  #watch() {
    this.#watching = new AbortController();
    const { signal } = this.#watching;
    document.addEventListener('visibilitychange', () => this.#update(), { signal });
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal });
    const timer = setInterval(() => this.#update(), TICK);
    // A phone would lock its screen while its owner only speaks.
    const awake = navigator.wakeLock?.request('screen').catch(() => undefined);
    signal.addEventListener('abort', () => {
      clearInterval(timer);
      awake?.then((lock) => lock?.release());
    });
  }

  /** Without an answer, the size is checked when the message is sent. @param {Recording} recording @returns {Promise<void>} */
  async #limit(recording) {
    /** @type {any} */
    const room = await this.#client.connection.askOnce('storage', {}).catch(() => undefined);
    if (!room || recording !== this.#recording) return;
    const bytesOf = (/** @type {import('../logic/files/transfer.js').UploadFailure} */ { limit = 0, free = limit }) => free;
    const [tightest] = limitsOf(room).sort((a, b) => bytesOf(a) - bytesOf(b));
    recording.mostBytes = bytesOf(tightest);
    if (recording.mostBytes <= RESERVE) this.#end(t.files.why(tightest));
  }

  #update() {
    const seconds = this.#recording?.seconds;
    setText(this.#state, seconds === undefined ? texts.asking : texts.recording);
    setText(this.#time, seconds === undefined ? '' : lengthText(seconds));
    // The microphone is never on while its bar is out of sight.
    if (document.hidden || !this.#isShown) this.stop();
  }

  get #isShown() {
    return !!this.#bar.offsetParent && getComputedStyle(this.#bar).visibility === 'visible';
  }

  /** @param {import('../logic/files/recording.js').Sound} sound @param {import('../logic/store.js').Conversation['identity']} origin */
  #attach({ blob, extension, seconds }, origin) {
    const { identities, uploads } = this.#client;
    const draft = draftOf(this.#conversation.id, this.#thread);
    identities.setOrigin(draft, identities.originOf(draft) ?? origin);
    const time = localValue(new Date()).replace('T', ' ').replace(':', '.');
    uploads.addRecording(draft, `${voiceName(language)} ${time}.${extension}`, blob, seconds);
    if (!this.#isShown) this.#client.notice(() => texts.kept);
  }

  /** Drops the recording, and takes the bar away. @param {string} [note] is shown in its place */
  #end(note) {
    const hadFocus = this.element.contains(document.activeElement);
    this.#recording?.stop();
    this.#recording = undefined;
    this.#watching.abort();
    if (active === this) active = undefined;
    this.button.ariaPressed = 'false';
    this.element.replaceChildren(...(note ? [icon('alert'), h('p', { role: 'alert' }, note), iconButton('close', t.close, () => this.#end())] : []));
    if (hadFocus && isTouch()) this.button.focus();
    else if (hadFocus) this.#focusField();
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    this.stop();
  }
}
