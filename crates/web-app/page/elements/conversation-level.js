/** What a conversation notifies of: the bell in its header, and the choice behind it. */
import { h } from '../dom.js';
import { labelOf } from '../logic/store.js';
import { deviceOf } from '../notifications.js';
import { checkbox } from '../parts/inputs.js';
import { menuItem } from '../parts/menu.js';
import { openPopover } from '../parts/popover.js';
import { t } from '../settings.js';
import { anyHourSwitch } from './any-hour.js';
import { DeviceStatus, LEVELS, PauseControl, Saver } from './notification-parts.js';
import { openSettings } from './settings-dialog.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */
/** @typedef {import('../logic/preferences.js').Level} Level */

const texts = t.notifications;

/** Offers the levels, together with what would keep them from working. @param {Client} client @param {Conversation} conversation @param {Element} anchor @returns {void} */
export function openLevels(client, conversation, anchor) {
  const openAll = () => {
    popover.close();
    openSettings(client, 'notifications');
  };
  const content = h('div', { class: 'sections divided notifications' },
    levelChoice(client, conversation),
    deviceOf(client).state !== 'subscribed' && Object.assign(new DeviceStatus(), { client }),
    client.preferences.isPausedIn(conversation) && Object.assign(new PauseControl(), { client }));
  const more = h('div', { class: 'menu' }, h('hr'), menuItem('settings', 'gear', t.details.allNotifications, openAll));
  const popover = openPopover(anchor, { title: texts.of(labelOf(conversation)), width: 340 }, content, more);
  /** @type {HTMLElement | null} */ (popover.querySelector(':checked'))?.focus();
}

/** @param {Client} client @param {Conversation} conversation @returns {HTMLElement} */
export const levelChoice = (client, conversation) => Object.assign(new LevelChoice(conversation), { client });

class LevelChoice extends View {
  #conversation;
  /** @type {Saver} */
  #saver = new Saver(this);
  /** The user's latest choice, which is shown until it is saved. @type {Level | 'default' | undefined} */
  #wanted;

  /** @param {Conversation} conversation */
  constructor(conversation) {
    super();
    this.#conversation = conversation;
  }

  render() {
    const { preferences } = this.client;
    const usual = preferences.defaultOf(this.#conversation);
    const canFollow = preferences.canChangeDefault(this.#conversation);
    const saved = preferences.choiceOf(this.#conversation) ?? (canFollow ? 'default' : usual);
    const chosen = this.#saver.isBusy ? this.#wanted : saved;
    const radio = (/** @type {Level | 'default'} */ value) =>
      h('input', { type: 'radio', name: 'level', value, checked: value === chosen, onchange: () => this.#choose(value) });
    const choices = LEVELS.map((level) => {
      const isUsual = level === usual && !canFollow;
      return checkbox(radio(level), isUsual ? `${texts.levels[level]} (${texts.usual})` : texts.levels[level], texts.levelHints[level]);
    });
    if (canFollow) choices.unshift(checkbox(radio('default'), texts.channels.follow(texts.levels[usual]), texts.channels.followHint));
    return [h('fieldset', null, h('legend', null, texts.notifyOf), choices), this.#saver.render(), anyHourSwitch(this.client, this.#conversation)];
  }

  /** @param {Level | 'default'} level @returns {void} */
  #choose(level) {
    this.#wanted = level;
    this.#saver.save(this.client.preferences.setLevel(this.#conversation, level));
  }
}

customElements.define('papo-level-choice', LevelChoice);
