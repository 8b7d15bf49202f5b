import { avatar, h, icon } from '../dom.js';
import { t } from '../settings.js';

/** @typedef {'hash' | 'lock' | 'archive' | 'people' | 'person' | 'online'} SymbolKind */

/** @param {import('../logic/client.js').Client} client @param {string} user @returns {SymbolKind} */
export const kindOfPerson = ({ presence, people }, user) => (presence.online.has(user) && !people.get(user)?.removed ? 'online' : 'person');

/** @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} conversation @returns {SymbolKind} */
export function kindOf(client, { isChannel, name, group, isArchived, isPrivate }) {
  if (!isChannel) return kindOfPerson(client, name);
  return group ? 'people' : isArchived ? 'archive' : isPrivate ? 'lock' : 'hash';
}

/** The picture before the name of a conversation or a person. @param {SymbolKind | 'plus' | 'thread' | 'search' | 'link'} kind @param {string} name @returns {Element} */
export function drawSymbol(kind, name) {
  if (kind !== 'person' && kind !== 'online') return icon(kind);
  const dot = kind === 'online' && h('span', { class: 'online', role: 'img', 'aria-label': t.online, title: t.online });
  return h('span', { class: 'portrait' }, avatar(name), dot);
}
