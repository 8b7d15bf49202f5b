/** The screen that lists what the thief of an account may have set up. */
import { button, h, redraw } from '../dom.js';
import { isolate } from '../logic/names.js';
import { textFor } from '../logic/texts.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';
import { explain } from './complaint.js';
import { momentText, warning } from './page.js';

/** @typedef {import('../logic/client.js').Client} Client */
/**
 * @typedef {object} Item
 * @property {string} kind @property {string} timestamp @property {boolean} suspended @property {boolean} replaced
 * @property {string} [user] @property {string} [by] @property {string} [channel] @property {string} [email]
 * @property {number} [id] @property {string} [action] @property {boolean} [through_address] @property {string} [link_by]
 */
/** @typedef {import('./manage-person.js').Action} Action */
/** @typedef {{manage: (client: Client, user: string) => HTMLDialogElement, recover: Action, replace: Action}} Remedies */

const texts = t.recovery;
const PAGE_ITEMS = 200;

class AccessReview {
  element = h('div', { class: 'access-review' });
  /** How many items the reader has asked to see. */
  #wanted = PAGE_ITEMS;
  #client;
  #person;
  #remedies;

  /** @param {Client} client @param {string} person @param {Remedies | undefined} remedies */
  constructor(client, person, remedies) {
    this.#client = client;
    this.#person = person;
    this.#remedies = remedies;
  }

