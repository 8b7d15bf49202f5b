import { button, h, redraw } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { t } from '../../settings.js';
import { View } from '../view.js';
import { closeModal, ModalDialog } from './modal-dialog.js';

/** Opens the modals of bots, and lists those that the user has put aside in a bar above every screen. */
export class ModalBar extends View {
  /** @type {ModalDialog | undefined} */
  #dialog;

  build() {
    this.setAttribute('role', 'status');
  }

  update() {
    const { modals } = this.client;
    if (this.#dialog && !this.#dialog.element.open) modals.leave(this.#dialog.root);
    const { shown } = modals;
    if (this.#dialog?.root !== shown?.listing.root) {
      this.#dialog?.element.close();
      this.#dialog = shown && new ModalDialog(this.client, shown);
      this.#dialog?.element.addEventListener('close', () => this.update());
    }
    if (shown) this.#dialog?.update(shown);
    redraw(this, modals.aside.map((modal) => this.#drawAside(modal)));
  }

  /** @param {import('../../logic/bots/modal.js').Modal} modal @returns {HTMLElement} */
  #drawAside(modal) {
    const { client } = this;
    const { title, bot, root } = modal.content;
    const sentence = modal.isBusy ? t.forms.asideSent : t.forms.aside;
    return h('p', null, h('span', null, sentence(isolate(title), client.people.inSentence(bot))),
      button(t.forms.resume, () => client.modals.resume(root), 'link', { name: 'resume' }),
      button(t.forms.discard, () => closeModal(client, modal, true), 'link', { name: 'discard' }));
  }
}

customElements.define('papo-modals', ModalBar);
