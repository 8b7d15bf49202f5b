/** The first tab of a conversation's details: what it is about, and who sees it. */
import { button, h, icon } from '../dom.js';
import { isolate } from '../logic/names.js';
import { isRoom, isWithDeleted } from '../logic/store.js';
import { ask } from '../parts/ask.js';
import { field, section } from '../parts/forms.js';
import { row, rowList } from '../parts/row.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { drawLinked } from './formatted.js';
import { personRow } from './member-list.js';
import { replacerOf } from './returned.js';
import { channelNote } from './team-file.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

const texts = t.details;

export class About extends View {
  #conversation;

  /** @param {Conversation} conversation */
  constructor(conversation) {
    super();
    this.#conversation = conversation;
    this.className = 'sections divided about';
  }

  render() {
    const { client } = this;
    const conversation = this.#conversation;
    const { id, name, isChannel, about, feed } = conversation;
    if (isChannel && !about) return [h('p', { class: 'hint' }, feed.failure ? t.timeline.gone : t.loading)];
    const hasPerson = !isChannel && !isWithDeleted(conversation);
    const pins = row({ symbol: 'pin', title: t.pins.title, href: routeTo(id, { pinned: true }) }, { onclick: () => this.closest('dialog')?.close() });
    return [
      hasPerson && rowList([personRow(client, name)]),
      subjectSection(client, conversation),
      h('ul', { class: 'facts' }, factsOf(client, conversation)),
      feed.loaded !== 'failed' && rowList([pins]),
    ];
  }
}

customElements.define('papo-about', About);

/** @param {Client} client @param {Conversation} conversation @returns {HTMLElement | false} */
function subjectSection(client, conversation) {
  const subject = conversation.about?.subject;
  const mayEdit = conversation.isChannel && client.may(conversation, 'subject');
  if (!subject && !mayEdit) return false;
  const action = mayEdit && button(texts.edit, () => editSubject(client, conversation), '', { name: 'edit-subject', 'aria-label': texts.editSubject });
  const text = subject ? h('p', { dir: 'auto', 'data-part': 'subject' }, drawLinked(subject)) : h('p', { class: 'hint' }, t.about.noSubject);
  return section({ title: t.about.subject, action, level: 'h3' }, text, mayEdit && channelNote(conversation, 'subject'));
}

/** @param {Client} client @param {Conversation} channel @returns {void} */
function editSubject(client, channel) {
  const { about } = channel;
  const replace = replacerOf(client, channel, 'subject');
  const input = h('input', { name: 'subject', defaultValue: about?.subject ?? '', dir: 'auto', maxLength: 300, autocomplete: 'off', autofocus: true });
  ask({ title: texts.editSubject, text: texts.subjectText, action: t.save }, [field(t.about.subject, input), channelNote(channel, 'subject')], async () => {
    const subject = input.value.trim();
    if (subject !== input.defaultValue) await replace({ subject });
  });
}

/** @param {Client} client @param {Conversation} conversation @returns {(HTMLElement | false)[]} */
function factsOf(client, conversation) {
  const { people, retention } = client;
  const { about, isArchived, isPrivate } = conversation;
  const fact = (/** @type {Parameters<typeof icon>[0]} */ symbol, /** @type {string} */ text) => h('li', null, icon(symbol), h('span', null, text));
  const handle = client.handles.of(conversation);
  const isPublic = isRoom(conversation) && !isPrivate;
  return [
    isArchived && fact('archive', t.composer.archived),
    fact(isPublic ? 'hash' : 'lock', isPublic ? texts.public : whoSees(client, conversation)),
    isRoom(conversation) && !!about?.owner && fact('crown', t.about.owner(people.inSentence(about.owner))),
    !!about?.posters && fact('megaphone', t.team.announcements.who(about.posters.map((user) => people.inSentence(user)))),
    !!handle && fact('people', t.handles.calls(isolate(`@${handle}`))),
    !!about?.isDefault && fact('personAdd', texts.isDefault),
    retention.hasAnswer && fact('clock', t.retention.here(retention.daysOf(conversation))),
    !!about?.declared && fact('file', t.teamFile.channel),
  ];
}

/** @param {Client} client @param {Conversation} conversation a private one @returns {string} */
function whoSees(client, conversation) {
  if (conversation.group) return t.about.group;
  if (conversation.isChannel) return t.about.private;
  if (isWithDeleted(conversation)) return t.timeline.outlivedHint;
  return conversation.name === client.user ? t.timeline.selfHint : t.timeline.privateHint;
}
