import { refresher } from '../refresher.js';
import { PASSING } from '../request-error.js';
import { draftKeys } from '../sections.js';
import { isListed, isWithDeleted } from '../store.js';
import { changeBetween, PLACE_CHANGES } from './expectation.js';

/** @typedef {import('../connection.js').ChatEvent} ChatEvent */
/** @typedef {import('../store.js').Conversation} Conversation */
/** @typedef {import('./expectation.js').Identity} Identity */
/** What a draft was begun for. That of an edit has the fingerprint of the message's text. @typedef {Identity & {fingerprint?: number}} Origin */

/** The most names in one request. */
const MOST_NAMES = 200;
const ORIGIN = 'origin:';

/** The keys of `ids` that ask about some conversations. @param {Conversation[]} conversations @returns {{channels: string[], users: string[]}} */
const namesOf = (conversations) => ({
  channels: conversations.filter(({ isChannel }) => isChannel).map(({ name }) => name),
  users: conversations.filter(({ isChannel }) => !isChannel).map(({ name }) => name),
});

/** Reads the answer to `ids`. @param {ChatEvent} answer @param {import('../store.js').Store} store @returns {Map<Conversation | undefined, Identity>} */
function identitiesIn({ ids }, store) {
  const identities = new Map();
  for (const { user, id } of ids.users) identities.set(store.find(`@${user}`), { id });
  for (const found of ids.channels) identities.set(store.find(`#${found.channel}`), { id: found.id, private: found.private });
  return identities;
}

/** Knows which channel or account is behind the name of each of the user's conversations, and which one each draft was begun for. */
export class Identities {
  /** The conversations that the chat was asked about since they may have changed. @type {WeakSet<Conversation>} */
  #checked = new WeakSet();
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.refresh = refresher(client, () => this.#fetch());
  }

  /** @param {ChatEvent} event */
  hear({ event, service, reason, channel, user }) {
    const { connection, store } = this.#client;
    if (event === 'left' || event === 'caught_up') {
      this.#noteDrafts();
      for (const conversation of store.conversations.values()) if (!conversation.joined) conversation.identity = undefined;
    }
    if (PLACE_CHANGES.includes(reason)) this.outdate();
    // A channel may be replaced so fast that the user never seems to have left it.
    const isAdmitted = (event === 'member_joined' || service === 'invite') && user === this.#client.user;
    // A new connection repeats `joined` for each channel, and the renewals after it check them all.
    if (isAdmitted || (event === 'joined' && !connection.isReturning) || service === 'make_public') this.#doubt(`#${channel}`);
    if (event === 'person') this.#doubt(`@${user}`);
  }

  /** Any name may have passed to another channel or account. */
  outdate() {
    this.#checked = new WeakSet();
    this.refresh();
  }

  /** Follows new conversations and drafts. */
  update() {
    this.#noteDrafts();
    if (this.#unchecked().length) this.refresh();
  }

  /** @param {string} draft its key, without `draft:` @returns {Origin | undefined} */
  originOf(draft) {
    return this.#client.drawer.get(ORIGIN + draft);
  }

  /** @param {string} draft @param {Origin} [origin] without one, the draft is for the conversation as it is now */
  setOrigin(draft, origin) {
    this.#client.drawer.set(ORIGIN + draft, origin);
  }

  /** How a conversation has changed since a draft was begun. @param {Conversation} conversation @param {string} draft */
  changeSince({ identity, isChannel }, draft) {
    return identity && changeBetween(this.originOf(draft) ?? {}, identity, isChannel);
  }

  /** @param {string} id of a conversation */
  #doubt(id) {
    const conversation = this.#client.store.find(id);
    if (conversation && this.#checked.delete(conversation) && this.#client.connection.takesWrites) this.refresh();
  }

  /** Gives each new draft its origin, and removes those of drafts that are gone. */
  #noteDrafts() {
    const { drawer, store } = this.#client;
    const drafts = draftKeys(this.#client);
    for (const key of drawer.keys(ORIGIN)) if (!drafts.includes(key.slice(ORIGIN.length))) drawer.set(key, undefined);
    for (const draft of drafts) {
      const { identity, isPrivate } = store.find(draft.split('\n')[0]) ?? {};
      const origin = this.originOf(draft);
      if (identity && !origin?.id) this.setOrigin(draft, { ...identity, ...origin });
      else if (isPrivate && !origin) this.setOrigin(draft, { private: true });
    }
  }

  /** @returns {Conversation[]} */
  #unchecked() {
    const { connection, store } = this.#client;
    if (!connection.takesWrites) return [];
    const isInUse = (/** @type {Conversation} */ one) => one.joined && !isWithDeleted(one) && (isListed(one) || one.id === store.shown);
    return [...store.conversations.values()].filter((conversation) => isInUse(conversation) && !this.#checked.has(conversation));
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const client = this.#client;
    const asked = this.#unchecked().slice(0, MOST_NAMES);
    if (!asked.length) return;
    for (const conversation of asked) this.#checked.add(conversation);
    const answer = await client.connection.ask('ids', namesOf(asked)).catch((failure) => {
      if (PASSING.has(failure.reason)) this.#checked = new WeakSet();
      throw failure;
    });
    const found = identitiesIn(answer, client.store);
    this.#noteDrafts();
    for (const conversation of asked.filter(({ joined }) => joined)) {
      const before = conversation.identity;
      conversation.identity = found.get(conversation) ?? before;
      if (conversation.isChannel && before && before.id !== conversation.identity?.id) client.loadAbout(conversation.id);
    }
  }
}
