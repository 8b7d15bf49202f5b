import { button, h, icon, keep, redraw } from '../dom.js';
import { throttle } from '../logic/throttle.js';
import { channelIn } from '../logic/names.js';
import { goTo, redirect } from '../navigation.js';
import { field, form } from '../parts/forms.js';
import { checkbox } from '../parts/inputs.js';
import { routeTo, SETUP } from '../route.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { commandHint, entrance, setupProgress } from './entrance.js';
import { sharedLink } from './sharing.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

const INVITING = `${SETUP}/convidar`;

/** Whether the address selects a step of the setup. @returns {boolean} */
export const isAtSetup = () => [SETUP, INVITING].includes(location.hash);

/** An input for the team's name. @param {Client} client @returns {HTMLInputElement} */
export const teamNameInput = ({ team }) =>
  h('input', { name: 'team-name', value: team.name ?? '', dir: 'auto', maxLength: 64, autocomplete: 'organization' });

/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 2000;

/** What to know before inviting people. @param {'people' | 'lock'} symbol @param {string[]} texts @returns {HTMLElement} */
const caveat = (symbol, [title, text]) => h('div', { class: 'caveat' }, icon(symbol), h('h2', null, title), commandHint(text));

/** The steps of the setup that follow the account: naming the team, and inviting it. They fill the whole page. */
export class SetupSteps extends View {
  /** The rules for passwords, once they are known. @type {import('../logic/connection.js').ChatEvent | undefined} */
  #rules;
  /** Who gets in, once that is known. @type {Record<string, any> | undefined} */
  #admission;
  #askForMissing = throttle(() => this.#fetchMissing(), RETRY);
  /** Whether the first answers have come. A later change must not take a form away. */
  #isReady = false;
  /** The channel that the setup has made, which the directory may not have yet. @type {string | undefined} */
  #firstChannel;

  update() {
    const { client } = this;
    const { connection, directory, team } = client;
    if (connection.state === 'online' && team.hasAnswer && !this.#isReady) this.#askForMissing();
    this.#isReady ||= !!this.#rules && !!this.#admission && !!directory.channels;
    const isInviting = location.hash === INVITING;
    const status = connection.state === 'online' ? '' : t.status[connection.state];
    /** @type {HTMLElement} */
    let step = h('div', { class: 'setup-card' }, h('h1', null, t.loading));
    if (this.#isReady) step = isInviting ? keep('invite', this.#inviteStep()) : keep('team', this.#teamStep());
    redraw(this, entrance(setupProgress(isInviting ? 3 : 2), step, h('p', { class: 'hint', role: 'status' }, status)));
    if (document.activeElement === document.body) /** @type {HTMLElement | null} */ (this.querySelector('[data-first]'))?.focus();
  }

  /** @returns {Promise<void>} */
  async #fetchMissing() {
    const { connection, directory } = this.client;
    if (!directory.channels) directory.refresh();
    this.#admission ??= await connection.ask('admission_rules').catch((failure) => (failure.reason === 'upgrade_unfinished' ? { keyless: true } : undefined));
    this.#rules ??= await connection.ask('login_rules').catch(() => undefined);
  }

  /** @returns {HTMLElement} */
  #teamStep() {
    const { client } = this;
    const texts = t.setup.team;
    const channels = client.directory.channels ?? [];
    // A single channel that nobody joins by default may be the work of an interrupted attempt.
    const lone = channels.length === 1 && !channels[0].default && !channels[0].private && !channels[0].archived ? channels[0] : undefined;
    const asksChannel = !channels.length || !!lone;
    const name = teamNameInput(client);
    name.required = true;
    name.dataset.first = '';
    const channel = h('input', { name: 'channel', value: lone?.channel ?? t.team.home.firstChannel, required: true, maxLength: 100, autocomplete: 'off' });
    const guard = h('input', { type: 'checkbox', name: 'guard' });
    const keyless = h('input', { type: 'checkbox', name: 'keyless' });
    const save = async () => {
      if (!name.value.trim()) throw complaint(texts.needsName);
      if (name.value !== client.team.name) await client.team.rename(name.value);
      if (asksChannel) await this.#makeDefault(channelIn(channel.value));
      if (guard.checked) await client.connection.ask('password_rules', { guarded: true });
      if (keyless.checked) await client.connection.ask('admission', { keyless: true });
      this.#goToInviting();
    };
    return form(save,
      h('h1', null, texts.title),
      field(texts.name, name),
      asksChannel && field(texts.channel, channel, texts.channelHint),
      !this.#rules?.guarded && checkbox(guard, t.logins.passwords.guard, t.logins.passwords.guardHint),
      !this.#admission?.keyless && !this.#admission?.keyless_fixed && checkbox(keyless, t.admin.security.keyless.label, t.admin.security.keyless.hint),
      h('button', { class: 'primary', type: 'submit' }, texts.next),
      button(texts.skip, () => this.#goToInviting(), 'quiet', { name: 'skip' }));
  }

  /** Each request can be repeated, so the form can be sent again after any failure. @param {string} channel @returns {Promise<void>} */
  async #makeDefault(channel) {
    const { connection, directory } = this.client;
    if (!channel) throw complaint(t.team.channels.needsName);
    await connection.ask('channel', { channel }).catch((failure) => {
      if (failure.reason !== 'channel_exists') throw failure;
    });
    await connection.ask('join', { channel });
    await connection.ask('default_channel', { channel });
    this.#firstChannel = channel;
    directory.refresh();
  }

  #goToInviting() {
    goTo(INVITING);
    this.update();
  }

