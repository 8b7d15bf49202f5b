/** The dialog in which members add and remove custom emoji. */
import { chooseFiles } from '../choose-files.js';
import { button, h, iconButton, reconcile, redraw } from '../dom.js';
import { PICTURE_PATIENCE } from '../logic/files/transfer.js';
import { isolate } from '../logic/names.js';
import { search } from '../logic/text.js';
import { ask } from '../parts/ask.js';
import { openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { row } from '../parts/row.js';
import { emojiOf } from '../pictures.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { drawEmoji } from './picture.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/custom-emoji.js').Listed} Listed */

const texts = t.customEmoji;
/** The maximum number of emoji in the list. */
const SHOWN = 50;

/** Forgives capitals, spaces and colons. @param {string} typed @returns {string} */
const nameIn = (typed) => typed.normalize().toLowerCase().trim().replace(/^:|:$/g, '').replace(/[\s.]+/g, '_').replaceAll('’', "'");

/** @param {Client} client @param {() => void} [added] is called when the dialog has closed with a new emoji @returns {void} */
export function openCustomEmoji(client, added) {
  /** @type {Promise<Blob | undefined> | undefined} */
  let picture;
  const preview = h('img', { class: 'custom-emoji', alt: texts.preview, hidden: true });
  const chosen = h('span', { class: 'hint', role: 'status' }, texts.pictureHint);
  const name = h('input', { name: 'emoji-name', required: true, dir: 'auto', autocomplete: 'off', autocapitalize: 'none', spellcheck: false });

  async function choose() {
    const [file] = await chooseFiles({ accept: 'image/*' });
    if (!file) return;
    // This leaves a name that the user has typed.
    name.defaultValue = nameIn(file.name.replace(/\.\w+$/, ''));
    let why = t.files.portrait.unreadable;
    picture = emojiOf(file).catch((failure) => void (why = t.files.why(failure) ?? why));
    const blob = await picture;
    URL.revokeObjectURL(preview.src);
    if (blob) preview.src = URL.createObjectURL(blob);
    preview.hidden = !blob;
    Object.assign(chosen, blob ? { className: 'hint name', textContent: file.name } : { className: 'error', textContent: why });
  }

  async function submit() {
    const blob = await picture;
    if (!blob) throw complaint(texts.needsPicture);
    await add(client, nameIn(name.value), blob);
    dialog.close();
    added?.();
  }

  const dialog = openDialog({ title: texts.title }, form(submit,
    h('div', { class: 'emoji-line' }, button(texts.choose, choose, '', { name: 'choose-picture', autofocus: true }), preview, chosen),
    field(texts.name, name, texts.nameHint), h('div', { class: 'buttons' }, h('button', { class: 'primary' }, texts.add))),
  Object.assign(new EmojiList(), { client }));
  dialog.addEventListener('close', () => URL.revokeObjectURL(preview.src));
}

/** @param {Client} client @param {string} name @param {Blob} blob @returns {Promise<void>} */
async function add(client, name, blob) {
  const transfer = client.uploads.newTransfer();
  try {
    const { id: file } = await client.connection.beforeWrite(() => transfer.send(`emoji.${blob.type.split('/')[1]}`, blob), PICTURE_PATIENCE);
    await client.connection.ask('add_emoji', { name, file });
  } catch (/** @type {any} */ failure) {
    transfer.cancel();
    throw complaint(failure.reason === 'bad_request' ? texts.badName : t.files.why(failure) ?? t.errorText(failure));
  }
  await client.emoji.fetch().catch(client.emoji.refresh);
}

/** All custom emoji, with who has added them. */
class EmojiList extends View {
  #filter = h('input', { name: 'filter', placeholder: texts.filter, 'aria-label': texts.filter, autocomplete: 'off', oninput: () => this.update() });
  #list = h('ul', { class: 'row-list' });
  #note = h('p', { class: 'hint', role: 'status' });
  /** The result of the last search, which is too slow to repeat at each change. */
  #found = { version: -1, typed: '', emoji: /** @type {Listed[]} */ ([]) };

  build() {
    this.replaceChildren(this.#filter, this.#list, this.#note);
    this.client.attempt(this.client.emoji.fetch(true));
  }

  update() {
    const { emoji: { all, version }, people } = this.client;
    const typed = this.#filter.value.replaceAll(':', '');
    if (this.#found.version !== version || this.#found.typed !== typed) {
      const emoji = search([...all].reverse(), typed, ({ name, user }) => [name, user && people.label(user)]);
      this.#found = { version, typed, emoji };
    }
    const found = this.#found.emoji;
    this.hidden = !all.length;
    reconcile(this.#list, found.slice(0, SHOWN), { key: ({ file }) => file, create: (item) => this.#draw(item), isSame: Object.is });
    redraw(this.#note, found.length > SHOWN ? texts.more(found.length - SHOWN) : !found.length && texts.nothing);
  }

  /** @param {Listed} item @returns {HTMLElement} */
  #draw({ name, file, user, may_remove }) {
    const { client } = this;
    const title = texts.removeOne(isolate(`:${name}:`));
    const remove = () => ask({ title, text: texts.removal, action: texts.remove, isDangerous: true }, [], async () => {
      await client.connection.ask('remove_emoji', { file });
      await client.emoji.fetch();
    });
    const author = user && h('span', { class: 'hint name', dir: 'auto' }, client.people.label(user));
    return h('li', null, row({ symbol: h('span', null, drawEmoji('', file)), title: `:${name}:`, tags: author }), may_remove && iconButton('trash', title, remove, { name: 'remove' }));
  }
}

customElements.define('papo-emoji-list', EmojiList);
