import { button, h, reconcile } from '../../dom.js';
import { later } from '../../later.js';
import { labelOf } from '../../logic/store.js';
import { ringOnce } from '../../notifications.js';
import { dialogStack } from '../../parts/dialog.js';
import { topDialog } from '../../parts/notice.js';
import { t } from '../../settings.js';
import { avatar } from '../symbol.js';
import { View } from '../view.js';

/** The time between two rings, in milliseconds. The `Ringer` would merge faster ones into one. */
const PERIOD = 3500;

/** The calls that ring for the user. They never take the focus, because a typed key must not accept one. */
export class IncomingCalls extends View {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** Marks the element's place in the page while it is in a dialog. */
  #home = h('template');
  #raise = () => {
    // Nothing outside the topmost dialog can be pressed.
    const dialog = this.client.calls.incoming.length ? topDialog() : undefined;
    if (dialog && this.parentElement !== dialog) dialog.append(this);
    else if (!dialog && this.previousSibling !== this.#home) this.#home.after(this);
  };

  build() {
    if (!this.#home.parentNode) this.before(this.#home);
    dialogStack.addEventListener('change', this.#raise);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    dialogStack.removeEventListener('change', this.#raise);
  }

  update() {
    this.#raise();
    const { incoming } = this.client.calls;
    reconcile(this, incoming, { key: ({ call }) => String(call), create: (call) => this.#draw(call) });
    if (incoming.length && !this.#timer) this.#ring();
  }

  #ring() {
    const isOver = () => !this.isConnected || !this.client.calls.incoming.length;
    this.#timer = undefined;
    if (isOver()) return;
    // All tabs give a ring the same key, so only one of them plays it.
    ringOnce({ key: `ring ${Math.floor(Date.now() / PERIOD)}`, isOver });
    this.#timer = setTimeout(() => this.#ring(), PERIOD);
  }

  /** @param {import('../../logic/calls/calls.js').RunningCall} running @returns {HTMLElement} */
  #draw({ call, conversation, user }) {
    const { client } = this;
    const { people, calls } = client;
    const title = t.calls.incoming(people.inSentence(user));
    const detail = calls.own?.isActive ? t.calls.replaces : conversation.isChannel && labelOf(conversation);
    return h('section', { class: 'call-bar', 'aria-label': title },
      avatar(people.label(user), people.pictureOf(user)),
      h('div', { class: 'call-lines', role: 'alert' }, h('strong', { class: 'name' }, title), detail && h('span', { class: 'hint name' }, detail)),
      h('div', { class: 'call-controls' },
        button(t.calls.accept, () => later.joinCall(client, conversation), 'primary', { name: 'accept' }),
        button(t.calls.decline, () => calls.leave(call), '', { name: 'decline' })));
  }
}

customElements.define('papo-incoming-calls', IncomingCalls);
