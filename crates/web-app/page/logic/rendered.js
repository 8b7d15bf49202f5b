import { seekMentioned } from './mentions.js';
import { withDisplayNames } from './tree.js';

/**
 * Asks the gateway for the tree of a text that is not sent. It fails without a connection.
 * @param {import('./client.js').Client} client @param {string} text @returns {Promise<import('./entry.js').TextNode[]>}
 */
export async function treeOf({ connection, people, handles }, text) {
  seekMentioned(people, text);
  if (people.isPartial) await people.searched();
  const lower = text.toLowerCase();
  const isNamed = (name = '') => !!name && lower.includes(`@${name.split(' ')[0].toLowerCase()}`);
  const named = people.active().filter(({ user, display_name }) => isNamed(user) || isNamed(display_name));
  const mentions = [...named.map(({ user }) => user), ...handles.namedIn(text).map(({ handle }) => handle)];
  const { tree } = await connection.askOnce('preview', { text, mentions });
  return withDisplayNames(tree, named);
}
