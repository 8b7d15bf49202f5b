import { drawBlocks } from '../blocks/blocks.js';

/**
 * Draws the blocks of a modal or a Home, whose actions go to its bot.
 * @param {import('../../logic/client.js').Client} client @param {import('../../logic/bots/homes.js').Home} shown
 * @param {{onInput?: () => void, submit?: () => void}} [handlers] @returns {HTMLElement}
 */
export function drawViewBlocks(client, { content: { view, bot, revision }, form }, handlers) {
  const { interactions } = client;
  const source = { key: `view ${view}`, bot, view };
  return drawBlocks(client, form, {
    bot,
    act: (action) => interactions.act({ ...source, revision }, action),
    suggest: (question) => interactions.suggest(source, question),
    isPending: (control) => interactions.isPending(source, control),
    ...handlers,
  });
}
