import { h, icon, iconButton, redraw } from '../../dom.js';
import { describeInteraction, isOpen } from '../../logic/bots/interactions.js';
import { t } from '../../settings.js';

/** @typedef {import('../../logic/client.js').Client} Client */

/** The most sentences at a time. */
const SHOWN = 3;

/** Says above a text field, or below a bot's view, what has become of the user's commands and presses. */
export class InteractionNotes {
  element = h('div', { class: 'interactions', role: 'status' });

  /** @param {import('../sending.js').Destination} destination @param {() => void} done returns the focus */
  update({ client, conversation, thread }, done) {
    const { interactions, store } = client;
    // The conversation has the notes of the threads that are not open.
    const here = interactions.all.filter((one) => one.conversation === conversation
      && (one.thread === thread || (!thread && one.thread !== store.panel?.thread)));
    this.#show(client, here, done);
  }

  /** @param {Client} client @param {number} view @param {() => void} done */
  updateView(client, view, done) {
    this.#show(client, client.interactions.all.filter((one) => one.view === view), done);
  }

  /** @param {Client} client @param {import('../../logic/bots/interactions.js').Interaction[]} here @param {() => void} done */
  #show({ interactions, people }, here, done) {
    const failed = here.filter((one) => !isOpen(one)).slice(-SHOWN);
    const shown = [...here.filter((one) => isOpen(one) && !one.isFresh), ...failed].slice(-SHOWN);
    const dismiss = () => {
      interactions.dismiss(failed);
      done();
    };
    const lines = shown.map((one) => h('p', { class: isOpen(one) ? '' : 'failure', 'data-state': one.state }, describeInteraction(t, people, one)));
    redraw(this.element, lines.length > 0
      && h('div', { class: 'uncalled' }, icon(failed.length ? 'alert' : 'clock'), h('div', null, lines), failed.length > 0 && iconButton('close', t.close, dismiss)));
  }
}
