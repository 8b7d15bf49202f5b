/** The section E-mail of the administration. */
import { h, keep, redraw } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { throttle } from '../../logic/throttle.js';
import { field, form, section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { explain } from '../complaint.js';
import { commandHint } from '../entrance.js';
import { NamedInvitations } from '../named-invitations.js';
import { momentText, warning } from '../page.js';
import { View } from '../view.js';
import { addressInput } from './address-input.js';
import { AddressForm, importedSection } from './invitations.js';
import { mailLanguage } from './language.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {{index: number, timestamp: string, email?: string, test?: boolean, error?: string}} Attempt */
/**
 * As the service `mail_status` reports it.
 * @typedef {{index: number, enabled: boolean, waiting: number, problem?: string, last_sent?: string, attempts: Attempt[], uninvited: number,
 *   without_address: number}} Status
 */

/** How soon the status is fetched again while mails wait, in milliseconds. */
const PAUSE = 2000;

const texts = t.mail.admin;

/** @param {Attempt} attempt @returns {HTMLElement} */
const drawFailure = ({ timestamp, email, error }) =>
  h('li', null, h('p', { class: 'hint' }, momentText(timestamp), email && ` · ${isolate(email)}`), h('p', { dir: 'auto' }, error));

class MailSection extends View {
  /** @type {Status | undefined} */
  #status;
  #failure = '';
  /** The index of the user's latest test mail. @type {number | undefined} */
  #test;
  #testResult = h('div', { class: 'mail-result', role: 'status' });
  #refresh = throttle(() => this.#fetch(), 0);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #testSection;
  #addresses;
  #invitations;

  /** @param {Client} client */
  constructor(client) {
    super();
    this.client = client;
    this.className = 'sections';
    this.#testSection = this.#createTest();
    this.#addresses = new AddressForm(client, this.#refresh);
    this.#invitations = Object.assign(new NamedInvitations(), { client, isForMail: true });
  }

  build() {
    this.keepCurrent(this.#refresh);
  }

  render() {
    const status = this.#status;
    if (!status) return [h('p', { class: 'hint', role: 'status' }, this.#failure || t.loading)];
    if (!status.enabled) return [section({ title: texts.off }, h('p', null, texts.offText), commandHint(texts.turnOn))];
    const { waiting, problem, last_sent, attempts } = status;
    const failures = attempts.filter(({ error }) => error);
    redraw(this.#testResult, this.#drawTest(status));
    return [
      section({ title: problem ? texts.failing : texts.on },
        h('p', { class: 'hint' }, texts.waiting(waiting), last_sent && ` ${texts.lastSent(momentText(last_sent))}`),
        problem && warning(texts.problem(isolate(problem))),
        h('p', { class: 'error', role: 'alert' }, this.#failure)),
      keep('test', this.#testSection),
      keep('addresses', this.#addresses.element),
      importedSection(this.client, status, this.#refresh),
      keep('invitations', this.#invitations),
      failures.length > 0 && section({ title: texts.failures }, h('ul', { class: 'mail-failures' }, failures.map(drawFailure))),
    ];
  }

  /** @param {Status} status @returns {HTMLElement | false} */
  #drawTest({ index, waiting, attempts }) {
    if (!this.#test) return false;
    const attempt = attempts.find((one) => one.index === this.#test);
    // A new coordinator does not know the attempts of the one before.
    if (!attempt) return h('p', null, index >= this.#test && !waiting ? texts.testUnknown : texts.testing);
    return attempt.error ? h('p', { class: 'failure' }, texts.testFailed(isolate(attempt.error))) : h('p', null, texts.testTaken);
  }

  /** @returns {HTMLElement} */
  #createTest() {
    const { client } = this;
    const { email, suspended } = client.mail.state;
    const input = addressInput('test-address', { required: true, value: suspended ? '' : email });
    const send = async () => {
      this.#test = undefined;
      this.update();
      const answer = await client.connection.ask('test_mail', { email: input.value, language: mailLanguage(client) }).catch(explain({ bad_request: t.mail.invalid }));
      this.#test = answer.index;
      this.#refresh();
    };
    const controls = h('span', { class: 'row' }, input, h('button', { name: 'test-mail' }, t.composer.send));
    return section({ title: texts.test }, form(send, field(t.accounts.email.label, controls), this.#testResult));
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection } = this.client;
    try {
      const [status, { invitations }] = await Promise.all([connection.ask('mail_status'), connection.ask('invitations')]);
      this.#status = /** @type {any} */ (status);
      this.#failure = '';
      this.#addresses.offer(invitations);
      await this.#invitations.refresh();
    } catch (/** @type {any} */ failure) {
      this.#failure = t.errorText(failure);
    }
    clearTimeout(this.#timer);
    if (this.#status?.waiting) this.#timer = setTimeout(() => this.isConnected && !document.hidden && this.#refresh(), PAUSE);
    this.update();
  }
}

customElements.define('papo-admin-mail', MailSection);

/** @param {Client} client @returns {HTMLElement} */
export const mailSection = (client) => new MailSection(client);
