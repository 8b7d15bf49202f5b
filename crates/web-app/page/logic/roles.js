import { throttle } from './throttle.js';

/** The events after which other people may share a channel with the user. Signals are not repeated after a lost connection. */
const MEMBERSHIPS = ['joined', 'left', 'member_joined', 'member_left', 'caught_up'];
/** The minimum time between two fetches of rights, in milliseconds. */
const PAUSE = 1000;

/** Notices when roles or a guest's memberships change the user's rights. No record of a conversation announces such a change. */
export class RoleWatcher {
  /** The user's role, and who is a guest, in the last list of people. @type {{role: string, guests: string[]} | undefined} */
  #known;
  #client;
  #changed;
  #checkRights;

  /** @param {import('./client.js').Client} client @param {() => void} changed is called when the user has another role */
  constructor(client, changed) {
    this.#client = client;
    this.#changed = changed;
    this.#checkRights = throttle(async () => {
      if (client.store.shown) await client.loadRights(client.store.shown);
    }, PAUSE);
  }

  /** The other person of the shown conversation, if the user sees them. @returns {import('./people.js').Person | undefined} */
  get #partner() {
    const { store: { shown }, people } = this.#client;
    return shown?.startsWith('@') ? people.get(shown.slice(1)) : undefined;
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event, service }) {
    if (!MEMBERSHIPS.includes(event) && !(event === 'happened' && ['invite', 'remove'].includes(service))) return;
    const { guest, store } = this.#client;
    if (store.shown?.startsWith('@') && (guest || this.#partner?.guest)) this.#checkRights();
  }

  /** Compares a new list of people with the one before. */
  check() {
    const { people, user } = this.#client;
    const { admin, guest } = people.get(user) ?? {};
    const [before, partner] = [this.#known, this.#partner];
    const role = admin ? 'admin' : guest ? 'guest' : 'member';
    this.#known = { role, guests: people.all().flatMap((person) => (person.guest ? person.user : [])) };
    if (!before) return;
    if (before.role !== role) this.#changed();
    else if (partner && before.guests.includes(partner.user) !== !!partner.guest) this.#checkRights();
  }
}