  /** @returns {HTMLElement} */
  #inviteStep() {
    const invitation = Object.assign(new FirstInvitation(), { client: this.client, arePasswordsOff: !!this.#rules?.off });
    return h('div', { class: 'setup-card' },
      h('h1', { tabIndex: -1, 'data-first': '' }, t.setup.invite.title),
      invitation,
      !!this.#admission?.open && !this.#rules?.off && caveat('people', t.setup.invite.open),
      location.protocol === 'http:' && caveat('lock', t.setup.invite.plainHttp),
      button(t.setup.invite.finish, () => this.#leave(), 'primary', { name: 'finish' }));
  }

  #leave() {
    const listed = this.client.directory.channels?.find((listing) => listing.default && listing.joined);
    const first = listed?.channel ?? this.#firstChannel;
    redirect(routeTo(first ? `#${first}` : null));
  }
}

customElements.define('papo-setup', SetupSteps);

/** Shows a way in for the whole team. */
class FirstInvitation extends View {
  arePasswordsOff = false;

  build() {
    this.#show();
  }

  /** @returns {Promise<void>} */
  async #show() {
    const texts = t.setup.invite;
    if (this.arePasswordsOff) return this.replaceChildren(sharedLink('address', t.team.invite.address), h('p', { class: 'hint' }, texts.signOn));
    this.replaceChildren(h('p', { class: 'hint', role: 'status' }, t.loading));
    try {
      this.replaceChildren(sharedLink('invitation', texts.link, await this.#findOrCreate()));
    } catch (/** @type {any} */ failure) {
      if (failure.reason === 'denied') return this.replaceChildren(commandHint(texts.closed));
      this.replaceChildren(h('p', { class: 'error', role: 'alert' }, t.errorText(failure)), button(t.retry, () => this.#show()));
    }
  }

  /** A reload must not make a further link. @returns {Promise<string>} */
  async #findOrCreate() {
    const { connection, user } = this.client;
    /** @type {import('./admin/invitations.js').Link[]} */
    const invitations = (await connection.ask('invitations')).invitations;
    const own = invitations.findLast((link) => link.by === user && !link.guest_of && !link.uses);
    return (own ?? (await connection.ask('invitation_link'))).invitation;
  }
}

customElements.define('papo-first-invitation', FirstInvitation);
