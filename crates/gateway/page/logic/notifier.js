import { placeOfAddress, routeTo } from '../route.js';
import { summaryOf } from './files/display.js';
import { labelOf } from './store.js';
import { plainText } from './tree.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** Which message a notification is about, and for whom. Pushes hold the same. @typedef {{route: string, index: number, user: string}} Subject */
/**
 * The system's notifications.
 * @typedef {object} Tray
 * @property {(title: string, body: string, subject: Subject) => void} show
 * @property {(isObsolete: (subject: Subject) => boolean) => void} close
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

/** Notifies of messages while the page is open, and closes notifications that are no longer needed. */
export class Notifier {
  /** The messages that the page cannot judge yet, oldest first. @type {ChatEvent[]} */
  #waiting = [];
  /** Changes whenever a message may have been read. */
  #progress = -1;
  #isSweeping = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #laterTimer;
  #client;
  #tray;

  /** @param {import('./client.js').Client} client @param {Tray} tray */
  constructor(client, tray) {
    this.#client = client;
    this.#tray = tray;
  }

  /** Considers a message that the user has not seen. @param {ChatEvent} message @returns {void} */
  add(message) {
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
    if (event.event === 'happened' && event.service === 'delete') drop(({ index }) => index === event.target);
    if (event.event === 'left') drop(({ route }) => store.find(placeOfAddress(route)?.id ?? '') === store.get(`#${event.channel}`));
    if (event.event === 'restored') drop(() => true);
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
   * Only the servidor's counts tell whether a missed message was read elsewhere, and whether the user follows a thread.
   * @param {ChatEvent} message @returns {boolean}
   */
  #mustWait(message) {
    const { store, preferences } = this.#client;
    const conversation = store.get(store.idOf(message) ?? '');
    const isUncounted = conversation.counted < message.index;
    if (message.missed) return isUncounted || !preferences.isCurrent;
    return isUncounted && !!message.reply_to && !preferences.isPaused && !preferences.calls(conversation, message);
  }

  /** Shows the newest message that calls the user, of each conversation and thread. @param {ChatEvent[]} messages @returns {void} */
  #notify(messages) {
    const { store, people, preferences } = this.#client;
    /** @type {Map<string, Parameters<Tray['show']>>} */
    const newest = new Map();
    for (const message of messages) {
      const [conversation, subject] = [store.get(store.idOf(message) ?? ''), this.#subjectOf(message)];
      if (!preferences.calls(conversation, message) || this.#isObsolete(subject)) continue;
      const author = people.markedAuthor({ from: message.from, bot: message.bot });
      newest.set(subject.route, [conversation.isChannel ? `${author} · ${labelOf(conversation)}` : author, bodyOf(message), subject]);
    }
    for (const notification of newest.values()) this.#tray.show(...notification);
  }

  /** @param {ChatEvent} message @returns {Subject} */
  #subjectOf(message) {
    const { store, user } = this.#client;
    return { route: routeTo(store.idOf(message) ?? null, { thread: message.reply_to }), index: message.index, user };
  }

  /** Whether the message was read, on any device, or is for somebody else. @param {Subject} subject @returns {boolean} */
  #isObsolete({ route, index, user }) {
    if (user !== this.#client.user) return true;
    const { id = '', panel } = placeOfAddress(route) ?? {};
    const conversation = this.#client.store.find(id);
    if (!conversation) return false;
    const counter = panel?.thread ? conversation.threads.get(panel.thread) : conversation;
    // A reply may notify in a thread that is not counted for the user. Then only a marker shows that it was read.
    const isOpenThread = !!panel?.thread && !!counter && counter.read < counter.last;
    return (counter?.read ?? 0) >= index || (conversation.counted >= index && !counter?.unread && !isOpenThread);
  }
}

/** A message without its formatting, and shortened. @param {ChatEvent} message @returns {string} */
function bodyOf({ tree, text, files }) {
  const letters = [...summaryOf(plainText(tree ?? []) || text, files).replace(/\n+/g, '\n')];
  return letters.length > LONGEST ? `${letters.slice(0, LONGEST - 1).join('')}…` : letters.join('');
}
