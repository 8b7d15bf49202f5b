import { AccountNews } from './account-news.js';
import { Actions } from './actions.js';
import { MessageForms } from './blocks/message-forms.js';
import { Apps } from './bots/apps.js';
import { isArchiveLink, locateArchived } from './bots/archive-links.js';
import { Assistants } from './bots/assistants.js';
import { BotCommands } from './bots/commands.js';
import { Ephemerals } from './bots/ephemerals.js';
import { Homes } from './bots/homes.js';
import { Interactions } from './bots/interactions.js';
import { Modals } from './bots/modals.js';
import { Calls } from './calls/calls.js';
import { ChannelDetails } from './channel-details.js';
import { Connection } from './connection.js';
import { CustomEmoji } from './custom-emoji.js';
import { DeletedAccounts } from './deleted-accounts.js';
import { Directory } from './directory.js';
import { Drawer } from './drawer.js';
import { Endings } from './endings.js';
import { HAPPENINGS } from './entry.js';
import { isOvertaken, textSeenIn } from './expectations/expectation.js';
import { Expectations } from './expectations/expectations.js';
import { Identities } from './expectations/identities.js';
import { Features } from './features.js';
import { HeldMessages } from './files/held.js';
import { Uploads } from './files/uploads.js';
import { watchFollowing } from './following.js';
import { Handles } from './handles/handles.js';
import { Health } from './health.js';
import { inquire } from './inquiry.js';
import { KeptLists } from './kept-lists.js';
import { LinkedMessages } from './linked.js';
import { OwnMail } from './mail/own-mail.js';
import { Markers } from './markers.js';
import { migrate } from './migration.js';
import { BackgroundSending } from './offline/background.js';
import { DeviceCopy } from './offline/copy.js';
import { People } from './people.js';
import { isOption } from './polls/poll.js';
import { Preferences } from './preferences.js';
import { Presence } from './presence.js';
import { Preview } from './preview.js';
import { LinkPreviews } from './previews/previews.js';
import { toggleReaction } from './reactions.js';
import { Reading } from './reading.js';
import { Renewals } from './renewals.js';
import { Replay } from './replay.js';
import { Retention } from './retention.js';
import { RoleWatcher } from './roles.js';
import { SavedMessages } from './saved.js';
import { ScheduledMessages } from './scheduled/messages.js';
import { Search } from './search.js';
import { draftKeys } from './sections.js';
import { SilencedPeople } from './silenced.js';
import { isWithDeleted, Store } from './store.js';
import { Team } from './team.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./store.js').Conversation} Conversation */

/** The minimum time between two updates of the page, in milliseconds. */
const FRAME = 16;
/** How long changes are collected before they are saved, in milliseconds. */
const SAVING = 500;

/**
 * The chat as the page's elements use it: its state (`store`), and the user's actions.
 *
 * Dispatches `heard` for every event of the connection, `change` when the state has changed,
 * `news` for new messages, `notice` with a text for the user, `login` for each new
 * connection, `restored` when indexes have lost their meaning, `alias` with the id of the conversation that the shown name belongs to,
 * `draft` with the key of a draft that a message has returned to, and `session_rejected` when the session is no longer valid.
 */
export class Client extends EventTarget {
  #changing = false;
  #saving = false;
  #isOver = false;
  /** The number of missed messages that are new to this page. */
  #missed = 0;
  #replay;
  #hearFollowing = watchFollowing(this);
  /** What the user was when the page was loaded. */
  #firstRole;
  #roles;
  #lists;

