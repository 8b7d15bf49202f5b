/** The ways to the apps and their shortcuts. */
import { h, icon } from '../../dom.js';
import { complete } from '../../logic/text.js';
import { go } from '../../navigation.js';
import { menuItem } from '../../parts/menu.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { pick } from '../picker.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../picker.js').Item} Item */

/** A message's menu has room for this many shortcuts. If there are more, a picker has them all. */
const IN_MENU = 3;

/** The global shortcuts, or those for a message. @param {Client} client @param {number} [target] the message's index @returns {(Item & {bot: string})[]} */
export function shortcutItems({ apps, interactions, people, store }, target) {
  return apps.shortcuts(target ? 'message' : 'global').map(({ bot, callback_id, name, description }) => {
    const choose = () => {
      const place = store.shown ? { conversation: store.get(store.shown), thread: store.panel?.thread } : {};
      interactions.start({ ...place, bot, label: name }, { kind: 'shortcut', bot, callback_id, target });
    };
    const hint = [people.inSentence(bot), description].filter(Boolean).join(' · ');
    return { key: `shortcut ${bot} ${callback_id}`, kind: 'bolt', bot, name, alias: `${name} ${people.label(bot)}`, hint, choose };
  });
}

/** What the text field offers after `/`, below the commands. @param {Client} client @param {string} begun @returns {import('../suggestions.js').Suggestion[]} */
export function shortcutSuggestions(client, begun) {
  const found = complete(shortcutItems(client), begun, ({ alias = '' }) => [alias]);
  // Enter after a mistyped command, or one that is not listed yet, must not run a shortcut.
  return found.map(({ name, hint, choose }) => ({ text: '', label: name, image: icon('bolt'), kind: 'bot', hint, isVague: true, run: choose }));
}

/** @param {Client} client @param {number} [target] */
export function pickShortcut(client, target) {
  pick({ title: t.forms.shortcuts, placeholder: t.forms.findShortcut, nothing: t.forms.nothing, items: shortcutItems(client, target) });
}

/** @param {Client} client @param {import('../../logic/entry.js').Entry} entry @returns {HTMLElement[]} */
export function messageShortcuts(client, { index, link, deleted }) {
  const items = link && !deleted ? shortcutItems(client, index) : [];
  const rows = items.slice(0, IN_MENU).map(({ name, bot, choose }) =>
    menuItem('shortcut', 'bolt', name, choose, h('span', { class: 'hint name' }, client.people.label(bot))));
  if (items.length > IN_MENU) rows.push(menuItem('shortcuts', 'more', t.forms.moreShortcuts, () => pickShortcut(client, index)));
  return rows;
}

/** The sidebar's row, if the chat has apps. @param {Client} client @returns {HTMLElement | false} */
export const appsRow = (client) => client.apps.all.length > 0
  && row({ symbol: 'bot', title: t.forms.apps, press: () => pickApp(client) }, { name: 'apps', 'aria-haspopup': 'dialog' });

/** @param {Client} client */
function pickApp(client) {
  const { apps, people } = client;
  /** @type {Item[]} */
  const items = apps.all.map(({ bot, description }) =>
    ({ kind: 'bot', name: people.label(bot), alias: bot, picture: people.pictureOf(bot), hint: description, choose: () => go(`@${bot}`) }));
  items.sort((one, other) => one.name.localeCompare(other.name, t.locale));
  pick({ title: t.forms.apps, placeholder: t.forms.findApp, nothing: t.forms.nothing, items: [...items, ...shortcutItems(client)] });
}