  /** @returns {Promise<void>} */
  async fetch() {
    /** @type {Item[]} */
    const items = [];
    let page;
    do {
      this.#client.requireConnection();
      page = await this.#client.connection.ask('review', { person: this.#person, offset: items.length, limit: PAGE_ITEMS });
      items.push(...page.items);
    } while (items.length < Math.min(page.total, this.#wanted));
    this.#draw(items, page.total, page.hidden);
  }

  /** @param {Item[]} items @param {number} total @param {number} hidden */
  #draw(items, total, hidden) {
    const suspended = items.filter((item) => item.suspended);
    const addresses = suspended.filter(({ kind }) => kind === 'address');
    const showMore = () => {
      this.#wanted += PAGE_ITEMS;
      this.#client.attempt(this.fetch());
    };
    const all = texts.reinstateAll(addresses.length);
    redraw(this.element,
      h('p', null, total + hidden ? texts.hint : texts.nothing),
      this.#drawGroup(texts.suspended, this.#remedies ? texts.suspendedHint : texts.ownHint, suspended),
      this.#remedies && addresses.length > 1 && button(all, () => this.#reinstate(`${all}?`, addresses), '', { name: 'reinstate-all' }),
      this.#drawGroup(texts.working, texts.workingHint, items.filter((item) => !item.suspended)),
      items.length < total && button(texts.more, showMore, '', { name: 'more' }),
      hidden > 0 && warning(texts.hidden(hidden)));
  }

  /** @param {string} title @param {string} hint @param {Item[]} items @returns {HTMLElement | false} */
  #drawGroup(title, hint, items) {
    return items.length > 0 && h('section', null, h('h3', null, title), h('p', { class: 'hint' }, hint),
      h('ul', { class: 'row-list ruled' }, items.map((item) => this.#drawItem(item))));
  }

  /** @param {Item} item @returns {HTMLElement} */
  #drawItem(item) {
    const { people } = this.#client;
    const { kind, user, by, email, action, replaced, through_address, link_by, timestamp } = item;
    const name = user ? people.inFull(user) : '';
    const channel = item.channel ? `#${isolate(item.channel)}` : '';
    // A newer servidor may know more kinds.
    const title = textFor(texts.kinds, kind)?.(name, channel) ?? [textFor(t.audit.actions, action) ?? kind, name, channel].filter(Boolean).join(' · ');
    const facts = [
      momentText(timestamp), by && !through_address && texts.by(people.inFull(by)), link_by && texts.linkBy(people.inFull(link_by)), replaced && texts.replaced,
    ];
    return h('li', { 'data-kind': kind },
      h('div', { class: 'list-row particulars' },
        h('p', null, h('strong', null, title)),
        email && h('p', null, h('bdi', null, email)),
        through_address && warning(texts.throughAddress),
        h('p', { class: 'hint' }, facts.filter(Boolean).join(' · '))),
      h('div', { class: 'remedies' }, this.#drawActions(item, title)));
  }

  /** The safe steps come first. @param {Item} item @param {string} title @returns {(HTMLElement | false)[]} */
  #drawActions(item, title) {
    const { kind, user, channel, id, email, suspended } = item;
    const subject = [title, email && isolate(email)].filter(Boolean).join(': ');
    const [client, remedies] = [this.#client, this.#remedies];
    /** @param {'revoke' | 'remove' | 'erase' | 'replace' | 'recover' | 'reinstate' | 'manage'} name @param {() => unknown} press */
    const offer = (name, press) => button(texts[name], press, name === 'reinstate' ? 'danger quiet' : '', { name, 'aria-label': `${texts[name]}: ${title}` });
    /** @param {'revoke' | 'remove' | 'erase'} name @param {string} service @param {object} keys */
    const offerToEnd = (name, service, keys) =>
      offer(name, () => this.#send({ title: textFor(texts.questions, kind) ?? kind, text: subject, action: texts[name] }, service, [keys]));
    if (kind === 'hook') return [offerToEnd('revoke', 'revoke_token', { id })];
    if (kind === 'link') return [offerToEnd('revoke', 'revoke_invitation', { id })];
    if (kind === 'member') return [offerToEnd('remove', 'remove', { channel, user })];
    const isAddress = kind === 'address' && !!email;
    if (!remedies || !user) return [isAddress && user === client.user && offerToEnd('erase', 'email', {})];
    /** @param {'replace' | 'recover'} name */
    const offerRemedy = (name) => offer(name, () => client.attempt(remedies[name](client, user).finally(() => this.fetch())));
    const mayBeStolen = ['password', 'second_factor', 'login'].includes(kind) && user !== client.user && user !== this.#person;
    const reinstate = () => this.#reinstate(kind === 'login' ? texts.reinstateLogin : texts.reinstateAddress, [item], subject);
    const manage = () => remedies.manage(client, user).addEventListener('close', () => client.attempt(this.fetch()));
    return [
      mayBeStolen && offerRemedy('recover'),
      ...(isAddress ? [offerRemedy('replace'), offerToEnd('erase', 'email', { user })] : [offer('manage', manage)]),
      suspended && offer('reinstate', reinstate),
    ];
  }

  /** @param {string} title @param {Item[]} items @param {string} [subject] @returns {Promise<void>} */
  #reinstate(title, items, subject) {
    const requests = items.map(({ user, kind }) => ({ user, login: kind === 'login' }));
    const text = subject ? `${subject}. ${texts.reinstateText}` : texts.reinstateText;
    return this.#send({ title, text, action: texts.reinstate }, 'reinstate', requests);
  }

  /** @param {Parameters<typeof confirm>[0]} question @param {string} service @param {object[]} requests @returns {Promise<void>} */
  async #send(question, service, requests) {
    if (!(await confirm(question))) return;
    const client = this.#client;
    const explained = explain(['reinstate', 'email'].includes(service) ? { denied: t.logins.onlyOperator } : {});
    const sendAll = async () => {
      for (const keys of requests) await client.connection.ask(service, keys).catch(explained);
    };
    client.attempt(sendAll().finally(() => this.fetch()));
  }
}

/**
 * Opens the review of an account, and resolves when it is closed.
 * @param {Client} client @param {string} person @param {Remedies} [remedies] given for administrators @returns {Promise<void>}
 */
export async function openAccessReview(client, person, remedies) {
  const review = new AccessReview(client, person, remedies);
  await review.fetch();
  const dialog = openDialog({ title: texts.title(client.people.inFull(person)) }, review.element);
  await new Promise((resolve) => dialog.addEventListener('close', resolve));
}
