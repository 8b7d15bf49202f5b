import { expecting, PLACE_CHANGES } from './expectation.js';

/** @typedef {import('../store.js').Conversation} Conversation */
/** @typedef {import('./expectation.js').Expectation} Expectation */
/** A list of people, and the index that it reflects. @typedef {{all: {user: string, asOf?: number}[], index?: number}} Roster */

/** The writes that act on a channel or a person, and do not pass through the outbox. */
const CHECKED = new Set([
  'announcements', 'archive', 'default_channel', 'delete_channel', 'handle', 'hook', 'invite', 'leave', 'remove', 'rename', 'retention', 'subject',
  'tie', 'transfer', 'unarchive', 'group', 'mention', 'run_command', 'schedule',
  'connect_login', 'deactivate', 'delete_creations', 'delete_messages', 'disable_second_factor', 'display_name', 'email', 'end_sessions',
  'forget', 'guest', 'keep_account', 'mail_invitation', 'profile_field', 'reactivate', 'reinstate', 'role', 'twin',
]);

/** Says which conversation and which people the user has in front of them. */
export class Expectations {
  /** What the page showed when a dialog opened. @type {{places: Map<Conversation, Expectation>, roster: Roster} | undefined} */
  #held;
  #savedIndex;
  #client;

  /** @param {import('../client.js').Client} client @param {number} [peopleIndex] of the list that an earlier visit has saved */
  constructor(client, peopleIndex) {
    this.#client = client;
    this.#savedIndex = peopleIndex;
  }

  /** The index that the list of people reflects. @returns {number | undefined} */
  get peopleIndex() {
    return this.#client.people.index ?? this.#savedIndex;
  }

  /** A dialog goes on showing what it was opened for, while the page behind it follows the chat. @param {boolean} hasDialog */
  hold(hasDialog) {
    if (hasDialog === !!this.#held) return;
    this.#held = undefined;
    if (!hasDialog) return;
    const { store } = this.#client;
    const known = [...store.conversations.values()].filter(({ identity, about, id }) => identity || (about && id === store.shown));
    this.#held = { places: new Map(known.map((conversation) => [conversation, this.present(conversation)])), roster: this.#roster };
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear({ event, reason, write }) {
    if (event === 'restored') {
      this.#savedIndex = undefined;
      this.hold(false);
    }
    // The dialog tells the user, who may then go on.
    if (!write && PLACE_CHANGES.includes(reason)) this.hold(false);
  }

  /** What the page shows under a conversation's name now. @param {Conversation} conversation @returns {Expectation} */
  present(conversation) {
    const { identities } = this.#client;
    const { identity, isChannel, isPrivate, joined } = conversation;
    const known = identity ?? (joined ? identities.originOf(conversation.id) : undefined);
    if (known?.id) return { id: known.id, private: known.private };
    if (!isChannel) return { as_of: this.#whenSeen([conversation.name]) };
    return { private: !!isPrivate, as_of: this.#hasRead(conversation) ? this.indexOf(conversation) : undefined };
  }

  /** A channel of which the page has read nothing may be newer than any index that it knows. @param {Conversation} channel @returns {boolean} */
  #hasRead({ name, joined, feed }) {
    const { connection, directory } = this.#client;
    if (feed.loaded === 'yes' || connection.state !== 'online') return true;
    return !joined && !!directory.channels?.some(({ channel }) => channel === name);
  }

  /** The index as of which the page shows a conversation. @param {Conversation} conversation @returns {number} */
  indexOf({ may, heard, last }) {
    return Math.max(this.#client.connection.index, may?.index ?? 0, heard, last);
  }

  /** What the user means by a conversation. @param {Conversation} conversation @param {Record<string, any>} keys of the request @returns {Expectation} */
  ofPlace(conversation, { message, subject, text, target }) {
    const seen = this.#held?.places.get(conversation) ?? this.present(conversation);
    // Only a text has anything to fear from new readers, and a message is known by its link.
    return { id: seen.id, private: seen.private && (message ?? subject ?? text) !== undefined, as_of: target ? undefined : seen.as_of };
  }

  /** Returns the keys of a request that is sent at once, with what the user saw. @param {string} service @param {Record<string, any>} [given] @returns {object} */
  complete(service, { expect, ...keys } = {}) {
    const { store } = this.#client;
    if (!CHECKED.has(service)) return { ...keys, ...expecting(expect ?? {}) };
    const id = store.idOf(keys);
    const place = id ? this.ofPlace(store.get(id), keys) : {};
    const people = [keys.user, keys.other, keys.users].flat().filter(Boolean);
    if (people.length) {
      // The one index must hold for the channel too, unless that is known by its id.
      const indexes = [this.#whenSeen(people), ...(id && !place.id ? [place.as_of] : [])];
      place.as_of = indexes.every(Boolean) ? Math.max(...indexes.map(Number)) : undefined;
    }
    return { ...keys, ...expecting({ ...place, ...expect }) };
  }

  /** @returns {Roster} */
  get #roster() {
    return this.#held?.roster ?? { all: this.#client.people.all(), index: this.peopleIndex };
  }

  /** A name that the page has not listed was typed, and means whoever has it. @param {string[]} names @returns {number | undefined} */
  #whenSeen(names) {
    const { all, index } = this.#roster;
    const seen = names.map((name) => all.find(({ user }) => user.toLowerCase() === name.toLowerCase()));
    // A partial list may have got an account that is newer than its index.
    return index && seen.every(Boolean) ? Math.max(index, ...seen.map((person) => person?.asOf ?? 0)) : undefined;
  }
}
