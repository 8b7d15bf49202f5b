/** What pickers offer: the user's own conversations, and the channels and people that finders find. */
import { channelFinder, nameOf } from '../logic/finder/channels.js';
import { areSame, untilSettled } from '../logic/finder/finder.js';
import { peopleFinder } from '../logic/finder/people.js';
import { isolate, keyOf } from '../logic/names.js';
import { jobOf } from '../logic/profiles.js';
import { summarize } from '../logic/sections.js';
import { isWithDeleted, titleOf } from '../logic/store.js';
import { go } from '../navigation.js';
import { t } from '../settings.js';
import { readSign, searchItems } from './option-list.js';
import { unreadText } from './sidebar-row.js';
import { isWithGuest, kindOf, pictureOf } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('./option-list.js').Item} Item */
/** @typedef {import('../logic/finder/finder.js').Found<Item>} Found */
/**
 * The parts of a picker's list, in the order that equally good items have. An item's `key` is the id of its conversation.
 * @typedef {object} Parts
 * @property {() => Item[]} [first]
 * @property {import('../logic/finder/channels.js').ChannelScope} [channels]
 * @property {import('../logic/finder/people.js').PeopleScope} [people]
 * @property {() => Item[]} [last]
 * @property {(item: Item) => Partial<Item>} [adapt]  What differs from an item that opens its conversation.
 */

/** @param {string} account @param {import('../logic/people.js').Person} [person] @returns {string} */
const hintOf = (account, person) => [account, jobOf(person)].filter(Boolean).join(' · ');

/** @param {Client} client @param {import('../logic/store.js').Conversation} conversation @returns {Item} */
export function conversationItem(client, conversation) {
  const { id, name, group, isChannel } = conversation;
  const title = titleOf(conversation);
  const summary = summarize(client, conversation);
  const [thread] = summary.marked;
  const account = !isChannel && title !== name && !isWithDeleted(conversation) ? isolate(`@${name}`) : '';
  const person = isChannel ? undefined : client.people.get(name);
  const hint = summary.marked.length ? unreadText(summary) : summary.isMuted ? t.team.muted : hintOf(account, person);
  const [kind, picture, guest] = [kindOf(client, conversation), pictureOf(client, conversation), isWithGuest(client, conversation)];
  const removed = !!person?.removed;
  const alias = group ? `${group.join(', ')},` : isWithDeleted(conversation) ? undefined : name;
  return { key: id, kind, picture, guest, removed, name: title, alias, hint, person, choose: () => go(id, { thread }) };
}

/** @param {Client} client @param {import('../logic/finder/people.js').Account} person @returns {Item} */
function personItem({ people }, person) {
  const { user, bot, guest, removed, hook, avatar: picture } = person;
  const name = hook ? user : people.label(user);
  const hint = hintOf(name === user ? '' : isolate(`@${user}`), person);
  return { key: `@${user}`, kind: bot ? 'bot' : 'person', picture, guest, removed, name, alias: user, hint, person, choose: () => go(`@${user}`) };
}

/** @param {Client} client @param {import('../logic/directory.js').Listing} listing @returns {Item} */
function channelItem(client, listing) {
  const { channel, archived, members } = listing;
  const key = `#${channel}`;
  const own = client.store.find(key);
  if (own?.joined) return { ...conversationItem(client, own), hint: own.isArchived ? t.browse.archived : t.browse.joined };
  const hint = archived ? t.browse.archived : members ? t.about.members(members) : '';
  const kind = archived ? 'archive' : listing.private ? 'lock' : 'hash';
  return { key, kind, name: nameOf(listing), alias: channel, hint, choose: () => go(key) };
}

/** Whether a finder of channels counts an item. @param {Item} item */
const isChannel = ({ kind }) => kind === 'hash' || kind === 'lock' || kind === 'archive';
/** The same for one of active people. @param {Item} item */
const isPerson = ({ key, alias, removed }) => !!alias && key === `@${alias}` && !removed;

/**
 * Counts the matches that a finder has not listed, and that no other part of the list shows.
 * @param {Found} found @param {Item[]} own @param {string} query
 */
function countUnlisted({ items, total }, own, query) {
  // Results with typos are only a hint, of which a picker shows a few.
  if (total === items.length || !searchItems(items.slice(0, 1), query).length) return 0;
  const listed = new Set(items.map(({ key = '' }) => keyOf(key)));
  return Math.max(0, total - items.length - searchItems(own, query).filter(({ key = '' }) => !listed.has(keyOf(key))).length);
}

export class Offers {
  /** The latest offer, and what it was made of. @type {{typed: string, limit: number, basis: unknown[]} | undefined} */
  #latest;
  #client;
  #parts;
  #channels;
  #people;

  /** @param {Client} client @param {Parts} parts */
  constructor(client, parts) {
    this.#client = client;
    this.#parts = parts;
    this.#channels = parts.channels && channelFinder(client, { similar: true, ...parts.channels });
    this.#people = parts.people && peopleFinder(client, { similar: true, byProfile: true, ...parts.people });
    // Somebody may have joined, or created a channel, without this page hearing of it.
    if (parts.channels) client.directory.refresh();
    if (parts.people) client.people.refresh();
  }

  /** Each finder gives its best items up to the limit, so the best of all are among them. @param {string} typed @param {number} limit */
  find(typed, limit) {
    const client = this.#client;
    const { first = () => [], last = () => [], adapt } = this.#parts;
    const { query } = readSign(typed);
    const { channels, people, basis } = this.#search(typed, limit);
    this.#latest = { typed, limit, basis };
    const [before, after] = [first(), last()];
    const results = [
      channels && { ...channels, items: channels.items.map((listing) => channelItem(client, listing)), counts: isChannel },
      people && { ...people, items: people.items.map((account) => personItem(client, account)), counts: isPerson },
    ].flatMap((found) => found ?? []);
    const seen = new Set();
    const items = [...before, ...results.flatMap((found) => found.items), ...after]
      .filter(({ key = '' }) => !seen.has(keyOf(key)) && seen.add(keyOf(key))).map((item) => ({ ...item, ...adapt?.(item) }));
    const unlisted = results.reduce((sum, found) => sum + countUnlisted(found, [...before, ...after].filter(found.counts), query), 0);
    const { state, failure } = results.find((found) => found.state === 'pending') ?? results.find((found) => found.state !== 'known') ?? {};
    return { items, unlisted, state, failure };
  }

  /** @param {string} typed @param {number} limit */
  #search(typed, limit) {
    const { sign, query } = readSign(typed);
    const channels = sign === '@' ? undefined : this.#channels?.find(query, limit);
    const people = sign === '#' ? undefined : this.#people?.find(query, limit);
    return { channels, people, basis: [channels, people, this.#client.people.version] };
  }

  /**
   * Redraws while an element is on the page, but only if the results change. Items must not move under the pointer with every message.
   * @param {Element} element @param {() => void} redraw
   */
  follow(element, redraw) {
    const check = () => {
      const latest = this.#latest;
      if (!element.isConnected) this.#client.removeEventListener('change', check);
      else if (latest && !areSame(latest.basis, this.#search(latest.typed, latest.limit).basis)) redraw();
    };
    this.#client.addEventListener('change', check);
  }

  /** Waits for the chat's answer, but not for long. @param {() => boolean} isPending @returns {Promise<void>} */
  settled(isPending) {
    return untilSettled(this.#client, isPending);
  }
}
