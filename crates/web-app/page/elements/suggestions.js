/** What the text field offers after `@`, `#`, `:` and `/`. */
import { icon } from '../dom.js';
import { meetingService } from '../logic/call-room.js';
import { wordFor } from '../logic/commands.js';
import { complete } from '../logic/completion.js';
import { findEmoji, inTone } from '../logic/emoji.js';
import { t } from '../settings.js';
import { statusText } from './away-note.js';
import { shortcutSuggestions } from './bot/shortcuts.js';
import { allEmoji, loadEmoji, nameOf } from './emoji-picker.js';
import { handleSuggestion } from './handles/writing.js';
import { drawEmoji } from './picture.js';
import { drawSymbol } from './symbol.js';

/**
 * `text` replaces what was begun, and then `run` is called. Enter takes a suggestion that `isVague` only after the user has moved to it.
 * @typedef {{text: string, label: string, image: Node | string, kind?: string, guest?: boolean, hint?: string, isVague?: boolean, run?: () => void}} Suggestion
 */
/** @typedef {{client: import('../logic/client.js').Client, conversation: import('../logic/store.js').Conversation, thread?: number, hasCommands?: boolean}} Place */

const SUGGESTED = 6;
/** A chat can have a thousand commands. */
const MOST_COMMANDS = 50;

/** @param {Place} place @param {string} sign @param {string} begun @returns {Suggestion[]} */
export function suggestionsFor(place, sign, begun) {
  if (sign === '@') return people(place, begun);
  if (sign === '#') return channels(place, begun);
  if (sign === '/') return place.hasCommands ? commands(place, begun.toLowerCase()) : [];
  return sign === ':' ? emoji(place, begun) : [];
}

/**
 * Fetches what can follow a sign. Somebody may have joined, or created a channel, without this page hearing of it.
 * @param {Place} place @param {string} sign
 */
export function refreshSuggestions({ client, conversation, hasCommands }, sign) {
  if (sign === '/' && hasCommands) client.commands.refresh();
  if (sign === '#') client.directory.refresh();
  if (sign === ':') client.emoji.refresh();
  if (sign === ':') loadEmoji().then(() => client.changed());
  if (sign === '@') client.handles.refresh();
  if (sign !== '@' || !conversation.isChannel) return;
  client.checkAbout(conversation.id);
  client.people.refresh();
}

/** The members, the words for all of them, the handles, and then the rest of the chat. @param {Place} place @param {string} begun @returns {Suggestion[]} */
function people({ client, conversation, thread }, begun) {
  const { isChannel, about, name } = conversation;
  const query = begun.normalize('NFKC');
  const searchesMembers = !!begun && !!about && (!!about.unlisted || client.people.isPartial);
  const sought = searchesMembers ? client.people.search({ query, channel: name, limit: 2 * SUGGESTED }) : undefined;
  if (begun && isChannel) client.people.seek(query);
  // Asking for the label of each member would fetch them all.
  const known = (about?.users ?? []).filter((user) => !begun || !client.people.isPartial || client.people.has(user));
  const members = new Set(isChannel ? [...known, ...sought?.users ?? []] : [name]);
  // Until the chat has answered, a member could be taken for an outsider.
  const knowsMembers = !!about && (!about.unlisted || !!sought);
  const others = begun && isChannel && knowsMembers ? client.people.active().map(({ user }) => user).filter((user) => !members.has(user)) : [];
  const callsAll = isChannel && !thread;
  const words = new Map(Object.entries(callsAll ? t.composer.everybody : {}));
  // The English words also work in other languages.
  if (callsAll && begun) for (const [n, word] of ['all', 'here'].entries()) words.set(word, Object.values(t.composer.everybody)[n]);
  const listed = [...members].filter((user) => begun || user !== client.user);
  const handles = client.handles.all.map(({ handle }) => handle);
  const names = [...new Set([...(begun ? listed : listed.slice(0, SUGGESTED)), ...words.keys(), ...handles, ...others])];
  return complete(names, begun, (user) => [user, client.people.label(user)]).slice(0, SUGGESTED + 2).map((user) => {
    const text = `@${user} `;
    if (words.has(user) && !members.has(user)) return { text, label: `@${user}`, image: icon('people'), hint: words.get(user) };
    const handle = client.handles.find(user);
    if (handle) return handleSuggestion(handle);
    const label = client.people.label(user);
    const { bot, guest } = client.people.get(user) ?? {};
    const kind = bot ? 'bot' : 'person';
    const hint = [!members.has(user) ? t.composer.notHere : label !== user && `@${user}`, statusText(client.people.statusOf(user))].filter(Boolean).join(' · ');
    return { text, label, kind, guest, image: drawSymbol(kind, label, client.people.pictureOf(user)), hint };
  });
}

