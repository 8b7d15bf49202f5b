import { placeOfAddress, routeTo } from '../route.js';
import { summaryOf } from './files/display.js';
import { gistOf } from './forwards.js';
import { LateCalls } from './late-calls.js';
import { labelOf } from './store.js';
import { within } from './waits.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/**
 * Which message a notification is about, and for whom. Pushes hold the same. If `index` is that of a reminder or an edit, `reminder` or
 * `late` is that of its message.
 * @typedef {{route: string, index: number, user: string, reminder?: number, late?: number}} Subject
 */
/**
 * What the page's own sound and notice need besides.
 * @typedef {object} Call
 * @property {string} key  The same in all tabs.
 * @property {number} message  The message's index.
 * @property {string} from
 * @property {string} address  Leads to the message.
 * @property {() => boolean} isOver  Whether it was read or silenced since.
 */
/**
 * What gets the user's attention: the system's notifications, and the page's sound and notice.
 * @typedef {object} Tray
 * @property {(title: string, body: string, subject: Subject, call: Call) => void} show
 * @property {(index: number, body: string) => void} [revise]  A message was edited.
 * @property {(key: string) => void} [silence]  A message has arrived in the open conversation or thread.
 * @property {(isObsolete: (subject: Subject) => boolean) => void} close
 * @property {string} forwarded  The word for a forward, in the user's language.
 */

/** The most letters in a notification's text. */
const LONGEST = 1000;
/**
 * How long after reading the shown notifications are looked at, in milliseconds. Chromium forgets a notification that is listed while it
 * appears, so this happens neither at once nor at every change.
 */
const SOON = 700;
/** When they are looked at again, for pushes that were on their way. */
const LATER = 20_000;
/** The most messages that wait for the servidor's counts. */
const MOST_WAITING = 1000;
/** How long a message with a keyword waits for the counts to mark it, in milliseconds. After a lost signal, the next heartbeat brings them. */
const MARK_DELAY = 30_000;
/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 5000;
/** How long a notification waits for the display name of its author, in milliseconds. */
const NAME_PATIENCE = 1000;

/** Notifies of messages while the page is open, and closes notifications that are no longer needed. */
export class Notifier {
  /** The messages that the page cannot judge yet, oldest first. @type {ChatEvent[]} */
  #waiting = [];
  /** Until when those with a keyword wait. @type {WeakMap<ChatEvent, number>} */
  #deadlines = new WeakMap();
  /** Changes whenever a message may have been read. */
  #progress = -1;
  #isSweeping = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #laterTimer;
  /** The last message of a bot that has notified, by route. @type {Map<string, ChatEvent>} */
  #lastOfBots = new Map();
  /** The messages of which their authors have notified anyway, by the index of that request. Each says whether it is over. @type {Map<number, () => boolean>} */
  #urgent = new Map();
  #lateCalls;
  #client;
  #tray;

  /** @param {import('./client.js').Client} client @param {Tray} tray */
  constructor(client, tray) {
    this.#client = client;
    this.#tray = tray;
    this.#lateCalls = new LateCalls(client.store);
  }

