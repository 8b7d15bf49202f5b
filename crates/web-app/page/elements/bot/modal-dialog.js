import { button, h, iconButton, isTouch, redraw } from '../../dom.js';
import { describeInteraction } from '../../logic/bots/interactions.js';
import { isolate } from '../../logic/names.js';
import { choose, openDialog } from '../../parts/dialog.js';
import { t } from '../../settings.js';
import { focusBlocks } from '../blocks/blocks.js';
import { botTag, drawSymbol } from '../symbol.js';
import { InteractionNotes } from './interaction-notes.js';
import { drawViewBlocks } from './view-blocks.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/bots/modal.js').Modal} Modal */

/** The dialog of one stack of modals, which shows the top one. */
export class ModalDialog {
  #client;
  #modal;
  /** Changes when the focus belongs at the first input, or at the first error. */
  #step = '';
  #asker = h('div', { class: 'asker' });
  #blocks = h('div', { class: 'modal-blocks', tabIndex: -1 });
  #notes = new InteractionNotes();
  #status = h('div', { class: 'modal-status', role: 'status' });
  #buttons = h('div', { class: 'buttons' });
  #back = iconButton('back', t.forms.back, () => closeModal(this.#client, this.#modal, false), { name: 'back' });
  #heading;

  /** @param {Client} client @param {Modal} modal */
  constructor(client, modal) {
    this.#client = client;
    this.#modal = modal;
    this.root = modal.listing.root;
    const footer = h('div', { class: 'modal-footer' }, this.#notes.element, this.#status, this.#buttons);
    this.element = openDialog({ title: modal.content.title, kind: 'modal' }, this.#blocks, footer);
    this.#heading = /** @type {HTMLElement} */ (this.element.querySelector('h2'));
    this.#heading.before(this.#asker, this.#back);
    this.#asker.id = `${this.#heading.id}-asker`;
    this.element.setAttribute('aria-labelledby', `${this.#asker.id} ${this.#heading.id}`);
    this.element.addEventListener('keydown', (event) => this.#press(event), { capture: true });
  }

  /** @param {Modal} modal */
  update(modal) {
    const client = this.#client;
    const { bot, title, previous, clear_on_close, layout } = modal.content;
    this.#modal = modal;
    this.#back.hidden = !previous || !!clear_on_close;
    redraw(this.#asker, drawAsker(client, bot));
    redraw(this.#heading, title);
    const handlers = { onInput: () => modal.save(), submit: () => this.#submit() };
    redraw(this.#blocks, drawViewBlocks(client, modal, handlers));
    this.#notes.updateView(client, modal.id, () => this.#blocks.focus());
    redraw(this.#status, drawStatus(client, modal));
    redraw(this.#buttons, drawButtons(client, modal, handlers.submit));
    const hasInputs = layout.some(({ type }) => type === 'input');
    // Without inputs, the keyboard needs another way to scroll.
    this.#blocks.tabIndex = hasInputs ? -1 : 0;
    this.#placeFocus(`${modal.id} ${modal.rounds} ${hasInputs}`);
  }

  /** @param {string} step */
  #placeFocus(step) {
    const isNew = step !== this.#step;
    this.#step = step;
    if (isNew) this.#blocks.scrollTop = 0;
    if (isNew || document.activeElement === document.body) this.#blocks.focus();
    // A phone's keyboard would cover a form that the user has not read yet.
    if (isNew && (!isTouch() || this.#modal.form.errors.size > 0)) focusBlocks(this.#blocks);
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    if (event.key !== 'Enter') return;
    const submits = event.ctrlKey || event.metaKey;
    // An Enter that is still held from the command must not send the form.
    const isHeld = event.repeat && !(event.target instanceof HTMLTextAreaElement);
    if (!submits && !isHeld) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) this.#submit();
  }

  /** A date or a time that is half typed has no value, so only the browser can tell it from an empty one. */
  #submit() {
    const halfTyped = this.#blocks.querySelector('input:invalid');
    if (halfTyped instanceof HTMLInputElement) halfTyped.reportValidity();
    else this.#modal.submit();
  }
}

/** Names the bot's account, in a place that its texts cannot reach. It chooses its display name itself. @param {Client} client @param {string} bot @returns {import('../../dom.js').Child[]} */
function drawAsker({ people }, bot) {
  const label = people.label(bot);
  return [
    drawSymbol('bot', label, people.pictureOf(bot)),
    label !== bot && h('span', { class: 'name', dir: 'auto' }, label),
    h('span', { class: 'account' }, isolate(`@${bot}`)),
    botTag('bot'),
  ];
}

/** Says what has become of the submission, and of the bot's last update. @param {Client} client @param {Modal} modal @returns {import('../../dom.js').Child[]} */
function drawStatus({ people }, modal) {
  const { attempt, isBusy, listing } = modal;
  const bot = people.inSentence(listing.bot);
  const line = (/** @type {string} */ state, /** @type {string} */ text) => h('p', { class: isBusy ? 'hint' : 'failure', 'data-state': state }, text);
  if (isBusy) {
    const state = attempt?.state === 'unsure' || attempt?.state === 'slow' ? attempt.state : 'waiting';
    return [!attempt?.isFresh && line(state, describeInteraction(t, people, { state, bot: listing.bot, label: modal.content.title }))];
  }
  return [
    modal.isUnanswered && line('expired', t.forms.unanswered(bot)),
    attempt && line(attempt.state, describeInteraction(t, people, attempt)),
    modal.isUnexplained && line('answered', t.forms.unexplained(bot)),
    listing.problem && line('problem', t.forms.problem(bot, listing.problem)),
    ...modal.strayErrors.map((error) => line('errors', t.forms.says(bot, isolate(error)))),
  ];
}

/** @param {Client} client @param {Modal} modal @param {() => void} onSubmit @returns {import('../../dom.js').Child[]} */
function drawButtons(client, modal, onSubmit) {
  const { submit, close, previous, clear_on_close } = modal.content;
  const ending = submit ? t.cancel : t.close;
  const usual = previous && !clear_on_close ? t.forms.back : ending;
  // A disabled button would lose the focus.
  const options = { name: 'submit', dir: 'auto', 'aria-disabled': modal.isBusy ? 'true' : null };
  return [
    button(close || usual, () => closeModal(client, modal, false), '', { name: 'cancel', dir: 'auto' }),
    submit && button(modal.isUnanswered ? t.forms.sendAgain : submit, onSubmit, 'primary', options),
  ];
}

/** Closes a modal or its whole stack. It asks first if input would be lost. @param {Client} client @param {Modal} modal @param {boolean} all @returns {Promise<void>} */
export async function closeModal({ modals, people }, modal, all) {
  modal.cancelUnsent();
  if (modals.endingWith(modal, all).some(({ form, isBusy }) => form.isChanged || isBusy)) {
    const isSent = modal.isBusy || modal.isUnanswered;
    const text = isSent ? t.forms.discardSent(people.inSentence(modal.content.bot)) : t.forms.discardText;
    const choice = await choose({ title: t.forms.discardTitle, text, cancel: t.forms.keep, actions: [[t.forms.discard, 'danger']] });
    if (choice !== 0) return;
  }
  modals.close(modal, all);
}
