/** The copy of a message, which is sent in place of a forward to people who may not read the original. */
import { ACTIVE } from './finder/people.js';
import { fenceFor } from './formatting.js';
import { editable, referencesOf, withClosedBlock } from './forwards.js';
import { SILENCER, WORD_LETTER } from './mentions.js';
import { keyOf } from './names.js';
import { CODE, flawOf } from './outgoing.js';
import { isRoom } from './store.js';

/** @typedef {import('./entry.js').TextNode} TextNode */
/** @typedef {import('./store.js').Conversation} Conversation */

/** An at sign before something that could be a name. */
const ANY_SIGN = /(?<!\u2060)[@＠](?=[^\s@])/gu;
/** The same outside e-mail addresses and paths. */
const SIGN = new RegExp(String.raw`(?<!${WORD_LETTER}|/)${ANY_SIGN.source}`, 'gu');
/** Code and addresses get copied, so no invisible character must get into them. */
const EXACT = new RegExp(String.raw`${CODE.source}|https?://[!-~]+`, 'gm');
/** A quotation cannot hold these. */
const UNQUOTABLE = ['block', 'table', 'verbatim'];

/**
 * Why some readers of one conversation could not read a message of another.
 * @param {Pick<import('./client.js').Client, 'user' | 'people'>} client @param {Conversation} from @param {Conversation} to
 * @param {string[]} [found] what `findOutsiders` has returned @returns {'partners' | 'members' | 'guests' | undefined}
 */
export function limitOf({ user, people }, from, to, found) {
  if (from === to) return undefined;
  const insiders = new Set([user, ...membersOf(from)]);
  const outsiders = found ?? membersOf(to).filter((reader) => !insiders.has(reader));
  if (isPublic(from)) return outsiders.some((reader) => people.get(reader)?.guest) ? 'guests' : undefined;
  // Without its details, a channel may have anybody in it.
  const isOpen = to.isChannel && (isPublic(to) || !to.about || (!found && !!to.about.unlisted));
  if (!isOpen && !outsiders.length) return undefined;
  return isRoom(from) ? 'members' : 'partners';
}

/**
 * The details of a large channel list only some members. So the chat is asked for a reader of `to` who could not read `from`.
 * @param {Pick<import('./client.js').Client, 'connection' | 'features'>} client @param {Conversation} from @param {Conversation} to
 * @returns {Promise<string[] | undefined>} at most one, or nothing if the details tell
 */
export async function findOutsiders({ connection, features }, from, to) {
  if (!from.isChannel || !(from.about?.unlisted || to.about?.unlisted)) return undefined;
  // An older servidor ignores `outside`, and answers with any member.
  if (to.isChannel && !features.knowsFilters) return undefined;
  /** @param {object} keys @returns {Promise<string[]>} */
  const find = async (keys) => (await connection.ask('find_people', keys)).people.map((/** @type {{user: string}} */ { user }) => user);
  if (to.isChannel) return find({ channel: to.name, outside: from.name, kinds: isPublic(from) ? ['guest'] : ACTIVE, others: true, limit: 1 });
  const members = await find({ channel: from.name, query: to.name });
  return members.map(keyOf).includes(keyOf(to.name)) ? [] : [to.name];
}

/** @param {Conversation} conversation @returns {boolean} */
const isPublic = (conversation) => isRoom(conversation) && !conversation.isPrivate;

/** @param {Conversation} conversation @returns {string[]} */
const membersOf = ({ isChannel, about, name }) => (isChannel ? about?.users ?? [] : [name]);

/** A name as Markdown that formats nothing by itself, and calls nobody. @param {string} name @returns {string} */
export function literalName(name) {
  if (!/[*~`[@＠]|(?:^|[^\p{L}\p{N}])_|_$/u.test(name)) return `**${name}**`;
  const fence = fenceFor(name, 1);
  return `${fence} ${name} ${fence}`;
}

/**
 * The messages that a copy consists of. It is one, unless the original leaves no room for the words before it.
 * @param {string} comment @param {string} heading says who wrote it @param {{text?: string | null, tree?: TextNode[]}} original
 * @returns {string[]}
 */
export function copyTexts(comment, heading, original) {
  const { own, complete } = editable(original);
  const { words } = referencesOf(original);
  const text = silence(own, words);
  const isQuotable = !!text && !nodesOf(words).some((node) => typeof node !== 'string' && UNQUOTABLE.includes(node.type));
  const introduction = [withClosedBlock(comment), heading].filter(Boolean).join('\n\n');
  const body = complete(isQuotable ? text.replace(/^/gm, '> ') : text);
  const whole = [introduction, body].filter(Boolean).join('\n\n');
  return flawOf(whole) ? [introduction, complete(text)] : [whole];
}

/** Keeps the mentions in a text from calling anybody, while it reads the same. @param {string} text @param {TextNode[]} tree @returns {string} */
function silence(text, tree) {
  const exact = [...text.matchAll(EXACT)];
  const isProse = (/** @type {number} */ at) => !exact.some((found) => found.index <= at && at < found.index + found[0].length);
  const signs = [...text.matchAll(SIGN)].map(({ index }) => index).filter(isProse);
  // The tree has the last word on what is code. If it has more signs in its prose, it is safer to silence all.
  const inTree = nodesOf(tree).flatMap((node) => [...proseOf(node).matchAll(SIGN)]);
  if (inTree.length > signs.length + text.split(SILENCER).length - 1) return text.replace(ANY_SIGN, `${SILENCER}$&`);
  return text.replace(SIGN, (sign, at) => (signs.includes(at) ? SILENCER + sign : sign));
}

/** @param {TextNode} node @returns {string} */
function proseOf(node) {
  if (typeof node === 'string') return node;
  return node.type === 'mention' ? node.text ?? '' : '';
}

/** All nodes of a tree, without the labels of links. @param {TextNode[]} nodes @returns {TextNode[]} */
const nodesOf = (nodes) => nodes.flatMap((node) => (typeof node === 'string' || node.type === 'link' ? [node] : [node, ...nodesOf(node.children ?? [])]));
