import { button, h, icon, iconButton } from '../dom.js';
import { titleOf } from '../logic/store.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { checkbox, personInput } from '../parts/inputs.js';
import { go } from '../route.js';
import { t } from '../settings.js';
import { leavingText } from './closed.js';
import { drawLinked } from './formatted.js';
import { hooksSection } from './hooks.js';
import { managementButtons } from './manage-channel.js';
import { retentionSection } from './retention.js';
import { botTag, drawSymbol, guestTag, kindOfPerson } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** The maximum number of members listed. */
const SHOWN = 200;

/**
 * Shows a channel's subject and members, and lets the user change them.
 * @param {Client} client @param {import('../logic/store.js').Conversation} channel
 * @param {string} [focused] the name of the field to begin in
 */
export function openAbout(client, channel, focused) {
  const { name, id } = channel;
  const { people } = client;
  const content = h('div', { class: 'about' });
  const dialog = openDialog({ title: titleOf(channel), kind: 'sheet' }, content);
  const may = (/** @type {string} */ action) => client.may(channel, action);
  const change = (/** @type {string} */ service, /** @type {object} */ keys) => client.change(service, name, keys);

  /** Each part is drawn again only when what it shows changes, so that the others keep the focus and what is typed. */
  const [intro, linked, forms, members, landing, hooks, buttons] = ['intro', 'subject', 'forms', 'people', 'default', 'hooks', 'manage']
    .map((part) => h('div', { 'data-part': part }));
  /** @type {Map<HTMLElement, string>} */
  const drawn = new Map();
  /** @param {HTMLElement} part @param {unknown[]} state @param {() => any[]} create */
  function drawPart(part, state, create) {
    if (drawn.get(part) !== JSON.stringify(state)) part.replaceChildren(...create().filter(Boolean));
    drawn.set(part, JSON.stringify(state));
  }

  let isChoosing = false;
  const isDefaultBox = h('input', { type: 'checkbox', name: 'default', onchange: () => client.attempt(chooseDefault()) });
  const defaultChoice = checkbox(isDefaultBox, t.team.channels.default, t.team.channels.defaultHint);
  async function chooseDefault() {
    isChoosing = true;
    await change('default_channel', { remove: !isDefaultBox.checked }).finally(() => {
      isChoosing = false;
      draw();
    });
  }

  function draw() {
    const { about, isPrivate, joined, group } = channel;
    if (!about) return content.replaceChildren(h('p', { class: 'hint' }, channel.feed.failure ? t.timeline.gone : t.loading));
    if (!intro.isConnected) content.replaceChildren(intro, linked, forms, members, landing, retentionSection(client, channel), hooks, buttons);
    const { owner, subject, isDefault } = about;
    const posters = about.posters?.map((user) => people.inSentence(user));
    drawPart(intro, [titleOf(channel), isPrivate, posters, owner && people.label(owner)], () => {
      dialog.querySelector('h2')?.replaceChildren(titleOf(channel));
      const text = group ? t.about.group : `${t.about.private} ${owner ? t.about.owner(people.inSentence(owner)) : ''}`;
      return [isPrivate && h('p', { class: 'hint private' }, icon('lock'), text),
        posters && h('p', { class: 'hint private' }, icon('megaphone'), t.team.announcements.who(posters))];
    });
    drawPart(linked, [subject, may('subject')], () => {
      const text = h('p', { dir: 'auto' }, drawLinked(subject ?? ''));
      // A link in the form's field cannot be followed.
      return [subject && (!may('subject') || text.querySelector('a')) && text];
    });
    drawPart(forms, [may('subject'), may('invite')], () => [
      may('subject') && subjectForm(subject ?? '', change),
      may('invite') && invitationForm(client, channel, change),
    ]);
    const byName = new Intl.Collator(t.locale).compare;
    const users = about.users.map((user) => ({ user, label: people.label(user), guest: people.get(user)?.guest })).sort((a, b) => byName(a.label, b.label));
    const listed = users.slice(0, SHOWN).map((member) => ({ ...member, kind: kindOfPerson(client, member.user), picture: people.pictureOf(member.user) }));
    drawPart(members, [listed, users.length, owner, may('remove')], () => [
      h('h3', null, t.about.members(users.length)),
      h('ul', { class: 'members' }, listed.map(({ user, label, kind, picture, guest }) => h('li', null,
        button([drawSymbol(kind, label, picture), h('span', { class: 'name', dir: 'auto' }, label), botTag(kind), guestTag(guest),
          h('span', { class: 'hint' }, [user === client.user && t.about.you, user === owner && t.about.isOwner].filter(Boolean).join(', '))],
        () => talkTo(user), 'person', { title: `@${user}` }),
        may('remove') && user !== client.user && user !== owner
          && iconButton('close', t.about.remove(people.inSentence(user)), () => client.attempt(change('remove', { user }))))),
        users.length > SHOWN && h('li', { class: 'hint' }, t.about.more(users.length - SHOWN))),
    ]);
    drawPart(landing, [may('default_channel')], () => [may('default_channel') && defaultChoice]);
    if (!isChoosing) isDefaultBox.checked = isDefault;
    drawPart(hooks, [may('hook')], () => [may('hook') && hooksSection(client, name)]);
    const management = managementButtons(client, channel);
    drawPart(buttons, [joined, management.map(({ textContent }) => textContent)], () =>
      [joined && button([icon('leave'), group ? t.about.leaveGroup : t.about.leave], leave, 'quiet', { name: 'leave' }), ...management]);
  }

  /** @param {string} user */
  function talkTo(user) {
    dialog.close();
    go(`@${user}`);
  }

  async function leave() {
    const { leave, leaveTitle, leaveGroup } = t.about;
    const question = channel.group ? { title: `${leaveGroup}?`, action: leaveGroup } : { title: leaveTitle, action: leave };
    if (!(await confirm({ ...question, text: leavingText(client, channel) }))) return;
    dialog.close();
    client.attempt(client.endings.end('leave', channel).then(() => go(null)));
  }

  draw();
  [...content.querySelectorAll('input')].find((input) => input.name === focused)?.focus();
  client.addEventListener('change', draw);
  dialog.addEventListener('close', () => client.removeEventListener('change', draw));
  client.loadAbout(id);
}

/** @param {string} subject @param {(service: string, keys: object) => Promise<void>} change */
function subjectForm(subject, change) {
  const input = h('input', { name: 'subject', value: subject, dir: 'auto', placeholder: t.about.noSubject, maxLength: 300, autocomplete: 'off' });
  const save = iconButton('check', t.save, null, { type: 'submit' });
  return form(() => change('subject', { subject: input.value.trim() }),
    field(t.about.subject, h('span', { class: 'with-button' }, input, save)));
}

/** @param {Client} client @param {import('../logic/store.js').Conversation} channel @param {(service: string, keys: object) => Promise<void>} change */
function invitationForm(client, channel, change) {
  const [input, people] = personInput(client, 'invite', (user) => !channel.about?.users.includes(user));
  const invite = iconButton('plus', t.about.addButton, null, { type: 'submit' });
  const send = async () => {
    await change('invite', { user: client.people.resolve(input.value) });
    input.value = '';
  };
  return form(send,
    field(t.about.invite, h('span', { class: 'with-button' }, input, people, invite)));
}
