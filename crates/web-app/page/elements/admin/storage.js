/** The section Storage: how long messages are kept, and what takes the room. */
import { button, h, keep } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { section } from '../../parts/forms.js';
import { row, rowList } from '../../parts/row.js';
import { t } from '../../settings.js';
import { openCustomEmoji } from '../custom-emoji.js';
import { retentionPart } from '../retention.js';
import { drawSymbol } from '../symbol.js';
import { View } from '../view.js';
import { answerOf } from './answer.js';
import { Heaviest } from './heaviest.js';

/** @typedef {import('../../logic/client.js').Client} Client */

const texts = t.admin.storage;
const { size } = t.files;

/** @param {Client} client @param {{user: string, bytes: number}} account @returns {HTMLElement} */
function drawAccount({ people }, { user, bytes }) {
  const label = people.label(user);
  const symbol = drawSymbol(people.get(user)?.bot ? 'bot' : 'person', label, people.pictureOf(user));
  const name = label !== user && h('span', { class: 'hint name' }, isolate(`@${user}`));
  return row({ symbol, title: label, tags: name, end: h('span', { class: 'hint' }, size(bytes)) });
}

/** @param {Client} client @param {Record<string, any>} answer of the service `storage` @returns {import('../../dom.js').Child[]} */
function drawUse(client, { chat_used, chat_quota, account_quota, max_file_size, accounts = [] }) {
  const limits = [max_file_size ? texts.fileLimit(size(max_file_size)) : texts.noFiles, account_quota && texts.accountLimit(size(account_quota))];
  const list = rowList(accounts.map((/** @type {{user: string, bytes: number}} */ account) => drawAccount(client, account)));
  list.classList.add('ruled', 'storage');
  return [
    h('p', { class: 'storage-total' }, texts.total(size(chat_used), chat_quota ? size(chat_quota) : '')),
    !!chat_quota && h('meter', { max: chat_quota, high: chat_quota * 0.9, value: chat_used, 'aria-label': texts.files }),
    h('p', { class: 'hint' }, limits.filter(Boolean).join(' ')),
    accounts.length > 0 && h('h3', null, texts.largest),
    accounts.length > 0 && list,
  ];
}

/** @param {Client} client @returns {HTMLElement} */
function emojiPart(client) {
  const action = button(texts.manageEmoji, () => openCustomEmoji(client), '', { name: 'custom-emoji' });
  return section({ title: t.customEmoji.title, hint: texts.emoji(client.emoji.all.length), action });
}

class StorageSection extends View {
  build() {
    this.classList.add('sections');
    this.client.retention.refresh();
  }

  render() {
    const { client } = this;
    const heaviest = new Heaviest(client);
    const use = answerOf(client, 'storage', (answer, renew) => [
      // An older servidor reports only the files.
      answer.usage && heaviest.draw(answer, renew),
      section({ title: texts.files }, ...drawUse(client, answer)),
    ]);
    return [
      client.retention.hasAnswer && retentionPart(client),
      emojiPart(client),
      keep('use', use),
    ];
  }
}

customElements.define('papo-admin-storage', StorageSection);

/** @param {Client} client @returns {HTMLElement} */
export const storageSection = (client) => Object.assign(new StorageSection(), { client });
