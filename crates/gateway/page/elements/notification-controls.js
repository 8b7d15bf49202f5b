/** What people see of notifications: the bell of a conversation, the offer in the sidebar, and the section in the settings. */
import { button, h, icon, iconButton } from '../dom.js';
import { defaultLevelOf } from '../logic/preferences.js';
import { isWithDeleted, labelOf } from '../logic/store.js';
import { deviceOf } from '../notifications.js';
import { openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';
import { DeviceStatus, pauseText, PauseControl, Saver, setText } from './notification-parts.js';
import { View } from './view.js';
import { openWorkingHours, WorkingHoursControl } from './working-hours.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */
/** @typedef {import('../logic/preferences.js').Level} Level */

/** @type {Level[]} */
const LEVELS = ['all', 'mentions', 'none'];
/** The states that the sidebar reports unasked, since notifications are on and yet miss a closed page. */
const FAULTS = ['no_worker', 'no_push_service', 'subscription_failed', 'bad_endpoint'];

/** @param {Client} client @param {Conversation} conversation @returns {HTMLElement} */
export const notificationButton = (client, conversation) => Object.assign(new Bell(conversation), { client });

/** @param {Client} client @returns {HTMLElement} */
export const notificationOffer = (client) => Object.assign(new Offer(), { client });

/** @param {Client} client @returns {HTMLElement} */
export const notificationSettings = (client) =>
  h('section', { class: 'notifications' }, h('h3', null, t.notifications.title), ...controls(client), Object.assign(new WorkingHoursControl(), { client }));

/** @param {Client} client @returns {HTMLElement[]} */
const controls = (client) => [new DeviceStatus(), new PauseControl()].map((view) => Object.assign(view, { client }));

/** Shows a conversation's level, and opens the dialog that changes it. */
class Bell extends View {
  #conversation;
  #button = iconButton('bell', '', () => {
    const [client, conversation] = [this.client, this.#conversation];
    openDialog({ title: t.notifications.of(labelOf(conversation)), kind: 'small' },
      h('div', { class: 'notifications' }, Object.assign(new Levels(conversation), { client }), ...controls(client)));
  }, { 'aria-haspopup': 'dialog' });

  /** @param {Conversation} conversation */
  constructor(conversation) {
    super();
    this.#conversation = conversation;
  }

  build() {
    this.replaceChildren(this.#button);
  }

  update() {
    const { preferences } = this.client;
    this.hidden = !this.#conversation.joined || isWithDeleted(this.#conversation);
    const level = preferences.levelOf(this.#conversation);
    const label = `${t.notifications.title}: ${preferences.isPaused ? t.notifications.pausedShort : t.notifications.levels[level]}`;
    if (label === this.#button.title) return;
    this.#button.title = this.#button.ariaLabel = label;
    const isRaised = level === 'all' && level !== defaultLevelOf(this.#conversation);
    this.#button.replaceChildren(icon(preferences.isPaused || level === 'none' ? 'bellOff' : isRaised ? 'bellOn' : 'bell'));
  }
}

/** The choice of a conversation's level. */
class Levels extends View {
  #conversation;
  #saver = new Saver(this);
  #radios = LEVELS.map((level) => h('input', {
    type: 'radio', name: 'level', value: level, onchange: () => this.#saver.save(this.client.preferences.setLevel(this.#conversation, level)),
  }));

  /** @param {Conversation} conversation */
  constructor(conversation) {
    super();
    this.#conversation = conversation;
  }

  build() {
    const { levels, levelHints, notifyOf, usual } = t.notifications;
    this.replaceChildren(h('fieldset', null, h('legend', null, notifyOf), LEVELS.map((level, n) =>
      h('label', { class: 'check' }, this.#radios[n], h('span', null,
        levels[level], level === defaultLevelOf(this.#conversation) && ` (${usual})`, h('span', { class: 'hint' }, levelHints[level]))))),
    this.#saver.element);
  }

  update() {
    this.#saver.update();
    if (!this.#saver.isBusy) this.#radios[LEVELS.indexOf(this.client.preferences.levelOf(this.#conversation))].checked = true;
  }
}

/** Offers to turn notifications on, says why they do not work, and shows a pause. */
class Offer extends View {
  /** Whether somebody has talked to the user. */
  #isCalled = false;
  /** Whether the user has accepted the offer, and has yet to see the outcome. */
  #isAccepted = false;
  #text = h('p', { role: 'status' });
  #accept = button(t.notifications.accept, () => this.#turnOn(), 'primary');
  #decline = button('', () => this.#dismiss());
  #question = h('div', { class: 'question' }, this.#text, this.#accept, this.#decline);
  #pauseText = h('span');
  #pause = h('div', { class: 'paused' }, icon('bellOff'), this.#pauseText,
    button(t.notifications.resume, () => this.client.attempt(this.client.preferences.resume()), 'link'));
  #offHours = h('div', { class: 'off-hours' }, icon('bellOff'), h('span', null, t.arranging.hours.outside),
    button(t.arranging.hours.change, () => openWorkingHours(this.client), 'link'));

  build() {
    this.replaceChildren(this.#question, this.#pause, this.#offHours);
  }

  update() {
    const { preferences } = this.client;
    const { state } = deviceOf(this.client);
    this.#isCalled ||= this.client.waiting() > 0;
    const text = this.#textOf(state);
    const canAsk = state === 'unasked' || state === 'unanswered';
    this.#question.hidden = !text;
    this.#accept.hidden = !canAsk;
    this.#pause.hidden = !preferences.isPaused;
    this.#offHours.hidden = preferences.isPaused || !preferences.isOffHours;
    setText(this.#text, text);
    setText(this.#decline, canAsk ? t.notifications.notNow : t.notifications.understood);
    setText(this.#pauseText, pauseText(preferences));
  }

  /** @param {import('../logic/device.js').DeviceState} state @returns {string} empty if there is nothing to say */
  #textOf(state) {
    const { drawer, people, preferences } = this.client;
    const { states, offer, offerCalled } = t.notifications;
    if (state === 'subscribed' || state === 'off') this.#isAccepted = false;
    if (this.#isAccepted) return states[state];
    // The first person has other steps to take, and nobody to hear from.
    if (preferences.isPaused || people.active().length === 1) return '';
    if (FAULTS.includes(state)) return drawer.get('knownFault') === state ? '' : states[state];
    // A newcomer who has declined is asked once more, when somebody talks to them.
    if (drawer.get('quiet') || (!this.#isCalled && drawer.get('quietUntilCalled'))) return '';
    if (state === 'unasked') return this.#isCalled ? offerCalled : offer;
    return state === 'unanswered' || state === 'home_screen' || (state === 'insecure' && this.#isCalled) ? states[state] : '';
  }

  /** @returns {Promise<void>} */
  async #turnOn() {
    const device = deviceOf(this.client);
    this.#isAccepted = true;
    await device.turnOn();
    if (device.state === 'subscribed') this.client.notice((t) => t.notifications.states.subscribed);
  }

  /** @returns {void} */
  #dismiss() {
    const { drawer } = this.client;
    const { state } = deviceOf(this.client);
    if (FAULTS.includes(state)) drawer.set('knownFault', state);
    else drawer.set(this.#isCalled ? 'quiet' : 'quietUntilCalled', true);
    this.#isAccepted = false;
    this.update();
  }
}

customElements.define('papo-bell', Bell);
customElements.define('papo-levels', Levels);
customElements.define('papo-offer', Offer);
