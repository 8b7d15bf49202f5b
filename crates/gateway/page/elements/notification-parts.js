/** The controls that the settings and a conversation's bell have in common. */
import { button, h } from '../dom.js';
import { secondsUntilMorning } from '../logic/preferences.js';
import { deviceOf } from '../notifications.js';
import { t } from '../settings.js';
import { View } from './view.js';

/** @param {import('../logic/preferences.js').Preferences} preferences @returns {string} */
export function pauseText({ pausedUntil }) {
  if (!pausedUntil) return t.notifications.paused;
  const isToday = pausedUntil.toDateString() === new Date().toDateString();
  return t.notifications.pausedUntil(pausedUntil.toLocaleString(t.locale, { hour: 'numeric', minute: '2-digit', weekday: isToday ? undefined : 'short' }));
}

/** Leaves an equal text alone, so that screen readers do not repeat it. @param {HTMLElement} element @param {string} text @returns {void} */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** Says that a change of the preferences waits for the connection, or why it has failed. */
export class Saver {
  element = h('p', { class: 'error', role: 'alert' });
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
    await change.catch((error) => (this.#failure = t.errorText(error)));
    this.#open -= 1;
    this.#view.update();
  }

  /** @returns {void} */
  update() {
    setText(this.element, this.isBusy && this.#view.client.connection.state !== 'online' ? t.notifications.waiting : this.#failure);
  }
}

/** Says whether this device notifies, and if not, why. Turns it on and off. */
export class DeviceStatus extends View {
  #text = h('p', { class: 'hint', role: 'status' });
  #retry = button(t.notifications.retry, () => deviceOf(this.client).turnOn());
  #toggle = button('', () => {
    const device = deviceOf(this.client);
    return device.isOn ? device.turnOff() : device.turnOn();
  });

  build() {
    this.replaceChildren(this.#text, h('div', { class: 'choices' }, this.#retry, this.#toggle));
  }

  update() {
    const { state, isOn } = deviceOf(this.client);
    this.dataset.state = state;
    setText(this.#text, t.notifications.states[state]);
    setText(this.#toggle, isOn ? t.notifications.turnOff : t.notifications.turnOn);
    this.#toggle.hidden = !isOn && !['unasked', 'unanswered', 'off'].includes(state);
    this.#retry.hidden = !['no_worker', 'subscription_failed', 'not_stored'].includes(state);
  }
}

/** Pauses and resumes the notifications of the whole account. */
export class PauseControl extends View {
  #saver = new Saver(this);
  #text = h('p', { role: 'status' });
  #choices = h('div', { class: 'choices', role: 'group', 'aria-label': t.notifications.pause });
  /** @type {boolean | undefined} */
  #isPaused;

  build() {
    this.replaceChildren(this.#text, this.#choices, this.#saver.element);
  }

  update() {
    const { preferences } = this.client;
    const { isPaused } = preferences;
    this.#saver.update();
    setText(this.#text, isPaused ? pauseText(preferences) : t.notifications.pause);
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    const { halfHour, hour, morning, untilResumed, resume } = t.notifications;
    /** @type {[string, () => number | undefined][]} */
    const choices = isPaused ? [[resume, () => 0]]
      : [[halfHour, () => 1800], [hour, () => 3600], [morning, () => secondsUntilMorning(new Date())], [untilResumed, () => undefined]];
    const buttons = choices.map(([label, seconds]) => button(label, () => this.#saver.save(preferences.pause(seconds()))));
    const hadFocus = this.contains(document.activeElement);
    this.#choices.replaceChildren(...buttons);
    if (hadFocus) buttons[0].focus();
  }
}

customElements.define('papo-device', DeviceStatus);
customElements.define('papo-pause', PauseControl);
