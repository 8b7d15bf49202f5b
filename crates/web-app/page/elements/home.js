import { h, icon, keep } from '../dom.js';
import { later } from '../later.js';
import { isRoom } from '../logic/store.js';
import { goTo } from '../navigation.js';
import { section } from '../parts/forms.js';
import { row } from '../parts/row.js';
import { CHANNELS, INVITATIONS, PEOPLE, SETUP } from '../route.js';
import { t } from '../settings.js';
import { ChannelList } from './channel-list.js';
import { commandHint } from './entrance.js';
import { PeopleList } from './people-list.js';
import { View } from './view.js';

/** The number of channels, and of people, that are listed. */
const LISTED = 6;

/** A first step. Its texts are a title and a hint. @typedef {{name: string, texts: string[], isDone: boolean, start: () => void}} Step */

/** @param {Step} step @param {number} index @param {Step[]} steps @returns {HTMLElement} */
function drawStep({ name, texts: [title, detail], isDone, start }, index, steps) {
  const isNext = index === steps.findIndex((step) => !step.isDone);
  const symbol = h('span', { class: 'mark' }, isDone ? icon('check') : String(index + 1));
  const step = row({ symbol, title, detail, end: icon('forward'), press: start }, { name, 'aria-current': isNext ? 'step' : null });
  return h('li', { class: isDone ? 'done' : null }, step);
}

/** What is shown while no conversation is: the first steps in a new chat, or else its channels and people. */
export class Home extends View {
  /** Whether it is in the list of conversations, on a phone. Somebody who has channels then needs no lists. */
  isInSidebar = false;
  /** Whether the chat has several people. They are counted only when their list has changed. */
  #company = { version: -1, exists: false };

  /** Whether the chat or the user is so new that it is shown instead of Activity. @returns {boolean} */
  get isNeeded() {
    const { isKnown, isNew, isMember } = this.#findState();
    return isNew || (isKnown && !isMember);
  }

  build() {
    this.client.directory.refresh();
  }

  #findState() {
    const { directory: { channels }, people, store, guest } = this.client;
    const isKnown = !!channels && people.hasAnswer;
    const hasChannel = !!channels?.length;
    if (this.#company.version !== people.version) {
      this.#company = { version: people.version, exists: people.isPartial || people.active().filter(({ bot }) => !bot).length > 1 };
    }
    const hasCompany = this.#company.exists;
    const isMember = [...store.conversations.values()].some((conversation) => conversation.joined && isRoom(conversation));
    return { isKnown, hasChannel, hasCompany, isMember, isNew: isKnown && !guest && !(hasChannel && hasCompany) };
  }

  render() {
    const { people, user, guest, admin } = this.client;
    const texts = t.team.home;
    const { isKnown, hasChannel, hasCompany, isMember, isNew } = this.#findState();
    const hasLists = isKnown && !guest && (hasChannel || hasCompany) && !(this.isInSidebar && isMember);
    const lacksAdmin = isNew && !admin && !people.admins().length;
    if (this.isInSidebar) this.hidden = !this.isNeeded && !hasLists;
    if (this.hidden) return [];
    const title = isNew || !isMember ? texts.greeting(people.inSentence(user)) : t.welcome.title;
    return [
      h('div', null, h(this.isInSidebar ? 'h2' : 'h1', { class: 'greeting' }, title), h('p', { class: 'hint' }, isKnown && this.#advice(isNew, isMember))),
      isNew && h('ol', { class: 'steps' }, this.#steps(hasChannel, hasCompany).map(drawStep)),
      lacksAdmin && commandHint(t.setup.noAdmin),
      hasLists && keep('lists', this.#lists()),
    ];
  }

  /** @param {boolean} isNew @param {boolean} isMember @returns {string} */
  #advice(isNew, isMember) {
    if (isNew) return t.setup.home.begin;
    if (isMember) return t.welcome.text;
    return this.client.guest ? t.accounts.guest.noChannel : t.team.home.join;
  }

  /** @param {boolean} hasChannel @param {boolean} hasCompany @returns {Step[]} */
  #steps(hasChannel, hasCompany) {
    const { client } = this;
    const texts = t.team.home;
    const steps = [
      { name: 'first-channel', texts: texts.channelStep, isDone: hasChannel, start: () => later.openCreation(client, hasChannel ? '' : texts.firstChannel) },
      { name: 'first-invitation', texts: texts.invitationStep, isDone: hasCompany, start: () => goTo(INVITATIONS) },
    ];
    if (!client.admin || !client.team.hasAnswer) return steps;
    return [{ name: 'team-step', texts: t.setup.home.teamStep, isDone: !!client.team.name, start: () => goTo(SETUP) }, ...steps];
  }

  /** @returns {HTMLElement} */
  #lists() {
    const { client } = this;
    const texts = t.team.home;
    const channels = Object.assign(new ChannelList(), { client, limit: LISTED });
    const people = Object.assign(new PeopleList(), { client, limit: LISTED });
    return h('div', { class: 'sections' },
      section({ title: texts.channels, action: h('a', { href: CHANNELS }, t.team.channels.title) }, channels),
      section({ title: texts.people, action: h('a', { href: PEOPLE }, t.team.people.title) }, people));
  }
}

customElements.define('papo-home', Home);
