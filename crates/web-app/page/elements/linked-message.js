import { h, icon, reconcile } from '../dom.js';
import { referencesOf } from '../logic/forwards.js';
import { labelOf } from '../logic/store.js';
import { addressOfMessage } from '../route.js';
import { t } from '../settings.js';
import { clockVersion, timeFormat } from '../time.js';
import { absenceOf } from './absence.js';
import { drawAttachments } from './attachments.js';
import { drawText } from './message-text.js';
import { savedMark } from './saved-mark.js';
import { botTag, guestTag } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/entry.js').Entry} Entry */

const moment = timeFormat({ dateStyle: 'medium', timeStyle: 'short' });

/** The message that a link leads to. It follows that message by itself, since the row around it does not change. */
class LinkedMessage extends View {
  link = '';
  /** A forward shows no address, so it needs words where there is no message. */
  isForward = false;

  build() {
    this.client.linked.viewers.add(this);
    this.client.changed();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.linked.viewers.delete(this);
  }

  update() {
    const { client, link } = this;
    const entry = client.linked.get(link);
    const names = `${client.people.version} ${client.directory.version} ${client.emoji.version} ${client.handles.version} ${client.preferences.keywords.all} ${clockVersion()} ${entry && placeOf(entry, client)}`;
    const absent = () => h('p', { class: 'hint' }, entry === null ? t.forwarding.absent : h('a', { href: addressOfMessage(link) }, t.forwarding.open));
    reconcile(this, entry || this.isForward ? [{ entry, names }] : [], {
      key: () => (entry ? 'card' : 'absent'),
      create: () => (entry ? drawCard(entry, client) : absent()),
      isSame: (now, before) => now.entry === before.entry && now.names === before.names,
    });
  }
}

customElements.define('papo-linked', LinkedMessage);

/** @param {Client} client @param {string} link @param {boolean} [isForward] @returns {HTMLElement} */
export function drawLinkedMessage(client, link, isForward = false) {
  const element = Object.assign(new LinkedMessage(), { client, link, isForward });
  element.dataset.identity = `${link} ${isForward}`;
  // It arrives after its row, also under old messages, and is no news.
  element.ariaLive = 'off';
  return element;
}

/** @param {Entry} entry @param {Client} client @returns {HTMLElement} */
function drawCard(entry, client) {
  const { people } = client;
  const { words, forwarded } = referencesOf(entry);
  return h('div', { class: 'linked', role: 'group', 'aria-label': t.forwarding.of(people.markedAuthor(entry)) },
    h('div', { class: 'linked-head' },
      h('strong', { class: 'name' }, people.author(entry)), entry.bot && botTag('bot'), guestTag(people.isByGuest(entry)),
      h('a', { class: 'name', href: addressOfMessage(entry.link ?? ''), title: t.forwarding.open },
        `${placeOf(entry, client)} · ${moment.format(new Date(entry.timestamp))}`)),
    words.length > 0 && drawText(words, entry, client, { isInCard: true }),
    absenceOf(entry) && h('p', { class: 'deleted' }, absenceOf(entry)),
    entry.edited && h('span', { class: 'edited' }, t.timeline.edited),
    // A card holds no cards, so messages that refer to each other cannot fill the page.
    forwarded && h('a', { class: 'forwarded', href: addressOfMessage(forwarded) }, icon('share'), t.forwarding.mark),
    drawAttachments(entry.files, { lost: entry.lost_files }),
    savedMark(client, entry.index));
}

/** Only the directory knows the present name of a channel that the user is not in. @param {Entry} entry @param {Client} client @returns {string} */
function placeOf({ id }, { store, directory }) {
  const conversation = store.get(id);
  if (!conversation.isChannel) return t.forwarding.private;
  const listed = conversation.joined ? undefined : directory.get(conversation.name);
  return labelOf({ ...conversation, title: listed?.title ?? conversation.title });
}
