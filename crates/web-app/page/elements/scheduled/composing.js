/** What scheduling adds to the field for new messages. */
import { button, h, icon, iconButton, redraw } from '../../dom.js';
import { later } from '../../later.js';
import { explain } from '../../logic/actions.js';
import { draftOf } from '../../logic/files/held.js';
import { t } from '../../settings.js';
import { listButton } from './list.js';
import { whenText } from './time-choice.js';

/** @typedef {import('../sending.js').Destination} Destination */
/** @typedef {import('../../logic/outbox.js').Write} Write */

/** How often the recipient's working hours are fetched while the user writes, in milliseconds. */
const PAUSE = 60_000;

const texts = t.scheduled;

/** @param {'clock' | 'alert' | 'bellOff'} symbol @param {string} text @param {HTMLElement | false} action @returns {HTMLElement} */
const line = (symbol, text, action) => h('p', { class: symbol === 'alert' ? 'failure' : null }, icon(symbol), h('span', null, text, ' ', action));

/** Whether the chat cannot have a write, so that its text can return to the field. @param {Write} write @returns {boolean} */
const isRetrievable = ({ sent, failure }) => !sent || !!failure;

/** A message that is still in the outbox. @param {Destination} destination @param {Write} write @returns {HTMLElement} */
function drawUnconfirmed({ client }, write) {
  const takeBack = () => {
    client.connection.syncOutbox();
    if (client.connection.outbox.holds(write) && isRetrievable(write)) client.held.takeBack(write);
  };
  const action = isRetrievable(write) && button(texts.takeBack, takeBack, 'link', { name: 'take-back' });
  if (write.failure) return line('alert', `${texts.failed} ${explain(t, write, write.failure)}`, action);
  if (client.uploads.isStuck(write)) return line('alert', `${texts.failed} ${texts.stuck}`, action);
  if (client.actions.isWaiting(write)) return line('clock', texts.awaitsConnection, action);
  return line('clock', write.isHeld ? texts.awaitsFiles : texts.scheduling, action);
}

export class Scheduling {
  button = iconButton('clock', texts.later, () => this.#choose(), { name: 'schedule', 'aria-haspopup': 'dialog' });
  notes = h('div', { class: 'schedule-notes', role: 'status' });
  /** Whether the notes offer to send in the recipient's working hours. */
  isOffering = false;
  /** @type {Destination | undefined} */
  #destination;
  /** When the recipient's working hours begin, if they are outside them. @type {Date | undefined} */
  #offUntil;
  #fetchedAt = 0;
  #submit;

  /** @param {(timing: import('../../logic/scheduled/recurrence.js').Timing) => unknown} submit schedules what is in the field */
  constructor(submit) {
    this.#submit = submit;
  }

  /** @param {Destination} destination @param {boolean} hasMessage whether the field has a new message */
  update(destination, hasMessage) {
    const { client, conversation, thread } = destination;
    this.#destination = destination;
    this.button.toggleAttribute('disabled', !hasMessage);
    if (hasMessage) this.#fetchHours(destination);
    const waiting = client.scheduled.waitingIn(conversation, thread);
    const unconfirmed = client.writes(conversation).filter(({ request }) => request.service === 'schedule' && request.reply_to === thread);
    const offer = hasMessage && this.#drawOffer(destination);
    this.isOffering = !!offer;
    redraw(this.notes,
      waiting.length > 0 && line('clock', texts.waiting(waiting.length, whenText(waiting[0].at)), listButton(client)),
      unconfirmed.map((write) => drawUnconfirmed(destination, write)),
      offer);
  }

  /** @returns {Promise<void>} */
  async #choose() {
    if (!this.#destination) return;
    const { client, conversation, thread } = this.#destination;
    const timing = await later.chooseTime(client, this.button, client.uploads.inDraft(draftOf(conversation.id, thread)).length > 0);
    if (timing) this.#submit(timing);
  }

  /** @param {Destination} destination @returns {HTMLElement | false} */
  #drawOffer({ client, conversation }) {
    const at = this.#offUntil;
    if (!at || at.getTime() <= Date.now()) return false;
    const accept = button(texts.sendAt(whenText(at)), () => this.#submit({ at }), 'link', { name: 'send-in-hours' });
    return line('bellOff', texts.offHours(client.people.inSentence(conversation.name)), accept);
  }

  /** @param {Destination} destination @returns {Promise<void>} */
  async #fetchHours({ client, conversation: { isChannel, name } }) {
    if (isChannel || name === client.user || client.connection.state !== 'online' || Date.now() - this.#fetchedAt < PAUSE) return;
    this.#fetchedAt = Date.now();
    // The user can write without the offer.
    const answer = await client.connection.ask('local_time', { person: name }).catch(() => undefined);
    this.#offUntil = answer?.off_until ? new Date(answer.off_until) : undefined;
    client.changed();
  }
}
