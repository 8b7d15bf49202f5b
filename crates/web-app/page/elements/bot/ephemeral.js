import { button, h, icon } from '../../dom.js';
import { plainText } from '../../logic/tree.js';
import { t } from '../../settings.js';
import { timeFormat } from '../../time.js';
import { drawTree } from '../formatted.js';
import { botTag, drawSymbol } from '../symbol.js';
import { drawMessageBlocks } from './controls.js';

const clock = timeFormat({ timeStyle: 'short' });

/**
 * Draws a message that only this user sees.
 * @param {{message: import('../../logic/bots/ephemerals.js').Ephemeral, thread?: number}} row
 * @param {import('../../logic/client.js').Client} client @returns {HTMLElement}
 */
export function drawEphemeral({ message: { key, bot, conversation, time, tree, controls, layout, proof }, thread }, client) {
  const { people } = client;
  const [name, date] = [people.label(bot), new Date(time)];
  const onclick = (/** @type {Event} */ { target }) => {
    // The button that has the focus is about to go.
    const log = /** @type {HTMLElement | null} */ (/** @type {Element} */ (target).closest('.log'));
    log?.focus({ preventScroll: true });
    client.ephemerals.dismiss(key);
  };
  const spoken = { 'aria-label': people.markedAuthor({ from: bot, bot: true }), 'aria-description': `${t.bots.onlyYou}; ${plainText(tree)}` };
  return h('article', { class: 'message first ephemeral', tabIndex: -1, ...spoken },
    drawSymbol('bot', name, people.pictureOf(bot)),
    h('div', { class: 'body' },
      h('div', { class: 'head' }, h('span', { class: 'author', dir: 'auto' }, name), botTag('bot'), h('time', { dateTime: date.toISOString() }, clock.format(date))),
      !layout?.length && h('div', { class: 'text' }, drawTree(tree, client)),
      drawMessageBlocks(client, { key, bot, conversation, thread, proof }, { layout, controls }),
      h('p', { class: 'waits' }, icon('eye'), t.bots.onlyYou, button(t.bots.dismiss, null, 'link', { name: 'dismiss', onclick }))));
}
