/** The blocks of a bot's message, form or Home tab, as the gateway sends them. */

/** @typedef {{markdown: string, tree?: import('../entry.js').TextNode[]}} Formatted */
/** @typedef {{label: string, value: string, text?: Formatted, description?: Formatted, group?: string, url?: string, proof?: string}} Choice */
/** @typedef {'people' | 'bots' | 'public' | 'private' | 'groups'} ConversationKind */
/**
 * A button, a menu or a field. The core's `Element` explains the keys.
 * @typedef {{type: string, action_id: string, label?: string, description?: string, style?: string, url?: string, visible_to?: string[],
 *   confirm?: {title?: string, text?: string, confirm?: string, deny?: string}, warns?: boolean, focus?: boolean, initial?: string[],
 *   options?: Choice[], multiple?: boolean, max_choices?: number, multiline?: boolean, min_length?: number, max_length?: number,
 *   decimal?: boolean, min?: string, max?: string, triggers?: string[], include?: ConversationKind[], default_to_current?: boolean,
 *   responds?: boolean, time_zone?: string}} BlockElement
 */
/**
 * @typedef {{type: string, block_id?: string, text?: Formatted, fields?: Formatted[], texts?: Formatted[], label?: string, hint?: string,
 *   url?: string, color?: string, optional?: boolean, dispatch?: boolean, accessory?: BlockElement, element?: BlockElement,
 *   elements?: BlockElement[]}} Block
 */
/** @typedef {Block[]} Layout */
/** An element in its block. `key` stands for its two ids. @typedef {{key: string, block_id: string, block: Block, element: BlockElement}} Field */
/** One block with controls, or a run of blocks without any. @typedef {{key: string, blocks: Block[], attachment?: Block, isFirst: boolean}} Part */

/** Whether people type its value. @param {BlockElement} element @returns {boolean} */
export const isTyped = ({ type }) => ['text', 'number', 'email', 'url'].includes(type);

/** Whether it only sends actions, and has no value in between. @param {BlockElement} element @returns {boolean} */
export const isPressed = ({ type }) => ['button', 'overflow', 'feedback'].includes(type);

/** @param {BlockElement} element @returns {number} */
export const mostValues = ({ type, multiple, max_choices }) => (multiple || type === 'checkboxes' ? max_choices ?? Infinity : 1);

/** @param {BlockElement} menu @param {ConversationKind} kind @returns {boolean} */
export const includes = ({ include }, kind) => !include || include.includes(kind);

/** @param {Field} field @returns {boolean} */
export const sendsActions = ({ block }) => block.type !== 'input' || !!block.dispatch;

/** @param {Block} block @returns {Field[]} */
export function fieldsOf(block) {
  const { block_id = '' } = block;
  const elements = [block.accessory ?? block.element ?? block.elements ?? []].flat();
  return elements.map((element) => ({ key: JSON.stringify([block_id, element.action_id]), block_id, block, element }));
}

/**
 * Splits a layout into parts whose keys survive an update. Long runs of text can then be folded without hiding a control.
 * @param {Layout} layout @returns {Part[]}
 */
export function partsOf(layout) {
  /** @type {Part[]} */
  const parts = [];
  /** @type {Map<string, number>} */
  const counts = new Map();
  let attachment;
  for (const block of layout) {
    if (block.type === 'attachment') {
      attachment = block;
      continue;
    }
    const last = parts.at(-1);
    const isFirst = last?.attachment !== attachment;
    const name = fieldsOf(block).length ? `block ${block.block_id}` : 'text';
    if (name === 'text' && !isFirst && last?.key.startsWith(name)) {
      last.blocks.push(block);
      continue;
    }
    counts.set(name, (counts.get(name) ?? 0) + 1);
    parts.push({ key: `${name} ${counts.get(name)}`, blocks: [block], attachment, isFirst });
  }
  return parts;
}

/**
 * Turns a number as the user writes it into the bot's form, and back. The two signs change places, so a mark for thousands stays a mistake.
 * @param {string} number @param {string} decimalSign of the user's language @returns {string}
 */
export const swapDecimalSign = (number, decimalSign) => [...number]
  .map((character) => (character === '.' ? decimalSign : character === decimalSign ? '.' : character)).join('');
