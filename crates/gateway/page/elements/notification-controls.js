/** What people see of notifications: the bell of a conversation, the offer in the sidebar, and the section in the settings. */
import { button, h, icon, iconButton } from '../dom.js';
import { defaultLevelOf } from '../logic/preferences.js';
import { isWithDeleted, labelOf } from '../logic/store.js';
import { deviceOf } from '../notifications.js';
import { openDialog } from '../parts/dialog.js';
import { openPopover } from '../parts/popover.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { DeviceStatus, pauseText, PauseControl, Saver } from './notification-parts.js';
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

/** One line that offers to turn notifications on, says that they do not work, or shows a pause. */
class Offer extends View {
  /** Whether somebody has talked to the user. */
  #isCalled = false;

  render() {
    const { client } = this;
    const { preferences } = client;
    this.#isCalled ||= client.waiting() > 0;
    if (preferences.isPaused) {
      const resume = button(t.notifications.resume, () => client.attempt(preferences.resume()), 'link');
      return [h('div', { class: 'paused' }, row({ symbol: 'bellOff', title: pauseText(preferences) }, { title: pauseText(preferences) }), resume)];
    }
    const { state } = deviceOf(client);
    if (this.#isOffered(state)) return [this.#drawQuestion(state)];
    const change = button(t.arranging.hours.change, () => openWorkingHours(client), 'link');
    return [preferences.isOffHours && h('div', { class: 'off-hours' }, row({ symbol: 'bellOff', title: t.arranging.hours.outside }), change)];
  }

  /** @param {import('../logic/device.js').DeviceState} state @returns {HTMLElement} */
  #drawQuestion(state) {
    const texts = t.notifications;
    const explain = (/** @type {MouseEvent} */ { currentTarget }) =>
      openPopover(/** @type {Element} */ (currentTarget), { title: texts.title }, h('p', { tabIndex: -1, autofocus: true }, texts.states[state]));
    const question = state === 'unasked' || state === 'unanswered'
      ? row({ symbol: 'bell', title: texts.offer, press: () => this.#turnOn() }, { name: 'accept' })
      : row({ symbol: 'bellOff', title: texts.limited, press: explain }, { name: 'explain' });
    return h('div', { class: 'question' }, question, iconButton('close', texts.notNow, () => this.#dismiss(), { name: 'dismiss' }));
  }

  /** @param {import('../logic/device.js').DeviceState} state @returns {boolean} */
  #isOffered(state) {
    const { drawer, people } = this.client;
    // The first person has other steps to take, and nobody to hear from.
    if (people.active().length === 1) return false;
    if (FAULTS.includes(state)) return drawer.get('knownFault') !== state;
    // A newcomer who has declined is asked once more, when somebody talks to them.
    if (drawer.get('quiet') || (!this.#isCalled && drawer.get('quietUntilCalled'))) return false;
    return ['unasked', 'unanswered', 'home_screen'].includes(state) || (state === 'insecure' && this.#isCalled);
  }

  /** @returns {Promise<void>} */
  async #turnOn() {
    const device = deviceOf(this.client);
    await device.turnOn();
    this.client.notice((t) => t.notifications.states[device.state]);
  }

  /** @returns {void} */
  #dismiss() {
    const { drawer } = this.client;
    const { state } = deviceOf(this.client);
    if (FAULTS.includes(state)) drawer.set('knownFault', state);
    else drawer.set(this.#isCalled ? 'quiet' : 'quietUntilCalled', true);
    this.update();
  }
}

customElements.define('papo-bell', Bell);
customElements.define('papo-levels', Levels);
customElements.define('papo-offer', Offer);
