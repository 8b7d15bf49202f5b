/** How administrators invite guests, and make somebody a guest. */
import { h, icon } from '../dom.js';
import { isolate } from '../logic/names.js';
import { ask } from '../parts/ask.js';
import { dayInput, field, localValue, timeOn } from '../parts/forms.js';
import { checkbox, chipsField } from '../parts/inputs.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { complaint } from './complaint.js';
import { pickChannel } from './pickers.js';
import { View } from './view.js';

const MOST_CHANNELS = 50;
/** A guest keeps the whole last day, in the administrator's time zone. */
const END_OF_DAY = '23:59:59';
/** How much longer a guest stays who is reactivated, unless the administrator chooses otherwise. In milliseconds. */
const EXTENSION = 30 * 24 * 3600 * 1000;
const texts = t.accounts.guest;
const moment = timeFormat({ dateStyle: 'medium', timeStyle: 'short' });

/** @param {string | undefined} until @returns {string} empty if the access has no end */
export const endText = (until) => (until ? t.team.invite.until(moment.format(new Date(until))) : '');

/** How many places of a link are taken. @param {import('./admin/invitations.js').Link} link @returns {string} */
export const usageText = ({ used, uses, reserved }) =>
  [t.team.invite.used(used, uses), reserved && t.logins.invitations.reserved(reserved)].filter(Boolean).join(' · ');

const warning = () => h('p', { class: 'warning' }, icon('alert'), h('span', null, h('strong', null, texts.warningTitle), ' ', texts.warning));

/** @param {string} [until] @returns {HTMLInputElement} */
function endInput(until) {
  const dayOf = (/** @type {Date} */ time) => localValue(time).slice(0, 10);
  return dayInput('guest_until', { min: dayOf(new Date()), value: until && dayOf(new Date(until)) });
}

/** The part of the form for an invitation link that makes it a link for guests. */
export class GuestOptions extends View {
  /** @type {Set<string>} */
  #channels = new Set();
  #box = h('input', { type: 'checkbox', name: 'guests', onchange: () => this.update() });
  #end = endInput();
  #fields = h('fieldset');

  build() {
    const channels = chipsField(this.#channels, {
      title: texts.channels, add: texts.addChannel, most: MOST_CHANNELS, labelOf: (name) => `#${isolate(name)}`,
      pick: (choose) => pickChannel(this.client, texts.addChannel, choose),
    });
    this.#fields.replaceChildren(warning(), channels, field(texts.end, this.#end, texts.endHint));
    this.replaceChildren(checkbox(this.#box, texts.link, texts.explain), this.#fields);
  }

  update() {
    this.#fields.hidden = this.#fields.disabled = !this.#box.checked;
  }

  /** The keys to add to `invitation_link`. Throws what the user must correct. @returns {object} */
  keys() {
    if (!this.#box.checked) return {};
    if (!this.#channels.size) throw complaint(texts.needsChannel);
    return { guest_of: [...this.#channels], guest_until: timeOn(this.#end, END_OF_DAY) };
  }
}

customElements.define('papo-guest-options', GuestOptions);

/** Makes a member a guest, or changes a guest's end date. @type {import('./manage-person.js').Action} */
export function editGuest(client, user) {
  const { guest, guest_until } = client.people.get(user) ?? {};
  const [name, end] = [client.people.inFull(user), endInput(guest_until)];
  const question = guest ? { title: texts.endTitle(name), text: texts.explain, action: t.save }
    : { title: texts.title(name), text: `${texts.explain} ${texts.keeps}`, action: t.team.manage.makeGuest };
  return ask(question, [!guest && warning(), field(texts.end, end, texts.endHint)], async () => {
    const until = timeOn(end, END_OF_DAY);
    await client.connection.ask('guest', { user, until })
      .catch((failure) => Promise.reject(failure.reason === 'no_password' ? complaint(texts.noPassword) : failure));
    await client.people.fetch();
    client.notice(() => texts.isGuest(name, endText(until)));
  }).isDone;
}

/**
 * Reactivates a guest whose end date has passed. The new date is set first, because a reactivation removes the old one.
 * @param {import('../logic/client.js').Client} client @param {string} user @param {Parameters<typeof ask>[0]} question
 * @returns {Promise<boolean>}
 */
export function reactivateGuest(client, user, question) {
  const end = endInput(new Date(Date.now() + EXTENSION).toISOString());
  return ask(question, field(texts.end, end, texts.newEndHint), async () => {
    const until = timeOn(end, END_OF_DAY);
    await client.connection.ask('guest', { user, until });
    await client.connection.ask('reactivate', { user });
    client.people.refresh();
    client.notice(() => texts.isGuest(client.people.inFull(user), endText(until)));
  }).isDone;
}
