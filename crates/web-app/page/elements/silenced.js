/** Tells the author of a message who is not notified of it at this hour, and offers to notify them anyway. */
import { button, h, icon, iconButton, redraw } from '../dom.js';
import { t } from '../settings.js';
import { timeText } from './away-note.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/silenced.js').Silenced} Silenced */

const texts = t.onCall.silenced;

/** @param {Client} client @param {Silenced} person @returns {string} */
function sentence({ people }, { user, until, isNotified }) {
  const name = people.inSentence(user);
  if (isNotified) return texts.notified(name);
  return until ? texts.until(name, timeText(new Date(until))) : texts.paused(name);
}

/** The note above a conversation's text field. */
export class SilencedNote {
  element = h('div', { class: 'uncalled silenced', role: 'status' });

  /**
   * @param {Client} client @param {import('../logic/store.js').Conversation} conversation @param {boolean} isShown
   * @param {() => void} done returns the focus
   */
  update(client, conversation, isShown, done) {
    const people = isShown ? client.silenced.in(conversation) : [];
    const dismiss = () => {
      client.silenced.forget(conversation);
      client.changed();
      done();
    };
    const line = (/** @type {Silenced} */ person) => {
      const notify = () => {
        client.attempt(client.silenced.notifyAnyway(conversation, person));
        done();
      };
      const mayNotify = person.may_notify && client.features.offers('notify_anyway');
      return h('p', null, sentence(client, person), ' ', mayNotify && button(texts.notify, notify, 'link', { name: 'notify-anyway', title: texts.notifyHint }));
    };
    redraw(this.element, people.length > 0 && [icon('bellOff'), h('div', null, people.map(line)), iconButton('close', t.close, dismiss)]);
  }
}
