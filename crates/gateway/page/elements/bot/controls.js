/** The buttons and menus under a bot's message. */
import { button, h, icon } from '../../dom.js';
import { blocksOf, controlsOf } from '../../logic/bots/controls.js';
import { choose } from '../../parts/dialog.js';
import { openMenu } from '../../parts/menu.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/bots/controls.js').Control} Control */
/** @typedef {import('../../logic/bots/interactions.js').Source} Source */
/** What a row shows of controls. `look` changes when they must be drawn again. @typedef {{set?: import('../../logic/entry.js').Details, thread?: number, look?: string}} ControlDetails */

/**
 * Adds the details to a row of a conversation or a thread.
 * @template {import('../../logic/rows.js').Row} Row
 * @param {Row} shown @param {Client} client @param {import('../../logic/bots/interactions.js').Place} place @returns {Row & ControlDetails}
 */
export function withControls(shown, client, { conversation, thread }) {
  if (shown.type !== 'message' && shown.type !== 'ephemeral') return shown;
  const set = shown.type === 'message' ? controlsOf(client, shown.entry) : shown.message;
  return { ...shown, set, thread, look: set && `${client.interactions.version} ${conversation.isArchived}` };
}

/**
 * A bot's update may replace the control that was just pressed. The focus then goes to its message, and never to another control.
 * @param {HTMLElement} log @param {() => void} draw
 */
export function keepControlFocus(log, draw) {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || !focused.dataset.control || !log.contains(focused)) return draw();
  const [message, { control }] = [focused.closest('article'), focused.dataset];
  draw();
  if (!focused.isConnected || focused.dataset.control !== control) (message?.isConnected ? message : log).focus({ preventScroll: true });
}

/** @param {Client} client @param {Source} source @param {Control[]} controls @returns {HTMLElement | false} */
export function drawControls(client, source, controls) {
  const drawBlock = (/** @type {Control[]} */ block) => {
    const { context } = block[0];
    return h('div', context ? { role: 'group', 'aria-label': context } : null,
      context && h('p', { class: 'hint', dir: 'auto' }, context), block.map((control) => drawControl(client, source, control)));
  };
  return controls.length > 0 && h('div', { class: 'bot-controls' }, blocksOf(controls).map(drawBlock));
}

/** @param {Client} client @param {Source} source @param {Control} control @returns {HTMLElement} */
function drawControl(client, source, control) {
  const { interactions } = client;
  const { label, style, options = [] } = control;
  const [isMenu, isPending] = [options.length > 0, interactions.isPending(source, control)];
  const isOverflow = isMenu && style === 'overflow';
  const chosen = isOverflow ? undefined : options.find(({ value }) => value === interactions.choiceIn(control));
  const drawOption = (/** @type {(typeof options)[0]} */ option) => row(
    { title: option.label, end: option === chosen && icon('check'), press: () => press(client, source, control, option) },
    { title: option.label, 'aria-current': option === chosen ? 'true' : null });
  const onclick = (/** @type {MouseEvent} */ { currentTarget, detail }) => {
    // A quick bot has answered before the second half of a double click.
    if (detail > 1 || interactions.isPending(source, control)) return;
    if (isMenu) openMenu(/** @type {Element} */ (currentTarget), options.map(drawOption), isOverflow ? t.bots.more : label);
    else press(client, source, control);
  };
  const content = isOverflow ? [icon('more')] : [h('span', { dir: 'auto' }, (chosen ?? control).label), isMenu && icon('expand')];
  return button(content, null, style === 'primary' || style === 'danger' ? style : '', {
    onclick, disabled: source.conversation.isArchived, 'data-control': control.action_id,
    // A disabled button would lose the focus.
    'aria-disabled': isPending ? 'true' : null,
    'aria-haspopup': isMenu || control.confirm ? 'dialog' : null,
    'aria-label': isOverflow ? t.bots.more : chosen && `${label}: ${chosen.label}`,
  });
}

/** @param {Client} client @param {Source} source @param {Control} control @param {{label: string, value: string}} [option] @returns {Promise<void>} */
async function press(client, source, control, option) {
  if (control.confirm) {
    const { title, text, confirm, deny } = control.confirm;
    // The words are the bot's, and must not pass for Papo's own.
    const asker = h('p', { class: 'hint' }, t.bots.asks(client.people.inSentence(source.bot)));
    /** @type {[string, string]} */
    const action = [confirm || t.bots.confirm, control.style === 'danger' ? 'danger' : 'primary'];
    if ((await choose({ title: title || (option ?? control).label, text, cancel: deny || undefined, actions: [action] }, asker)) !== 0) return;
  }
  await client.interactions.press(source, control, option);
}
