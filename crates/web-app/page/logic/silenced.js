import { isMessage } from './pending.js';

/** @typedef {import('./store.js').Conversation} Conversation */
/** Somebody whom a message does not notify at this hour, as the reply to it says. @typedef {{user: string, until?: string, may_notify: boolean, isNotified?: boolean}} Silenced */

/** Somebody who has written within this time is still in the conversation, and needs no notification. In milliseconds. */
const PRESENT = 2 * 60_000;
/** The refusals after which another attempt is pointless. */
const FINAL = ['notify_anyway_forbidden', 'notified_anyway_today', 'no_such_message'];

/** Whom the user's latest message in each conversation has not notified. */
export class SilencedPeople {
  /** @type {Map<Conversation, {target: number, people: Silenced[]}>} */
  #latest = new Map();
  /** The last message that each person has written while the page was open. @type {Map<string, {conversation: Conversation, index: number, at: number}>} */
  #written = new Map();
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {import('./connection.js').ChatEvent} event any event of the connection */
  hear(event) {
    const { store, actions } = this.#client;
    const { write, outcome, index, silenced = [] } = event;
    if (event.event === 'restored') {
      this.#latest.clear();
      this.#written.clear();
    }
    if (write && isMessage(write) && outcome === 'stored') this.#latest.set(actions.conversationOf(write), { target: index, people: silenced });
    if (event.event === 'message' && !event.bot) {
      this.#written.set(event.from, { conversation: store.get(store.idOf(event) ?? ''), index, at: event.missed ? 0 : Date.now() });
    }
    if (event.event === 'happened' && event.service === 'delete') {
      for (const [conversation, { target }] of this.#latest) if (target === event.target) this.forget(conversation);
    }
  }

  /** Those who are still silenced, and have not answered. @param {Conversation} conversation @returns {Silenced[]} */
  in(conversation) {
    const { target = 0, people = [] } = this.#latest.get(conversation) ?? {};
    return people.filter(({ user, until }) => {
      const last = this.#written.get(user);
      const isPresent = last?.conversation === conversation && (last.index > target || Date.now() - last.at < PRESENT);
      return !isPresent && !(until && Date.parse(until) <= Date.now());
    });
  }

  /** @param {Conversation} conversation */
  forget(conversation) {
    this.#latest.delete(conversation);
  }

  /** @param {Conversation} conversation @param {Silenced} person @returns {Promise<void>} */
  async notifyAnyway(conversation, person) {
    const client = this.#client;
    // A double click must not end in the refusal of its second half.
    person.may_notify = false;
    client.changed();
    try {
      await client.connection.ask('notify_anyway', { target: this.#latest.get(conversation)?.target, user: person.user });
      person.isNotified = true;
    } catch (/** @type {any} */ failure) {
      person.may_notify = !FINAL.includes(failure.reason);
      throw failure;
    } finally {
      client.changed();
    }
  }
}
