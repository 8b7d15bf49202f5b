import { chooseFiles } from '../choose-files.js';
import { button, h } from '../dom.js';
import { PICTURE_PATIENCE } from '../logic/files/transfer.js';
import { reportFailure } from '../parts/submission.js';
import { portraitOf } from '../pictures.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { avatar } from './symbol.js';
import { View } from './view.js';

const texts = t.files.portrait;

/**
 * Whose picture it is. `adopt` stores an uploaded file as the picture, or removes the picture. `showsLogo` says that Papo's logo stands in for it.
 * @typedef {{name: () => string, picture: () => string | undefined, adopt: (file: string | undefined) => Promise<void>,
 *   showsLogo?: () => boolean}} Subject
 */

/** Lets the user set, replace and remove a square picture. */
export class PictureChooser extends View {
  #subject;
  #status = '';
  #error = '';
  #isBusy = false;

  /** @param {import('../logic/client.js').Client} client @param {Subject} subject */
  constructor(client, subject) {
    super();
    this.client = client;
    this.#subject = subject;
  }

  render() {
    const picture = this.#subject.picture();
    const choose = button(picture ? texts.replace : texts.choose, () => this.#choose(), '', { name: 'choose-picture' });
    const remove = picture && button(texts.remove, () => this.#remove(), 'quiet', { name: 'remove-picture' });
    return [
      this.#subject.showsLogo?.() ? h('img', { class: 'avatar', src: 'icon.svg', alt: '' }) : avatar(this.#subject.name(), picture),
      h('div', null,
        h('div', { class: 'row' }, choose, remove),
        h('p', { class: 'hint', role: 'status' }, this.#status),
        h('p', { class: 'error', role: 'alert' }, this.#error)),
    ];
  }

  /** @returns {Promise<void>} */
  async #choose() {
    const [file] = await chooseFiles({ accept: 'image/*' });
    if (file) await this.#change(texts.saving, texts.saved, () => this.#upload(file));
  }

  /** @param {File} file @returns {Promise<void>} */
  async #upload(file) {
    const portrait = await portraitOf(file).catch((failure) => Promise.reject(complaint(t.files.why(failure) ?? texts.unreadable)));
    if (!portrait) throw complaint(texts.unreadable);
    const transfer = this.client.uploads.newTransfer();
    try {
      const { id } = await this.client.connection.beforeWrite(() => transfer.send(`avatar.${portrait.type.split('/')[1]}`, portrait), PICTURE_PATIENCE);
      await this.#subject.adopt(id);
    } catch (failure) {
      transfer.cancel();
      throw failure;
    }
  }

  /** @returns {Promise<void>} */
  async #remove() {
    // The pressed button is about to go.
    this.querySelector('button')?.focus();
    await this.#change('', texts.removed, () => this.#subject.adopt(undefined));
  }

  /** @param {string} during what to say meanwhile @param {string} done @param {() => Promise<void>} action @returns {Promise<void>} */
  async #change(during, done, action) {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#status = during;
    this.#error = '';
    this.update();
    try {
      await action();
      this.#status = done;
    } catch (/** @type {any} */ failure) {
      this.#status = '';
      this.#error = reportFailure(this, failure, t.files.why(failure));
    }
    this.#isBusy = false;
    this.update();
  }
}

customElements.define('papo-picture-chooser', PictureChooser);
