import { h, icon } from '../dom.js';
import { colourOf, HUES, initialsOf } from '../logic/initials.js';
import { t } from '../settings.js';
import { picture } from './picture.js';

/** @typedef {'hash' | 'lock' | 'archive' | 'people' | 'person' | 'online' | 'bot'} SymbolKind */

/** @param {import('../logic/client.js').Client} client @param {string} user @returns {SymbolKind} */
export function kindOfPerson({ presence, people }, user) {
  const { bot, removed } = people.get(user) ?? {};
  return bot ? 'bot' : presence.online.has(user) && !removed ? 'online' : 'person';
}

/** @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} conversation @returns {SymbolKind} */
export function kindOf(client, { isChannel, name, group, isArchived, isPrivate }) {
  if (!isChannel) return kindOfPerson(client, name);
  return group ? 'people' : isArchived ? 'archive' : isPrivate ? 'lock' : 'hash';
}

/** The mark after a bot's name. It is an element of its own, which no name can imitate. @param {string | undefined} kind @returns {HTMLElement | false} */
export const botTag = (kind) => kind === 'bot' && h('span', { class: 'bot-tag' }, t.tokens.mark);

/** The same for a guest. @param {boolean | undefined} isGuest @returns {HTMLElement | false} */
export const guestTag = (isGuest) => !!isGuest && h('span', { class: 'guest-tag' }, t.accounts.guest.mark);

/** The same for a deactivated account. @param {boolean | undefined} isDeactivated @returns {HTMLElement | false} */
export const deactivatedTag = (isDeactivated) => !!isDeactivated && h('span', { class: 'deactivated-tag' }, t.team.people.removed);

/** A person's picture, over initials on a colour that depends only on the name. @param {string} name @param {string} [id] of the picture */
export function avatar(name, id) {
  const isDeleted = name === t.team.deletedAccount;
  const colour = colourOf(name);
  const isPale = !isDeleted && colour >= HUES;
  const look = { class: isPale ? 'avatar pale' : 'avatar', 'aria-hidden': 'true', 'data-colour': isDeleted ? null : colour % HUES };
  return h('span', look, isDeleted ? '?' : initialsOf(name), id && picture(id, ''));
}

/** @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} conversation @returns {boolean} */
export const isWithGuest = ({ people }, { isChannel, name }) => !isChannel && !!people.get(name)?.guest;

/** The id of the picture of a private conversation. @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} conversation */
export const pictureOf = ({ people }, { isChannel, name }) => (isChannel ? undefined : people.pictureOf(name));

/**
 * The picture before the name of a conversation or a person.
 * @param {SymbolKind | 'plus' | 'thread' | 'search' | 'link' | 'bolt'} kind @param {string} name @param {string} [id] of the person's picture @returns {Element}
 */
export function drawSymbol(kind, name, id) {
  if (kind === 'bot') return h('span', { class: 'avatar bot', 'aria-hidden': 'true' }, icon('bot'), id && picture(id, ''));
  if (kind !== 'person' && kind !== 'online') return icon(kind);
  const dot = kind === 'online' && h('span', { class: 'online', role: 'img', 'aria-label': t.online, title: t.online });
  return h('span', { class: 'portrait' }, avatar(name, id), dot);
}