/** @param {Place} place @param {string} begun @returns {Suggestion[]} */
function channels({ client }, begun) {
  // Enter must send a text that ends in the number of an issue.
  if (/^\d+$/.test(begun)) return [];
  const titles = (begun ? client.directory.around(begun) : client.directory.channels ?? []).filter(({ archived }) => !archived).map(({ channel, title }) => title ?? channel);
  return complete(titles, begun, (title) => [title]).slice(0, SUGGESTED).map((title) => ({ text: `#${title} `, label: title, image: icon('hash') }));
}

/** @param {Place} place @param {string} begun @returns {Suggestion[]} */
function emoji({ client }, begun) {
  // ":D", ":-D" and ":80" begin no name of a standard emoji.
  const custom = begun.length > 1 ? client.emoji.catalog : [];
  const all = /^(\p{L}.|[+-]1)/u.test(begun) ? [...custom, ...allEmoji()] : custom.filter(({ name }) => name.startsWith(begun));
  return findEmoji(all, begun).slice(0, SUGGESTED).map((item) => {
    const text = inTone(item, client.drawer.get('tone'));
    // Enter must send `:xD` and `:id`, and also `:set`, which is only the end of "sunset".
    const names = [...item.codes, item.name, item.word ?? ''];
    const isInside = names.some((name) => name.includes(begun)) && !complete(names, begun, (name) => [name]).length;
    return { text: `${text} `, label: nameOf(item), image: drawEmoji(text, item.file), isVague: isInside || !/^[+-]1|^\p{L}../u.test(begun) };
  });
}

/** The commands that work here. @param {Place} place @param {string} begun @returns {Suggestion[]} */
function commands({ client, conversation, thread }, begun) {
  const { isChannel } = conversation;
  /** @type {Record<string, boolean>} */
  const works = {
    call: !!meetingService.template || client.calls.isAvailable, join: !client.guest, leave: isChannel, subject: isChannel, who: isChannel,
    unmute: !!thread || client.isMuted(conversation),
  };
  for (const right of ['invite', 'rename', 'remove', 'archive']) works[right] = client.may(conversation, right);
  const taken = client.commands.all.filter(({ name, bot }) => name.startsWith(begun) && !client.people.get(bot)?.removed);
  const offered = Object.entries({ ...t.writing.commands, ...t.everyday.commands }).flatMap(([kind, [usual, hint]]) => {
    const word = usual.startsWith(begun, 1) ? usual.slice(1) : begun.length > 1 && wordFor(kind, begun);
    return word && works[kind] !== false && !taken.some(({ name }) => name === word) ? { text: `/${word} `, label: `/${word}`, image: '', hint } : [];
  });
  const ofBots = taken.map(({ name, description, bot }) =>
    ({ text: `/${name} `, label: `/${name}`, image: '', kind: 'bot', hint: [client.people.inSentence(bot), description].filter(Boolean).join(' · ') }));
  const found = complete([...offered, ...ofBots], `/${begun}`, ({ label }) => [label]);
  return [...found, ...shortcutSuggestions(client, begun)].slice(0, MOST_COMMANDS);
}
