import { fieldsOf, isPressed } from '../../logic/blocks/layout.js';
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
    act: (action) => {
      // After an update, a button with the same ids may mean something else. An input brings its own value.
      const used = form.layout.flatMap(fieldsOf).find(({ block_id, element }) => block_id === action.block_id && element.action_id === action.action_id);
      return interactions.act({ ...source, revision: used && isPressed(used.element) ? revision : undefined }, action);
    },
    suggest: (question) => interactions.suggest(source, question),
    isPending: (control) => interactions.isPending(source, control),
    ...handlers,
  });
}
