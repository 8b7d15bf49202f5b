/** The blocks of a bot's message, or the buttons and menus under one that has no layout. */
import { controlsOf } from '../../logic/bots/controls.js';
import { drawBlocks } from '../blocks/blocks.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../blocks/surface.js').Host} Host */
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
 * @param {Client} client @param {Source} source @param {import('../../logic/blocks/message-forms.js').Content} content
 * @param {Pick<Host, 'entry' | 'isSought'>} [stored] @returns {HTMLElement | false}
 */
export function drawMessageBlocks(client, source, content, stored) {
  const { interactions } = client;
  const { layout = [], controls = [] } = content;
  if (!layout.length && !controls.length) return false;
  /** @type {Host['act']} */
  const press = async ({ block_id, action_id, values }) => {
    const control = controls.find((one) => one.block_id === block_id && one.action_id === action_id);
    const [chosen] = values[block_id][action_id];
    return !!control && interactions.press(source, control, control.options?.find(({ value }) => value === chosen));
  };
  return drawBlocks(client, client.messageForms.of(source, content), {
    ...stored,
    bot: source.bot,
    isMessage: true,
    isDisabled: source.conversation.isArchived,
    act: layout.length ? (action) => interactions.act(source, action) : press,
    suggest: (request) => interactions.suggest(source, request),
    isPending: (ids) => interactions.isPending(source, ids),
  });
}
