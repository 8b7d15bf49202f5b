import { Connection } from './connection.js';
import { Drawer } from './drawer.js';
import { Features } from './features.js';
import { Replay } from './replay.js';
import { Store } from './store.js';

/** @typedef {import('./store.js').Entry} Entry */

/** The number of messages fetched at a time. */
const PAGE = 60;
const LARGEST_PAGE = 200;
/** The number of channels whose details are fetched in parallel. */
const FEW = 4;
/** The minimum time between two updates of the page, in milliseconds. */
const FRAME = 16;
/** How long changes are collected before they are saved, in milliseconds. */
const SAVING = 500;

/**
 * The chat as the page's elements use it: its state (`store`), and the user's actions.
 *
 * Dispatches `change` when the state has changed, `news` for new messages, `notice` with a text for the user, `login` for each new
 * connection, and `session_rejected` when the session is no longer valid.
 */
export class Client extends EventTarget {
  #changing = false;
  #saving = false;
  #isOver = false;
  #isLearning = false;
  #isDiscovering = false;
  /** Whether the user's private conversations are known. A new browser has to find them once. */
  #hasDiscovered = false;
  /** The number of missed messages that are new to this page. */
  #missed = 0;
  /** @type {string[]} */
  #users = [];
  #replay;

  /**
   * @param {{user: string, admin: boolean, connect: () => import('./connection.js').Socket, shelf: import('./drawer.js').Shelf}} options
   */
  constructor({ user, admin, connect, shelf }) {
    super();
    this.user = user;
    this.admin = admin;
    this.drawer = new Drawer(user, shelf);
    const { positions, conversations, lastRecord, hasDiscovered = false } = this.drawer.get('state') ?? {};
    this.#hasDiscovered = hasDiscovered;
    this.#replay = new Replay(lastRecord);
    this.features = new Features(() => this.connection.ask('features'), () => this.#draw());
    this.store = new Store({ user, saved: conversations });
    this.connection = new Connection({ connect, drawer: this.drawer, positions, listener: (event) => this.#hear(event) });
  }

  /** @param {import('./connection.js').ChatEvent} event */
  #hear(event) {
    // Somebody else has logged in, in another tab of this browser.
    if (event.event === 'login' && event.user !== this.user) {
      this.connection.stop();
      event = { event: 'session_rejected' };
    }
    const news = this.store.apply(event);
    const gone = this.#replay.hear(event);
    if (gone && (!gone.channel || this.store.get(`#${gone.channel}`).joined)) this.#hear({ event: 'restored', index: event.index });
    if (event.event === 'restored') this.#restored();
    if (news) this.dispatchEvent(new CustomEvent('news', { detail: news }));
    if (news && event.missed) this.#missed += 1;
    if (event.event === 'joined') this.#learn();
    // The store has forgotten the entries of the shown conversation, since some were missing.
    const { shown } = this.store;
    if (shown && this.store.get(shown).loaded === 'no') this.loadOlder(shown);
    if (event.event === 'caught_up') {
      if (!this.#hasDiscovered) this.#discover();
      const missed = this.#missed;
      if (missed) this.notice((t) => t.missed(missed));
      this.#missed = 0;
    }
    if (event.write) this.#hearAnswer(event.write, event);
    if (event.event === 'session_rejected' || event.event === 'login') this.dispatchEvent(new Event(event.event));
    this.changed();
  }

  /** The chat was restored from a backup, so an index may now be that of another message. */
  #restored() {
    for (const { request } of this.connection.outbox.writes) {
      if (request.target) this.discard(request.request_id);
    }
    // At once, so that the elements drop their rows before new ones arrive under the same indexes.
    this.dispatchEvent(new Event('change'));
    if (this.store.shown?.startsWith('#')) this.loadAbout(this.store.shown);
    this.notice((t) => t.restored);
  }

  /** @param {import('./outbox.js').Write} write @param {import('./connection.js').ChatEvent} answer */
  #hearAnswer({ request, failure }, { index, outcome }) {
    const { service, request_id, channel, dst: to, message: text } = request;
    if (service === 'delete' && failure) {
      this.discard(request_id);
      this.notice((t) => t.errorText(failure));
    } else if (service !== 'delete' && outcome === 'stored') {
      // The record itself may arrive later. Until then, this one keeps its place on the screen.
      const timestamp = new Date().toISOString();
      this.store.apply({ event: 'message', index, from: this.user, own: true, channel, to, text, timestamp, request_id });
    }
  }

  /** Finds the user's private conversations. If that fails or the page is closed meanwhile, it begins again with the next connection. */
  async #discover() {
    if (this.#isDiscovering) return;
    this.#isDiscovering = true;
    try {
      for (let before, more = true, pages = 0; more && pages < 20; pages++) {
        const page = await this.connection.ask('history', { before, limit: LARGEST_PAGE });
        this.store.discover(page.messages);
        this.changed();
        more = page.more;
        before = Math.min(...page.messages.map(({ index }) => index));
      }
      this.#hasDiscovered = true;
      this.changed();
    } catch (failure) {
      console.warn('the private conversations were not found', failure);
    } finally {
      this.#isDiscovering = false;
    }
  }

  /** Finds out which of the user's channels are private, if that is unknown. */
  async #learn() {
    if (this.#isLearning) return;
    this.#isLearning = true;
    const unknown = () => this.store.list().channels.filter(({ isPrivate }) => isPrivate === null).slice(0, FEW);
    for (let some = unknown(); some.length; some = unknown()) await Promise.all(some.map(({ id }) => this.loadAbout(id)));
    this.#isLearning = false;
  }

  /** Updates the elements and saves the state. Both happen once for many changes. */
  changed() {
    this.#draw();
    if (this.#saving) return;
    this.#saving = true;
    setTimeout(() => this.save(), SAVING);
  }

  #draw() {
    if (this.#changing) return;
    this.#changing = true;
    setTimeout(() => {
      this.#changing = false;
      this.dispatchEvent(new Event('change'));
    }, FRAME);
  }

  /**
   * Shows a text to the user, such as an error and how to resolve it.
   * @param {(t: typeof import('../texts/pt-BR.js').default) => string} sentence
   */
  notice(sentence) {
    this.dispatchEvent(new CustomEvent('notice', { detail: sentence }));
  }

  /** Saves the positions together with the counters that belong to them, so that each message is counted exactly once. */
  save() {
    if (this.#isOver) return;
    this.#saving = false;
    const [positions, conversations] = [this.connection.positions, this.store.save()];
    this.drawer.set('state', { positions, conversations, lastRecord: this.#replay.last, hasDiscovered: this.#hasDiscovered });
  }

  /**
   * Adopts the state saved by another tab. It is not saved again, since the tabs would then answer each other for ever.
   * @param {{conversations: Record<string, any>}} state
   */
  merge({ conversations }) {
    this.store.merge(conversations);
    this.#draw();
  }

  /**
   * Ends the connection. The saved state is kept for the next login, but no longer changed: if the user has logged out in another tab, that
   * tab has just deleted everything.
   */
  end() {
    this.connection.stop();
    this.#isOver = true;
  }

  /** Ends the connection and deletes the user's data. */
  forget() {
    this.end();
    this.drawer.clear();
  }

  /** Shows a conversation, and fetches its messages and details. @param {string | null} id */
  show(id) {
    this.store.show(id);
    if (id) {
      const conversation = this.store.get(id);
      if (!conversation.joined) this.store.forgetEntries(id);
      if (conversation.loaded === 'no' || conversation.loaded === 'failed') this.loadOlder(id);
      if (conversation.isChannel) this.loadAbout(id);
    }
    this.changed();
  }

  /** Fetches older messages, or the newest if there are none yet. @param {string} id */
  async loadOlder(id) {
    const conversation = this.store.get(id);
    if (conversation.loaded === 'loading' || !conversation.more) return;
    const isFirst = conversation.loaded !== 'yes';
    const place = conversation.isChannel ? { channel: conversation.name } : { with: conversation.name };
    // The first page should include all unread messages.
    const limit = isFirst ? Math.min(LARGEST_PAGE, Math.max(PAGE, conversation.unread + 20)) : PAGE;
    conversation.loaded = 'loading';
    try {
      const before = isFirst ? undefined : conversation.entries[0]?.index;
      this.store.addHistory(id, /** @type {any} */ (await this.connection.ask('history', { ...place, before, limit })));
    } catch (/** @type {any} */ error) {
      conversation.loaded = 'failed';
      conversation.failure = error;
    }
    this.changed();
  }

  /** Fetches a channel's members and subject. @param {string} id */
  async loadAbout(id) {
    const conversation = this.store.get(id);
    try {
      const { subject, owner, private: isPrivate, users } = await this.connection.ask('about', { channel: conversation.name });
      Object.assign(conversation, { isPrivate, about: { subject, owner, users } });
      this.changed();
    } catch {
      // The conversation can be read without these details.
      conversation.isPrivate ??= false;
    }
  }

  /** @param {string} id @param {string} message */
  say(id, message) {
    const { isChannel, name } = this.store.get(id);
    if (isChannel) this.connection.write('publish', { channel: name, message });
    else this.connection.write('message', { dst: name, message });
    this.store.markRead(id);
    this.store.get(id).line = null;
    this.changed();
  }

  /** The user's messages in a conversation that the chat has not confirmed yet. @param {string} id */
  pending(id) {
    const conversation = this.store.get(id);
    const confirmed = new Set(conversation.entries.slice(-50).map(({ own, request_id }) => own && request_id));
    return this.connection.outbox.writes.filter(({ request: { service, request_id, channel, dst } }) =>
      service !== 'delete' && !confirmed.has(request_id) && this.store.get(channel ? `#${channel}` : `@${dst}`) === conversation);
  }

  /** Whether the user may delete an entry. @param {Entry} entry */
  mayDelete({ own, text, channel }) {
    const owns = !!channel && this.store.get(`#${channel}`).about?.owner === this.user;
    return text !== null && (own || owns || this.admin);
  }

  /** @param {string} id @param {Entry} entry */
  delete(id, { index: target }) {
    const { isChannel, name } = this.store.get(id);
    this.connection.write('delete', isChannel ? { target, channel: name } : { target, dst: name });
    this.changed();
  }

  /** Sends a failed message again. @param {string} request_id */
  retry(request_id) {
    const write = this.connection.outbox.find(request_id);
    if (write) this.connection.outbox.retry(write);
    this.connection.sendNext();
    this.changed();
  }

  /** Discards a failed message. @param {string} request_id */
  discard(request_id) {
    const write = this.connection.outbox.find(request_id);
    if (write) this.connection.outbox.remove(write);
    this.changed();
  }

  /**
   * Changes a channel: `join`, `leave`, `subject`, `invite` or `remove`.
   * @param {string} service @param {string} channel @param {object} [keys]
   */
  async change(service, channel, keys) {
    await this.connection.ask(service, { channel, ...keys });
    await this.loadAbout(`#${channel}`);
    this.changed();
  }

  /** Creates a channel and joins it. @param {string} channel @param {boolean} isPrivate */
  async create(channel, isPrivate) {
    await this.connection.ask('channel', { channel, private: isPrivate });
    await this.connection.ask('join', { channel });
  }

  /**
   * Passes all user names to `use`: first the known ones, then the current ones when they arrive.
   * @param {(users: string[]) => void} use
   */
  async users(use) {
    if (this.#users.length) use(this.#users);
    this.#users = (await this.connection.ask('users')).users;
    use(this.#users);
  }
}