  /**
   * @param {{user: string, admin: boolean, guest?: boolean, connect: () => import('./connection.js').Socket, shelf: import('./drawer.js').Shelf,
   *   fileTools: import('./files/uploads.js').FileTools, device?: import('./offline/copy.js').Device,
   *   sender?: import('./offline/background.js').Sender, tabShelf?: import('./drawer.js').Shelf}} options
   */
  constructor({ user, admin, guest, connect, shelf, fileTools, device, sender, tabShelf = shelf }) {
    super();
    this.user = user;
    this.#firstRole = { admin, guest };
    this.drawer = new Drawer(user, shelf);
    migrate(this.drawer);
    /** What only this tab keeps. It survives a reload. */
    this.tabDrawer = new Drawer(user, tabShelf);
    const { positions, conversations, lastRecord, people, peopleIndex, hasManyPeople } = this.drawer.get('state') ?? {};
    this.#replay = new Replay(lastRecord);
    /** @type {Connection} */
    const connection = new Connection({
      connect, drawer: this.drawer, positions, listener: (event) => this.#hear(event), inquire: (write) => inquire(this, write),
      complete: (service, keys) => this.expectations.complete(service, keys),
    });
    this.connection = connection;
    /** @type {Actions} */
    this.actions = new Actions(this);
    /** @type {SavedMessages} */
    this.saved = new SavedMessages(this);
    /** @type {import('./people.js').Chat} */
    const chat = { ask: (service, keys) => connection.ask(service, keys), changed: () => this.changed() };
    this.features = new Features(chat, (isUpgraded) => (isUpgraded ? this.#changedRules() : this.renewals.announce('start')));
    /** @type {Endings} */
    this.endings = new Endings(this);
    /** @type {People} */
    this.people = new People(chat, (gone, missing = []) => {
      this.store.dropMembers([...gone, ...missing]);
      this.deletedAccounts.forget(gone);
      this.endings.checkAccounts();
      this.#roles.check();
      this.channelDetails.checkOwner();
    }, people, user);
    if (hasManyPeople) this.people.assumeMany();
    this.#lists = new KeptLists((service, keys) => connection.askDirectly(service, keys), (answer) => this.features.confirm(answer));
    connection.divert = (service, keys) => (this.#isLarge ? this.#lists.ask(service, keys) : undefined);
    this.#roles = new RoleWatcher(this, () => this.#changedRules());
    this.directory = new Directory(chat);
    /** @type {CustomEmoji} */
    this.emoji = new CustomEmoji(this);
    /** @type {DeletedAccounts} */
    this.deletedAccounts = new DeletedAccounts(this);
    /** @type {ChannelDetails} */
    this.channelDetails = new ChannelDetails(this);
    /** @type {Preview} */
    this.preview = new Preview(this);
    const ask = (/** @type {object} */ keys) => connection.ask('messages', { ...keys, all_events: true }).finally(() => this.changed());
    this.store = new Store({
      user, saved: conversations, ask, recount: () => this.markers.refresh(), left: (channel) => this.endings.explain(channel),
      outlived: (conversation) => this.endings.succeed(conversation), nameOf: (name) => this.people.label(name),
    });
    /** @type {Identities} */
    this.identities = new Identities(this);
    /** @type {Expectations} */
    this.expectations = new Expectations(this, peopleIndex);
    /** @type {Markers} */
    this.markers = new Markers(this);
    /** @type {Reading} */
    this.reading = new Reading(this);
    this.presence = new Presence((service, keys) => connection.signal(service, keys), () => this.#draw());
    /** @type {Preferences} */
    this.preferences = new Preferences(this);
    /** @type {Uploads} */
    this.uploads = new Uploads(this, fileTools);
    /** @type {HeldMessages} */
    this.held = new HeldMessages(this);
    /** @type {Search} */
    this.search = new Search(this);
    /** @type {Retention} */
    this.retention = new Retention(this);
    /** @type {LinkedMessages} */
    this.linked = new LinkedMessages(this);
    /** @type {AccountNews} */
    this.accountNews = new AccountNews(this);
    /** @type {Team} */
    this.team = new Team(this);
    /** @type {Health} */
    this.health = new Health(this);
    /** @type {BotCommands} */
    this.commands = new BotCommands(this);
    /** @type {Apps} */
    this.apps = new Apps(this);
    /** @type {Assistants} */
    this.assistants = new Assistants(this);
    /** @type {MessageForms} */
    this.messageForms = new MessageForms(this);
    /** @type {Interactions} */
    this.interactions = new Interactions(this);
    /** @type {Modals} */
    this.modals = new Modals(this);
    /** @type {Homes} */
    this.homes = new Homes(this);
    /** @type {Ephemerals} */
    this.ephemerals = new Ephemerals(this);
    /** @type {Handles} */
    this.handles = new Handles(this);
    /** @type {ScheduledMessages} */
    this.scheduled = new ScheduledMessages(this);
    /** @type {SilencedPeople} */
    this.silenced = new SilencedPeople(this);
    /** @type {LinkPreviews} */
    this.linkPreviews = new LinkPreviews(this);
    /** @type {OwnMail} */
    this.mail = new OwnMail(this);
    /** @type {Calls} */
    this.calls = new Calls(this);
    /** @type {DeviceCopy} */
    this.copy = new DeviceCopy(this, device);
    /** @type {BackgroundSending} */
    this.background = new BackgroundSending(this, sender);
    /** @type {Renewals} */
    this.renewals = new Renewals(this);
  }

  /** Whether the user is an administrator. @returns {boolean} */
  get admin() {
    return !!this.#role.admin;
  }

  /** Whether the user is a guest, who sees only some channels and people. @returns {boolean} */
  get guest() {
    return !!this.#role.guest;
  }

  /** @returns {{admin?: boolean, guest?: boolean}} */
  get #role() {
    return (this.people.hasAnswer && this.people.get(this.user)) || this.#firstRole;
  }

  /** Whether the chat is so large that the page saves requests and events where it can. @returns {boolean} */
  get #isLarge() {
    return this.people.isPartial;
  }

  /** Whether the user wants no notifications of a conversation. @param {Conversation} conversation @returns {boolean} */
  isMuted(conversation) {
    return this.preferences.levelOf(conversation) === 'none';
  }

  /** The number of messages for the user and due reminders, without muted conversations. @param {string | null} [except] a conversation's id @returns {number} */
  waiting(except) {
    return this.store.waiting((conversation) => conversation.id === except || this.isMuted(conversation)) + this.markers.reminders.length;
  }

  /** @param {ChatEvent} event */
  #hear(event) {
    // Somebody else has logged in, in another tab of this browser.
    if (event.event === 'login' && event.user !== this.user) {
      this.connection.stop();
      event = { event: 'session_rejected' };
    }
    const { store } = this;
    const news = store.apply(event);
    this.#lists.hear(event);
    this.markers.hear(event);
    this.saved.hear(event);
    this.#hearFollowing(event);
    this.people.hear(event);
    this.emoji.hear(event);
    this.#roles.hear(event);
    this.endings.hear(event);
    this.identities.hear(event);
    this.expectations.hear(event);
    this.preferences.hear(event);
    this.search.hear(event);
    this.retention.hear(event);
    this.linked.hear(event);
    this.health.hear(event);
    this.interactions.hear(event);
    this.modals.hear(event);
    this.homes.hear(event);
    this.ephemerals.hear(event);
    this.handles.hear(event);
    this.assistants.hear(event);
    this.scheduled.hear(event);
    this.silenced.hear(event);
    this.linkPreviews.hear(event);
    this.mail.hear(event);
    this.calls.hear(event);
    this.deletedAccounts.hear(event);
    this.channelDetails.hear(event);
    this.renewals.hear(event);
    const gone = this.#replay.hear(event);
    if (gone && (!gone.channel || store.get(`#${gone.channel}`).joined)) this.#hear({ event: 'restored', index: event.index });
    if (news) this.dispatchEvent(new CustomEvent('news', { detail: news }));
    if (news && event.missed) this.#missed += 1;
    const id = store.idOf(event);
    const isShown = !!id && store.get(id).id === store.shown;
    switch (event.event) {
      case 'login':
        this.presence.reset();
        // In a large chat, the one request after `caught_up` confirms the version too.
        if (!this.features.hasAnswer || !this.#isLarge) this.features.refresh();
        if (!this.people.hasAnswer) this.people.refresh();
        if (!this.directory.channels) this.directory.refresh();
        break;
      case 'offline':
        this.presence.reset();
        break;
      case 'restored':
        this.#restored();
        break;
      case 'caught_up':
        this.#reportMissed();
        break;
      case 'message':
        if (id) this.presence.stopTyping(store.get(id), event.from);
        break;
      case 'happened':
        if (isShown && HAPPENINGS.includes(event.service)) this.loadRights(id);
        break;
      case 'typing':
        if (event.user) this.presence.startTyping(store.get(event.channel ? `#${event.channel}` : `@${event.user}`), event.thread ?? undefined, event.user);
        break;
      case 'presence':
        this.presence.online = new Set(event.online);
        break;
    }
    this.actions.hear(event);
    this.dispatchEvent(new CustomEvent('heard', { detail: event }));
    if (event.event === 'session_rejected' || event.event === 'login') this.dispatchEvent(new Event(event.event));
    this.changed();
  }

  /** The user has come back to the page. Other devices' signals of what was read, and of names and roles, may be lost. */
  wake() {
    // The gateway's heartbeat makes up for lost markers within seconds, which must do in a large chat.
    if (!this.#isLarge) this.markers.refresh();
    this.renewals.announce('gap');
    this.changed();
  }

  #reportMissed() {
    const missed = this.#missed;
    if (missed) this.notice((t) => t.missed(missed));
    this.#missed = 0;
  }

  /** Another role or cluster version may list other conversations, and give other rights. */
  #changedRules() {
    const { store } = this;
    this.markers.refresh();
    this.renewals.announce('gap');
    this.channelDetails.loadShown();
    if (store.shown) this.loadRights(store.shown);
  }

  /** The chat was restored from a backup, so an index may now be that of another message. */
  #restored() {
    this.actions.forgetIndexes();
    this.dispatchEvent(new Event('restored'));
    // At once, so that the elements drop their rows before new ones arrive under the same indexes.
    this.dispatchEvent(new Event('change'));
    this.notice((t) => t.restored);
  }

