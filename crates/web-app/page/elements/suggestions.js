/** What the text field offers after `@`, `#`, `:` and `/`. */
import { meetingService } from '../logic/call-room.js';
import { wordFor } from '../logic/commands.js';
import { findEmoji, inTone } from '../logic/emoji.js';
import { complete } from '../logic/text.js';
import { t } from '../settings.js';
import { shortcutSuggestions } from './bot/shortcuts.js';
import { allEmoji, loadEmoji, nameOf } from './emoji-picker.js';
import { suggestChannels, suggestPeople } from './name-suggestions.js';
import { drawEmoji } from './picture.js';

/**
 * `text` replaces what was begun, and then `run` is called. Enter takes a suggestion that `isVague` only after the user has moved to it.
 * @typedef {{text: string, label: string, image: Node | string, kind?: string, guest?: boolean, hint?: string, isVague?: boolean, run?: () => void}} Suggestion
 */
/** @typedef {{client: import('../logic/client.js').Client, conversation: import('../logic/store.js').Conversation, thread?: number, hasCommands?: boolean}} Place */
/**
 * Suggests for what follows a sign. Better suggestions may be pending.
 * @typedef {(begun: string) => {suggestions: Suggestion[], isPending?: boolean}} Suggester
 */

const SUGGESTED = 6;
/** A chat can have a thousand commands. */
const MOST_COMMANDS = 50;

/** Begins the suggestions after a sign. @param {Place} place @param {string} sign @returns {Suggester} */
export function suggesterFor(place, sign) {
  refresh(place, sign);
  if (sign === '@') return suggestPeople(place);
  if (sign === '#') return suggestChannels(place);
  if (sign === ':') return (begun) => ({ suggestions: emoji(place, begun) });
  return (begun) => ({ suggestions: place.hasCommands ? commands(place, begun.toLowerCase()) : [] });
}

/**
 * Fetches what can follow a sign. Somebody may have joined, or created a channel, without this page hearing of it.
 * @param {Place} place @param {string} sign
 */
function refresh({ client, conversation, hasCommands }, sign) {
  if (sign === '/' && hasCommands) client.commands.refresh();
  if (sign === '#') client.directory.refresh();
  if (sign === ':') client.emoji.refresh();
  if (sign === ':') loadEmoji().then(() => client.changed());
  if (sign === '@') client.handles.refresh();
  if (sign !== '@' || !conversation.isChannel) return;
  client.checkAbout(conversation.id);
  client.people.refresh();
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
  const taken = complete(client.commands.all, begun, ({ name }) => name).filter(({ bot }) => !client.people.get(bot)?.removed);
  const offered = Object.entries({ ...t.writing.commands, ...t.everyday.commands }).flatMap(([kind, [usual, hint]]) => {
    const word = usual.startsWith(begun, 1) ? usual.slice(1) : begun.length > 1 && wordFor(kind, begun);
    return word && works[kind] !== false && !taken.some(({ name }) => name === word) ? { text: `/${word} `, label: `/${word}`, image: '', hint } : [];
  });
  const ofBots = taken.map(({ name, description, bot }) =>
    ({ text: `/${name} `, label: `/${name}`, image: '', kind: 'bot', hint: [client.people.inSentence(bot), description].filter(Boolean).join(' · ') }));
  const found = complete([...offered, ...ofBots], begun, ({ label }) => label.slice(1));
  return [...found, ...shortcutSuggestions(client, begun)].slice(0, MOST_COMMANDS);
}
