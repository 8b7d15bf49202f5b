/** What the text field offers after `@` and `#`. */
import { icon } from '../dom.js';
import { channelFinder, nameOf, UNARCHIVED } from '../logic/finder/channels.js';
import { peopleFinder } from '../logic/finder/people.js';
import { complete, FIT, NameQuery } from '../logic/text.js';
import { t } from '../settings.js';
import { statusText } from './away-note.js';
import { handleSuggestion } from './handles/writing.js';
import { drawSymbol } from './symbol.js';

/** @typedef {import('./suggestions.js').Place} Place */
/** @typedef {import('./suggestions.js').Suggestion} Suggestion */
/** @typedef {import('./suggestions.js').Suggester} Suggester */

const SUGGESTED = 6;
/** The words for all members come on top of these. */
const MOST_PEOPLE = SUGGESTED + 2;

/** The members, the words for all of them, the handles, and then the rest of the chat. @param {Place} place @returns {Suggester} */
export function suggestPeople({ client, conversation, thread }) {
  const { people, handles } = client;
  const { isChannel, name } = conversation;
  const members = isChannel ? peopleFinder(client, { channel: conversation }, MOST_PEOPLE) : undefined;
  const outsiders = isChannel ? peopleFinder(client, { outside: conversation }, MOST_PEOPLE) : undefined;
  const namesOf = (/** @type {string} */ user) => [user, people.has(user) ? people.label(user) : undefined];
  return untilNothingFits((begun) => {
    const [inside, outside] = [members?.find(begun), begun ? outsiders?.find(begun) : undefined];
    const here = inside?.items.map(({ user }) => user) ?? (people.get(name)?.removed ? [] : [name]);
    const words = crowdWords(isChannel && !thread, begun);
    const listed = begun ? here : here.filter((user) => user !== client.user).slice(0, SUGGESTED);
    const others = outside?.items.map(({ user }) => user) ?? [];
    const names = [...new Set([...listed, ...words.keys(), ...handles.all.map(({ handle }) => handle), ...others])];
    const [firstWord] = begun.split(' ');
    const isMention = (/** @type {string} */ word) => people.has(word) || words.has(word.toLowerCase()) || !!handles.find(word);
    const suggestions = complete(names, begun.trim(), namesOf).slice(0, MOST_PEOPLE).map((user) => {
      const hint = here.includes(user) ? undefined : words.get(user);
      if (hint) return { text: `@${user} `, label: `@${user}`, image: icon('people'), hint };
      const handle = handles.find(user);
      if (handle) return handleSuggestion(handle);
      // Enter must send "@ana ok", although there is an Ana Maria Okada.
      const isVague = firstWord !== begun && isMention(firstWord) && new NameQuery(begun).fit(namesOf(user)) > FIT.phrase;
      return { ...personSuggestion(client, user, here.includes(user)), isVague };
    });
    return { suggestions, isPending: [inside, outside].some((found) => found?.state === 'pending') };
  });
}

/** The words that call all members, with their hints. @param {boolean} work @param {string} begun @returns {Map<string, string>} */
function crowdWords(work, begun) {
  const words = new Map(work ? Object.values(t.composer.everybody) : []);
  // The English words also work in other languages.
  if (work && begun) for (const [word, [, hint]] of Object.entries(t.composer.everybody)) words.set(word, hint);
  return words;
}

/** @param {Place['client']} client @param {string} user @param {boolean} isHere @returns {Suggestion} */
function personSuggestion({ people }, user, isHere) {
  const label = people.label(user);
  const { bot, guest } = people.get(user) ?? {};
  const kind = bot ? 'bot' : 'person';
  const hint = [isHere ? label !== user && `@${user}` : t.composer.notHere, statusText(people.statusOf(user))].filter(Boolean).join(' · ');
  return { text: `@${user} `, label, kind, guest, image: drawSymbol(kind, label, people.pictureOf(user)), hint };
}

/** @param {Place} place @returns {Suggester} */
export function suggestChannels({ client }) {
  const channels = channelFinder(client, { kinds: UNARCHIVED }, SUGGESTED);
  return untilNothingFits((begun) => {
    // Enter must send a text that ends in the number of an issue.
    if (/^\d+$/.test(begun)) return { suggestions: [] };
    const { items, state } = channels.find(begun);
    const titles = complete(items, begun.trim(), ({ channel, title }) => [title, channel]).map(nameOf);
    // Enter must send "#dev ok", although there is a #dev-okrs.
    const isVague = (/** @type {string} */ title) => begun.trim().includes(' ') && new NameQuery(begun).fit([title]) > FIT.phrase;
    const suggestions = titles.map((title) => ({ text: `#${title} `, label: title, image: icon('hash'), isVague: isVague(title) }));
    return { suggestions, isPending: state === 'pending' };
  });
}

/**
 * Stops searching once some whole words fit no name, since the sentence after a mention is none.
 * @param {Suggester} suggest @returns {Suggester}
 */
function untilNothingFits(suggest) {
  /** @type {string | undefined} */
  let unfitting;
  return (begun) => {
    if (unfitting && begun.startsWith(`${unfitting} `)) return { suggestions: [] };
    const offer = suggest(begun);
    unfitting = offer.isPending || offer.suggestions.length ? undefined : begun.trim();
    return offer;
  };
}