  /** Considers a message that the user has not seen. @param {ChatEvent} message @returns {void} */
  add(message) {
    const { store, preferences, user } = this.#client;
    const hasKeyword = preferences.keywords.foundIn(message, this.#client).length > 0;
    if (hasKeyword && preferences.calls(store.get(store.idOf(message) ?? ''), { ...message, mentions: [user] })) {
      this.#deadlines.set(message, Date.now() + MARK_DELAY);
    }
    if (this.#mustWait(message)) this.#waiting = [...this.#waiting.slice(1 - MOST_WAITING), message];
    else this.#notify([message]);
  }

  /** @param {ChatEvent} event any event of the connection @returns {void} */
  hear(event) {
    const { store } = this.#client;
    /** @param {(subject: Subject) => boolean} isGone */
    const drop = (isGone) => {
      this.#waiting = this.#waiting.filter((message) => !isGone(this.#subjectOf(message)));
      this.#tray.close(isGone);
    };
    if (event.event === 'happened' && event.service === 'delete') drop(({ index, reminder, late }) => (reminder ?? late ?? index) === event.target);
    if (event.event === 'happened' && event.service === 'edit') {
      for (const edited of event.changed ?? []) this.#tray.revise?.(edited.index, bodyOf({ ...edited, text: edited.message ?? '' }, this.#tray));
    }
    if (event.event === 'message' && this.#isWatched(event)) this.#tray.silence?.(keyOf(event.index, event));
    if (event.event === 'left') drop(({ route }) => store.find(placeOfAddress(route)?.id ?? '') === store.get(`#${event.channel}`));
    if (event.event === 'restored') {
      drop(() => true);
      this.#lateCalls = new LateCalls(store);
      this.#urgent.clear();
    }
    if (event.event === 'notified_anyway') this.#notifyAnyway(event);
    if (event.event === 'unread' || event.event === 'counts') {
      const { counted } = this.#lateCalls;
      const called = this.#lateCalls.adopt(event);
      if (called.length) this.#notifyLate(called);
      // A repeating reminder may be due again while it is still unread, which changes no count.
      const repeating = (event.reminders ?? []).filter((/** @type {number} */ index) => this.#client.saved.of(index)?.repeats && !called.includes(index));
      if (counted && repeating.length) this.#notifyLate(repeating, counted);
      this.sweep();
    }
  }

  /** Called when the state of the chat has changed. @returns {void} */
  update() {
    const ready = this.#waiting.filter((message) => !this.#mustWait(message));
    this.#waiting = this.#waiting.filter((message) => this.#mustWait(message));
    this.#notify(ready);
    let progress = 0;
    for (const { read, counted, threads } of this.#client.store.conversations.values()) {
      progress += read + counted;
      for (const thread of threads.values()) progress += thread.read;
    }
    if (progress !== this.#progress) this.sweep();
    this.#progress = progress;
  }

  /** Closes the notifications that are no longer needed. @returns {void} */
  sweep() {
    if (this.#isSweeping) return;
    this.#isSweeping = true;
    const close = () => this.#tray.close((subject) => this.#isObsolete(subject));
    setTimeout(() => {
      this.#isSweeping = false;
      close();
    }, SOON);
    clearTimeout(this.#laterTimer);
    this.#laterTimer = setTimeout(close, LATER);
  }

  /**
   * Only the servidor's counts tell whether a missed message was read elsewhere, whether the user follows a thread, and whether a
   * keyword calls them.
   * @param {ChatEvent} message @returns {boolean}
   */
  #mustWait(message) {
    const { store, preferences } = this.#client;
    const conversation = store.get(store.idOf(message) ?? '');
    const isUncounted = conversation.counted < message.index;
    if (message.mentions?.length && this.#client.handles.isUnsure && !preferences.calls(conversation, message)) return true;
    if (Date.now() < (this.#deadlines.get(message) ?? 0) && !preferences.calls(conversation, message)) return true;
    if (message.missed) return isUncounted || !preferences.isCurrent;
    const mayBeCall = !!message.reply_to || preferences.keywords.all.length > 0;
    return isUncounted && mayBeCall && !preferences.isPausedIn(conversation) && !preferences.calls(conversation, message);
  }

  /** Shows the newest message that calls the user, of each conversation and thread. @param {ChatEvent[]} messages @returns {void} */
  #notify(messages) {
    const { store, preferences } = this.#client;
    /** @type {Map<string, ChatEvent>} */
    const newest = new Map();
    for (const message of messages) {
      const [conversation, subject] = [store.get(store.idOf(message) ?? ''), this.#subjectOf(message)];
      if (!preferences.calls(conversation, message) || this.#isObsolete(subject)) continue;
      newest.set(subject.route, message);
    }
    for (const message of newest.values()) this.#show(message);
  }

  /** A bot's long answer notifies once, although it is several messages. @param {ChatEvent} message @returns {Promise<void>} */
  async #show(message) {
    const { store } = this.#client;
    const subject = this.#subjectOf(message);
    const earlier = this.#lastOfBots.get(subject.route);
    if (message.bot) this.#lastOfBots.set(subject.route, message);
    if (earlier && earlier.from === message.from && (await this.#areOneText(earlier, message))) return;
    const learning = this.#client.people.learn([message.from]);
    if (learning) await within(learning, NAME_PATIENCE);
    const conversation = store.get(store.idOf(message) ?? '');
    this.#tray.show(this.#titleOf(conversation, message), bodyOf(message, this.#tray), subject, this.#callOf(conversation, message, subject));
  }

  /** The event of a message does not say what it continues. @param {ChatEvent} earlier @param {ChatEvent} later @returns {Promise<boolean>} */
  async #areOneText(earlier, later) {
    const found = await this.#client.connection.ask('message_sources', { targets: [later.index] }).catch(() => undefined);
    return !!found?.messages[0]?.parts.includes(earlier.index);
  }

  /** Fetches and shows the reminders and late mentions of these messages. @param {number[]} indices @param {number} [after] earlier calls are known @returns {Promise<void>} */
  async #notifyLate(indices, after = 0) {
    const { connection, store, preferences, user } = this.#client;
    const page = await connection.ask('activity', { unread: true }).catch(() => void setTimeout(() => this.#notifyLate(indices, after), RETRY));
    for (const item of page?.messages ?? []) {
      if (!indices.includes(item.index) || item.at === item.index || item.at <= after) continue;
      const [conversation, message] = [store.get(store.idOf(item) ?? ''), { ...item, from: item.user, text: item.message }];
      const isReminder = item.call === 'reminder';
      const subject = { route: `#/m/${item.link}`, index: item.at, user, [isReminder ? 'reminder' : 'late']: item.index };
      // The user has chosen a reminder's time, so only a pause silences it.
      const isWanted = isReminder ? !preferences.isPausedIn(conversation) : preferences.calls(conversation, message);
      if (isWanted && !this.#isObsolete(subject)) {
        const title = (isReminder ? '⏰ ' : '') + this.#titleOf(conversation, message);
        this.#tray.show(title, bodyOf(message, this.#tray), subject, this.#callOf(conversation, message, subject));
      }
    }
  }

  /** Shows a message whatever the hour is. It has the subject of its push, so only one of the two rings. @param {ChatEvent} signal @returns {Promise<void>} */
  async #notifyAnyway({ user: from, target, channel, at }) {
    const { connection, people, store, user } = this.#client;
    const conversation = store.get(channel ? `#${channel}` : `@${from}`);
    const asking = connection.ask('lookup', { targets: [target] }).catch(() => undefined);
    const learning = people.learn([from]);
    if (learning) await within(learning, NAME_PATIENCE);
    const found = (await asking)?.messages[0];
    if (!found || found.message === null) return;
    const message = { ...found, from, text: found.message };
    const plain = { route: routeTo(conversation.id, { thread: found.reply_to }), index: target, user };
    // The author may insist on a message that was read.
    const isInSight = () => store.shown === conversation.id && store.attentive;
    this.#urgent.set(at, this.#isObsolete(plain) ? isInSight : () => this.#isObsolete(plain));
    const subject = { route: `#/m/${found.link}`, index: at, user, late: target };
    const call = { ...this.#callOf(conversation, message, subject), isOver: () => this.#isObsolete(subject) };
    this.#tray.show(`❗ ${this.#titleOf(conversation, message)}`, bodyOf(message, this.#tray), subject, call);
  }

  /** @param {import('./store.js').Conversation} conversation @param {ChatEvent} message @returns {string} */
  #titleOf(conversation, { from, bot }) {
    const author = this.#client.people.markedAuthor({ from, bot });
    return conversation.isChannel ? `${author} · ${labelOf(conversation)}` : author;
  }

  /** @param {import('./store.js').Conversation} conversation @param {ChatEvent} message @param {Subject} subject @returns {Call} */
  #callOf(conversation, message, subject) {
    const client = this.#client;
    const isSilenced = () => client.preferences.isPausedIn(conversation) || (!subject.reminder && client.isMuted(conversation));
    return {
      key: keyOf(subject.index, message),
      message: message.index,
      from: message.from,
      address: message.link ? `#/m/${message.link}` : subject.route,
      isOver: () => isSilenced() || this.#isObsolete(subject),
    };
  }

  /** Whether somebody else's message arrives where the user is reading. @param {ChatEvent} message @returns {boolean} */
  #isWatched(message) {
    const { store, user } = this.#client;
    if (message.missed || message.from === user || store.find(store.idOf(message) ?? '')?.id !== store.shown) return false;
    if (message.reply_to && message.reply_to === store.panel?.thread) return true;
    return store.attentive && (!message.reply_to || !!message.also_to_channel);
  }

  /** @param {ChatEvent} message @returns {Subject} */
  #subjectOf(message) {
    const { store, user } = this.#client;
    return { route: routeTo(store.idOf(message) ?? null, { thread: message.reply_to }), index: message.index, user };
  }

  /** Whether the message was read, on any device, or is for somebody else. @param {Subject} subject @returns {boolean} */
  #isObsolete(subject) {
    const { route, index, user } = subject;
    if (user !== this.#client.user) return true;
    const isUrgentOver = this.#urgent.get(index);
    if (isUrgentOver) return isUrgentOver();
    // The counts do not list a `notify_anyway`, whose signal the page may have missed. So its push stays while its message is unread.
    if (subject.reminder || subject.late) return this.#lateCalls.isOver(subject) && !(subject.late && this.#isListedUnread(subject.late));
    const { id = '', panel } = placeOfAddress(route) ?? {};
    const conversation = this.#client.store.find(id);
    if (!conversation) return false;
    const counter = panel?.thread ? conversation.threads.get(panel.thread) : conversation;
    // A reply that was also sent to the conversation may be counted there.
    const isUnread = (!!counter && mayCount(counter, index)) || conversation.newest.some((message) => message.index === index);
    return (counter?.read ?? 0) >= index || (conversation.counted >= index && !isUnread);
  }

  /** @param {number} index of a message @returns {boolean} */
  #isListedUnread(index) {
    const counters = [...this.#client.store.conversations.values()].flatMap((conversation) => [conversation, ...conversation.threads.values()]);
    return counters.some(({ newest }) => newest.some((message) => message.index === index));
  }
}

/**
 * Whether a message is listed as unread, or may be among the older ones that are only counted.
 * @param {import('./unread.js').Counter} counter @param {number} index @returns {boolean}
 */
const mayCount = ({ newest, unlisted }, index) =>
  newest.some((message) => message.index === index) || (unlisted.unread > 0 && index <= unlisted.end);

/** A restored chat uses its indices again. @param {number} index of the call @param {ChatEvent} message @returns {string} */
const keyOf = (index, { timestamp }) => `${index} ${Date.parse(timestamp)}`;

/** A message without its formatting, and shortened. @param {ChatEvent} message @param {Tray} tray @returns {string} */
function bodyOf({ tree, text, files }, { forwarded }) {
  const letters = [...summaryOf(gistOf({ text, tree }, forwarded), files).replace(/\n+/g, '\n')];
  return letters.length > LONGEST ? `${letters.slice(0, LONGEST - 1).join('')}…` : letters.join('');
}
