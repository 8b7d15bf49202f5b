/** The line about notifications at the end of the sidebar. */
import { button, h, iconButton } from '../dom.js';
import { later } from '../later.js';
import { deviceOf } from '../notifications.js';
import { openPopover } from '../parts/popover.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { pauseText } from './notification-parts.js';
import { View } from './view.js';

/** The states that the sidebar reports unasked, since notifications are on and yet miss a closed page. */
const FAULTS = ['no_worker', 'no_push_service', 'subscription_failed', 'bad_endpoint'];

/** @param {import('../logic/client.js').Client} client @returns {HTMLElement} */
export const notificationOffer = (client) => Object.assign(new Offer(), { client });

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
    const change = button(t.arranging.hours.change, () => later.openWorkingHours(client), 'link');
    return [preferences.isOffHours && h('div', { class: 'off-hours' }, row({ symbol: 'bellOff', title: t.arranging.hours.outside }), change)];
  }

  /** @param {import('../logic/device.js').DeviceState} state @returns {HTMLElement} */
  #drawQuestion(state) {
    const texts = t.notifications;
    const explain = (/** @type {MouseEvent} */ { currentTarget }) =>
      openPopover(/** @type {Element} */ (currentTarget), { title: texts.title }, h('p', { tabIndex: -1, autofocus: true }, texts.states[state]));
    const question = state === 'unasked' || state === 'unanswered'
      ? row({ symbol: 'bell', title: texts.offer, press: () => this.#turnOn() }, { name: 'accept' })
      : row({ symbol: 'bellOff', title: state === 'insecure' ? t.attention.plainHttp : texts.limited, press: explain }, { name: 'explain' });
    return h('div', { class: 'question' }, question, iconButton('close', texts.notNow, () => this.#dismiss(), { name: 'dismiss' }));
  }

  /** @param {import('../logic/device.js').DeviceState} state @returns {boolean} */
  #isOffered(state) {
    const { drawer, people } = this.client;
    // The first person has other steps to take, and nobody to hear from.
    if (people.isAlone) return false;
    if (FAULTS.includes(state)) return drawer.get('knownFault') !== state;
    // A newcomer who has declined is asked once more, when somebody talks to them.
    if (drawer.get('quiet') || (!this.#isCalled && drawer.get('quietUntilCalled'))) return false;
    return ['unasked', 'unanswered', 'home_screen', 'insecure'].includes(state);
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

customElements.define('papo-offer', Offer);
