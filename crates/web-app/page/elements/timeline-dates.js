/** The menu of a day line, which leads to a date or to the beginning of a conversation. */
import { button, h } from '../dom.js';
import { placeOf } from '../logic/store.js';
import { goTo } from '../navigation.js';
import { openDialog } from '../parts/dialog.js';
import { dayInput, field, form, localValue } from '../parts/forms.js';
import { menuItem, openMenu, SEPARATOR } from '../parts/menu.js';
import { addressOfMessage, listOfAddress } from '../route.js';
import { t } from '../settings.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

const texts = t.messages.dates;
/** The items of the menu, each with its number of days before today. */
const PRESETS = /** @type {const} */ ([['today', 0], ['yesterday', 1], ['week', 7], ['month', 30]]);

/** @param {number} days before today @returns {Date} */
function midnightBefore(days) {
  const now = new Date();
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() - days);
}

/**
 * Shows the first message from a time on.
 * @param {Client} client @param {Conversation} conversation @param {Date} [time] without one, the very first @returns {Promise<void>}
 */
async function goToTime(client, conversation, time) {
  const { connection, store } = client;
  const place = placeOf(conversation);
  client.requireConnection();
  const found = await connection.ask('message_at', { ...place, at: time?.toISOString() });
  // The user may have gone elsewhere meanwhile.
  if (store.shown !== conversation.id) return;
  if (!found.link) return client.notice(() => texts.empty);
  if (time && Date.parse(found.written) < time.getTime()) client.notice(() => texts.nothingSince);
  goTo(addressOfMessage(found.link, listOfAddress()));
}

/** @param {Client} client @param {Conversation} conversation @param {Date} day is offered first */
function askForDate(client, conversation, day) {
  const dateOf = (/** @type {Date} */ time) => localValue(time).slice(0, 10);
  const input = dayInput('day', { required: true, autofocus: true, value: dateOf(day), max: dateOf(new Date()) });
  const submit = async () => {
    await goToTime(client, conversation, new Date(`${input.value}T00:00`));
    dialog.close();
  };
  const buttons = h('div', { class: 'buttons' }, button(t.cancel, () => dialog.close()), h('button', { type: 'submit', class: 'primary' }, texts.go));
  const dialog = openDialog({ title: texts.title, kind: 'small' }, form(submit, field(texts.day, input), buttons));
}

/** @param {Client} client @param {Conversation} conversation @param {HTMLElement} anchor its `data-date` is the day that it names, if any */
export function openDateMenu(client, conversation, anchor) {
  const day = new Date(anchor.dataset.date || Date.now());
  const goTo = (/** @type {Date | undefined} */ time) => client.attempt(goToTime(client, conversation, time));
  openMenu(anchor, [
    ...PRESETS.map(([name, days]) => menuItem(name, 'clock', texts[name], () => goTo(midnightBefore(days)))),
    SEPARATOR,
    menuItem('beginning', 'up', texts.beginning, () => goTo(undefined)),
    menuItem('date', 'calendar', texts.choose, () => askForDate(client, conversation, day)),
  ], texts.title);
}
