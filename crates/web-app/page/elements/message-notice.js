import { isAttended } from '../attendance.js';
import { h, iconButton } from '../dom.js';
import { row } from '../parts/row.js';
import { ACTIVITY, HOME, routeTo } from '../route.js';
import { t } from '../settings.js';
import { avatar } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/notifier.js').Subject} Subject */
/** @typedef {import('../logic/notifier.js').Call & {title: string, body: string, subject: Subject}} Notice */

/** How long the notice stays before the user's eyes, in seconds. */
const SHOWN = 10;
const MOST_KEPT = 100;

/**
 * Names the newest message that calls the user from elsewhere, and counts the other conversations that do. It lies over the header,
 * since a message that it covered would count as read.
 */
export class MessageNotice extends View {
  /** Oldest first. @type {Notice[]} */
  #notices = [];
  #secondsLeft = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** Where the focus was before it came here. @type {HTMLElement | undefined} */
  #origin;

  build() {
    this.setAttribute('role', 'status');
    this.onpointermove = () => (this.#secondsLeft = SHOWN);
    this.addEventListener('focusin', ({ relatedTarget }) => {
      if (relatedTarget instanceof HTMLElement && !this.contains(relatedTarget)) this.#origin = relatedTarget;
    });
    this.onkeydown = (event) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      this.#dismiss();
    };
  }

  /** @param {Notice} notice @returns {void} */
  add(notice) {
    this.#notices = [...this.#notices, notice].slice(-MOST_KEPT);
    this.#secondsLeft = SHOWN;
    this.#countDown();
    this.update();
  }

  /** @param {number} index of a message that was edited @param {string} body @returns {void} */
  revise(index, body) {
    for (const notice of this.#notices) if (notice.message === index) notice.body = body;
  }

  /** @param {(subject: Subject) => boolean} isObsolete @returns {void} */
  close(isObsolete) {
    this.#notices = this.#notices.filter(({ subject }) => !isObsolete(subject));
    this.update();
  }

  render() {
    this.#notices = this.#notices.filter((notice) => !notice.isOver() && !this.#isInSight(notice.subject));
    const newest = this.#notices.at(-1);
    if (!newest) return [];
    const { people } = this.client;
    const { from, title, body, address, subject } = newest;
    const others = new Set(this.#notices.map((notice) => notice.subject.route)).size - 1;
    const link = row({
      symbol: avatar(people.label(from), people.pictureOf(from)),
      title,
      detail: h('bdi', null, body),
      end: others > 0 && h('span', { class: 'hint', role: 'img', title: t.attention.more(others) }, `+${others}`),
      href: address,
      // The link must keep its address until the click is over.
      press: () => setTimeout(() => this.close((other) => other === subject)),
    });
    return [link, iconButton('close', t.attention.dismiss, () => this.#dismiss(), { name: 'dismiss-notice' })];
  }

  /** Whether the screen shows the message's arrival by itself. @param {Subject} subject @returns {boolean} */
  #isInSight({ route, reminder }) {
    const { shown, panel } = this.client.store;
    if (reminder) return false;
    if (!shown) return [HOME, ACTIVITY].includes(location.hash || HOME);
    return route === routeTo(shown, panel ?? undefined);
  }

  #countDown() {
    clearTimeout(this.#timer);
    if (!this.isConnected || !this.#notices.length) return;
    if (this.#secondsLeft <= 0) return this.#dismiss();
    const isSeen = isAttended() && !document.querySelector('dialog[open]');
    if (isSeen && !this.matches(':focus-within')) this.#secondsLeft -= 1;
    this.#timer = setTimeout(() => this.#countDown(), 1000);
  }

  #dismiss() {
    if (this.matches(':focus-within')) this.#origin?.focus();
    this.close(() => true);
  }
}

customElements.define('papo-message-notice', MessageNotice);
