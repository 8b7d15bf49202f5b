/** The controls that the settings, the user's menu and a conversation's bell have in common. */
import { button, h } from '../dom.js';
import { secondsUntilMorning } from '../logic/preferences.js';
import { deviceOf } from '../notifications.js';
import { section } from '../parts/forms.js';
import { segments } from '../parts/inputs.js';
import { reportFailure } from '../parts/submission.js';
import { t } from '../settings.js';
import { View } from './view.js';

/** @typedef {import('../logic/preferences.js').Level} Level */

const texts = t.notifications;

/** @type {Level[]} */
export const LEVELS = ['all', 'mentions', 'none'];

/** The lengths of a pause. One without seconds lasts until the user resumes. @type {{name: string, label: string, seconds: () => number | undefined}[]} */
export const PAUSES = [
  { name: 'half-hour', label: texts.halfHour, seconds: () => 1800 },
  { name: 'hour', label: texts.hour, seconds: () => 3600 },
  { name: 'morning', label: texts.morning, seconds: () => secondsUntilMorning(new Date()) },
  { name: 'until-resumed', label: texts.untilResumed, seconds: () => undefined },
];

/** @param {import('../logic/preferences.js').Preferences} preferences @returns {string} */
export function pauseText({ pausedUntil }) {
  if (!pausedUntil) return texts.paused;
  const isToday = pausedUntil.toDateString() === new Date().toDateString();
  return texts.pausedUntil(pausedUntil.toLocaleString(t.locale, { hour: 'numeric', minute: '2-digit', weekday: isToday ? undefined : 'short' }));
}

/** Says why a change of the preferences has failed. */
export class Saver {
  #open = 0;
  #failure = '';
  #view;

  /** @param {View} view */
  constructor(view) {
    this.#view = view;
  }

  /** @returns {boolean} */
  get isBusy() {
    return this.#open > 0;
  }

  /** @param {Promise<void>} change @returns {Promise<void>} */
  async save(change) {
    this.#open += 1;
    this.#failure = '';
    this.#view.update();
    await change.catch((error) => (this.#failure = reportFailure(this.#view, error)));
    this.#open -= 1;
    this.#view.update();
  }

  /** @returns {HTMLElement} */
  render() {
    return h('p', { class: 'error', role: 'alert' }, this.#failure);
  }
}

/** Says whether this device notifies, and if not, why. Turns it on and off. */
export class DeviceStatus extends View {
  render() {
    const device = deviceOf(this.client);
    const { state, isOn } = device;
    this.dataset.state = state;
    const canToggle = isOn || ['unasked', 'unanswered', 'off'].includes(state);
    const canRetry = ['no_worker', 'subscription_failed', 'not_stored'].includes(state);
    const toggle = () => (device.isOn ? device.turnOff() : device.turnOn());
    return [section({ title: t.preferences.thisDevice, level: 'h3' },
      h('p', { class: 'hint', role: 'status' }, texts.states[state]),
      h('div', { class: 'offers' },
        canToggle && button(isOn ? texts.turnOff : texts.turnOn, toggle, '', { name: 'device' }),
        canRetry && button(texts.retry, () => device.turnOn(), '', { name: 'retry' })))];
  }
}

/** Pauses and resumes the notifications of the whole account. */
export class PauseControl extends View {
  /** @type {Saver} */
  #saver = new Saver(this);

  update() {
    const hadFocus = this.contains(document.activeElement);
    super.update();
    // One button replaces four when a pause begins.
    if (hadFocus && !this.contains(document.activeElement)) this.querySelector('button')?.focus();
  }

  render() {
    const { preferences } = this.client;
    const { isPaused } = preferences;
    const choices = isPaused ? [{ name: 'resume', label: texts.resume, seconds: () => 0 }] : PAUSES;
    const buttons = choices.map(({ name, label, seconds }) => button(label, () => this.#saver.save(preferences.pause(seconds())), '', { name }));
    return [section({ title: texts.pause, level: 'h3' },
      h('p', { class: 'hint', role: 'status' }, isPaused && pauseText(preferences)),
      h('div', { class: 'offers', role: 'group', 'aria-label': texts.pause }, buttons),
      this.#saver.render())];
  }
}

/** Chooses the level of all channels that have none of their own. */
export class ChannelDefault extends View {
  /** @type {Saver} */
  #saver = new Saver(this);
  /** The user's latest choice, which is shown until it is saved. @type {Level} */
  #wanted = 'mentions';

  /** @returns {HTMLElement[]} */
  render() {
    const { preferences } = this.client;
    const { title, hints, exceptions } = texts.channels;
    const chosen = this.#saver.isBusy ? this.#wanted : preferences.channelDefault;
    const options = LEVELS.map((level) => [level, texts.levels[level]]);
    const choose = (/** @type {string} */ level) => {
      this.#wanted = /** @type {Level} */ (level);
      this.#saver.save(preferences.setChannelDefault(this.#wanted));
    };
    return [section({ title, level: 'h3' },
      segments({ name: 'default-level', label: title, hidesLabel: true, options, chosen }, choose),
      h('p', { class: 'hint' }, `${hints[chosen]} ${exceptions}`),
      this.#saver.render())];
  }
}

customElements.define('papo-channel-default', ChannelDefault);
customElements.define('papo-device', DeviceStatus);
customElements.define('papo-pause', PauseControl);