  /** Fetches what is shown and missing, updates the elements and saves the state. The last two happen once for many changes. */
  changed() {
    this.actions.update();
    this.markers.update();
    this.reading.update();
    this.held.update();
    this.#draw();
    if (this.#saving) return;
    this.#saving = true;
    setTimeout(() => this.save(), SAVING);
  }

  /** Updates no element before a promise is settled. @param {Promise<unknown>} moment @returns {Promise<void>} */
  async holdUpdates(moment) {
    this.#changing = true;
    await moment;
    this.#changing = false;
    this.#draw();
  }

  #draw() {
    if (this.#changing) return;
    this.#changing = true;
    setTimeout(() => {
      this.#changing = false;
      const { store } = this;
      const shown = store.shown ? store.get(store.shown) : undefined;
      const people = [shown, ...store.list().people].flatMap((one) => (one && !one.isChannel && !isWithDeleted(one) ? one.name : []));
      this.presence.watch([...this.presence.featured, ...people, ...this.presence.listed]);
      if (this.#isLarge || this.presence.hasFocus) this.presence.focusOn(shown);
      if (shown) for (const feed of store.feedsOf(shown)) feed.refresh();
      this.reading.update();
      this.markers.send();
      this.preview.follow();
      this.linked.update();
      this.dispatchEvent(new Event('change'));
    }, FRAME);
  }

  /**
   * Shows a text to the user, such as an error and how to resolve it.
   * @param {(t: import('./texts.js').Texts) => string} sentence
   */
  notice(sentence) {
    this.dispatchEvent(new CustomEvent('notice', { detail: sentence }));
  }

  /** Shows why an action has failed, if it does. @param {Promise<any>} action */
  attempt(action) {
    action.catch((error) => this.notice((t) => t.errorText(error)));
  }

  /** Saves the positions together with the conversations that belong to them, so that each message is news exactly once. */
  save() {
    if (this.#isOver) return;
    this.#saving = false;
    this.identities.update();
    const { positions } = this.connection;
    const { peopleIndex } = this.expectations;
    const conversations = this.store.save((conversation) => this.#hasUnsent(conversation));
    const hasManyPeople = this.people.isPartial || undefined;
    this.drawer.set('state', { positions, conversations, people: this.people.save(), peopleIndex, hasManyPeople, lastRecord: this.#replay.last });
  }

  /** @param {Conversation} conversation @returns {boolean} */
  #hasUnsent(conversation) {
    const hasDraft = draftKeys(this).some((key) => this.store.find(key.split('\n')[0]) === conversation);
    return hasDraft || this.actions.in(conversation).length > 0;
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
    this.calls.own?.hangUp();
    this.connection.stop();
    this.renewals.stop();
    this.uploads.end();
    this.search.forget();
    this.#isOver = true;
  }

  /** Ends the connection and deletes the user's data. */
  forget() {
    this.end();
    this.drawer.clear();
    this.tabDrawer.clear();
  }

  /**
   * Shows a conversation, and fetches its messages and details.
   * @param {string | null} id @param {import('./feed.js').Selection} [panel] what opens beside it @param {number} [found] the message to show
   * @param {boolean} [isRevisit] whether the user came by Back or a reload
   */
  show(id, panel, found, isRevisit = false) {
    const { store } = this;
    const before = store.shown;
    this.reading.lookAway();
    store.show(id, panel);
    this.reading.arrive(found, isRevisit);
    if (id) this.assistants.visit(store.get(id), panel?.thread);
    if (id && before !== store.shown) {
      const conversation = store.get(id);
      // No event says that a channel has another age, unless the user is in it.
      if (!conversation.joined) this.retention.refresh();
      if (conversation.isChannel) this.checkAbout(id);
      else if (this.people.hasAnswer) this.people.refresh();
      if (conversation.feed.loaded === 'yes') this.loadRights(id);
    }
    this.changed();
  }

  /** Finds the message that a link leads to. @param {string} link @returns {Promise<{id: string, thread?: number, found?: number}>} */
  async locate(link) {
    if (isArchiveLink(link)) return locateArchived(this, link);
    const page = await this.connection.ask('messages', { link, limit: 1 });
    return { id: this.store.idOf(page) ?? '', thread: page.root?.index, found: page.found };
  }

  /** Fetches what the user may do in a conversation. If that fails, the next page brings it. @param {string} id */
  loadRights(id) {
    return this.store.fetch(id, { limit: 1 }).catch(() => {});
  }

  /** Fetches a channel's details in case a signal was lost. @param {string} id */
  checkAbout(id) {
    this.channelDetails.check(this.store.get(id));
  }

  /** Fetches a channel's members, subject and present name. @param {string} id @returns {Promise<void>} */
  loadAbout(id) {
    return this.channelDetails.load(id);
  }

  /**
   * Whether the servidor lets the user do something in a conversation, or to one of its messages.
   * @param {Conversation} conversation @param {string} action @param {Entry} [entry]
   */
  may({ may }, action, entry) {
    if (!may) return false;
    if (!entry) return may.here.includes(action);
    if (entry.index === Infinity || entry.deleted) return false;
    if (this.isAuthor(entry)) return may.own.includes(action);
    return may.others.includes(action) || (may.departed.includes(action) && this.people.hasDeparted(entry, this.guest));
  }

  /** Whether the user wrote a message. A hook may have had the name before. @param {Entry} entry @returns {boolean} */
  isAuthor(entry) {
    return entry.own && this.people.hasAccount(entry);
  }

  /**
   * @param {string} id @param {string} message @param {number} [thread] @param {import('./files/uploads.js').Upload[]} [uploads]
   * @param {boolean} [alsoToChannel] whether a reply also appears in its conversation
   * @param {{at?: string, repeat?: import('./scheduled/recurrence.js').Recurrence, preview?: false, chat?: {empty?: boolean}}} [extras]
   *   with a time, the chat sends it then
   */
  say(id, message, thread, uploads = [], alsoToChannel = false, { repeat, ...extras } = {}) {
    const reply = thread && { reply_to: thread, ...(alsoToChannel && { also_to_channel: true }) };
    const conversation = this.store.get(id);
    const service = extras.at ? 'schedule' : conversation.isChannel ? 'publish' : 'message';
    const link = thread ? this.store.feedsOf(conversation).flatMap(({ entries }) => entries).find(({ index }) => index === thread)?.link : undefined;
    const follows = conversation.feed.entries.findLast((entry) => !entry.service)?.timestamp;
    const start = service === 'message' && !thread && this.assistants.keysFor(conversation, extras.chat);
    const write = this.actions.add(id, { service, message, ...reply, ...extras, ...start }, { uploads: uploads.map(({ key }) => key), link, follows, repeat });
    if (write) this.assistants.expect(write);
    this.uploads.release(uploads);
  }

  /** @param {string} id @param {Entry} entry @param {string} message */
  edit(id, entry, message) {
    const { index: target, text } = entry;
    const failed = this.connection.outbox.writes.filter(({ request, failure }) => failure && request.service === 'edit' && request.target === target);
    for (const { request } of failed) this.discard(request.request_id);
    // The entry shows the text of a failed edit in place of its own, unless its own is newer.
    const undo = failed.find((write) => !isOvertaken(write))?.undo ?? (typeof text === 'string' ? { service: 'edit', target, message: text } : undefined);
    this.actions.add(id, { service: 'edit', target, message }, { ...textSeenIn(entry), undo });
  }

  /** Gives a reaction, or takes it back if the entry shows it. @param {string} id @param {Entry} entry @param {string} emoji */
  react(id, entry, emoji) {
    for (const keys of toggleReaction(entry, emoji, this)) {
      const isVote = !keys.remove && isOption(entry, emoji);
      this.actions.add(id, { service: 'react', ...keys }, isVote ? textSeenIn(entry) : { link: entry.link });
    }
  }

  /** Pins a message, or unpins it if the entry is pinned. @param {string} id @param {Entry} entry */
  pin(id, { index: target, link, pinned = false }) {
    this.actions.add(id, { service: 'pin', target, remove: pinned }, { link });
  }

  /** @param {string} id @param {Entry} entry */
  delete(id, entry) {
    this.actions.add(id, { service: 'delete', target: entry.index }, textSeenIn(entry));
  }

  /** Removes one file from a message. @param {string} id @param {Entry} entry @param {string} file */
  detach(id, { index: target, link }, file) {
    this.actions.add(id, { service: 'detach', target, file }, { link });
  }

  /** The user's writes in a conversation that have not arrived as events, in order. @param {Conversation} conversation */
  writes(conversation) {
    return this.actions.in(conversation);
  }

  /** Sends a failed write again. @param {string} request_id */
  retry(request_id) {
    const write = this.connection.outbox.find(request_id);
    if (write) this.connection.outbox.retry(write);
    this.connection.sendNext();
    this.changed();
  }

  /** Discards a failed write. @param {string} request_id */
  discard(request_id) {
    const write = this.connection.outbox.find(request_id);
    if (write) this.connection.outbox.remove(write);
    for (const upload of write ? this.uploads.inWrite(write) : []) this.uploads.remove(upload);
    this.changed();
  }

  /**
   * Changes a channel, for example with `join`, `invite` or `rename`.
   * @param {string} service @param {string} channel @param {object} [keys]
   */
  async change(service, channel, keys) {
    await this.connection.ask(service, { channel, ...keys });
    this.directory.refresh();
    await Promise.all([this.loadAbout(`#${channel}`), this.loadRights(`#${channel}`)]);
  }

  /** Creates a channel and joins it. @param {string} channel @param {boolean} isPrivate */
  async create(channel, isPrivate) {
    await this.connection.ask('channel', { channel, private: isPrivate });
    await this.connection.ask('join', { channel });
    this.directory.refresh();
  }

  /** Finds or creates the private conversation with these people. @param {string[]} users @returns {Promise<string>} its id */
  async gather(users) {
    if (users.length === 1) return `@${users[0]}`;
    const { channel } = await this.connection.ask('group', { users });
    await this.change('join', channel);
    return `#${channel}`;
  }

  /** Throws without a connection. It keeps a read that the user waits for from hanging. A write needs no such check. */
  requireConnection() {
    this.connection.requireReachable();
  }
}
