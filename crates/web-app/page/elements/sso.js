import { button, h } from '../dom.js';
import { later } from '../later.js';
import { textFor } from '../logic/texts.js';
import { confirm } from '../parts/dialog.js';
import { section } from '../parts/forms.js';
import { showNotice } from '../parts/notice.js';
import { call } from '../session.js';
import { t } from '../settings.js';
import { addressOfLogin, addressToReturnTo, withProvider } from '../sso.js';
import { withCode } from './code.js';
import { explain } from './complaint.js';
import { warning } from './page.js';

/** The sentence for an outcome that is a failure. Anybody can write an outcome into a link. @param {string} outcome @returns {string | undefined} */
export const describeFailure = (outcome) => textFor(t.sso.failures, outcome);

/** Tells somebody who is in the chat how their visit to the provider has ended. @param {string} outcome */
export function announceOutcome(outcome) {
  if (outcome === 'confirm') confirmIdentity().catch((error) => showNotice(describeFailure(error.reason) ?? t.errorText(error)));
  const text = outcome === 'connected' ? t.sso.justConnected : describeFailure(outcome);
  if (text) showNotice(text);
}

/** Shows whom the provider has named before that login gets this account: it may have remembered somebody else. */
async function confirmIdentity() {
  /** @type {{id: string, names: string[]}} */
  const { id, names } = await call('oidc/confirm', 'GET');
  const login = h('div', null, names.map((name) => h('p', null, h('strong', { dir: 'auto' }, name))));
  try {
    if (!(await confirm({ ...t.sso.confirm, isSafe: true }, login))) return;
    await withCode((code) => call('oidc/confirm', 'POST', { id, code }));
  } finally {
    // If this fails, the cookie expires by itself.
    await call('oidc/confirm', 'DELETE').catch(() => {});
  }
  // The page loads again, because no event tells it of the connection, or of a role that came with it.
  const address = new URL(location.href);
  address.searchParams.set('sso', 'connected');
  history.replaceState(history.state, '', address);
  location.reload();
}

/**
 * The login form's way to the provider. It is a link, because browsers may block a form's redirect to another site.
 * @param {boolean} [isAlone] whether no password is offered below it @returns {HTMLElement}
 */
export function ssoLink(isAlone) {
  const part = h('div', { class: 'sso' });
  withProvider((provider) => {
    part.hidden = !provider;
    // The place in the address may change while the form is shown.
    const link = provider && h('a', { class: 'primary', href: addressOfLogin(), onclick: () => link?.setAttribute('href', addressOfLogin()) },
      t.sso.enter(provider.label));
    part.replaceChildren(...(link ? [link, h('p', { class: 'hint', hidden: isAlone }, t.sso.or)] : []));
  });
  return part;
}

/** Leaves for the provider, to connect the account that is logged in. @returns {Promise<void>} */
export async function beginConnecting() {
  const { address } = await call('oidc/connect', 'POST', { page: addressToReturnTo() }).catch(explain(t.sso.failures));
  location.assign(address);
}

/**
 * The section of the settings that connects an account to the provider, and then offers to remove the password.
 * @param {import('../logic/client.js').Client} client @param {import('../sso.js').Provider} provider @param {boolean} isSuspended
 * @returns {HTMLElement}
 */
export function ssoSection(client, { label }, isSuspended) {
  const me = client.people.get(client.user);
  const mayDrop = me?.sso && !me.sso_only;
  const hint = me?.sso ? t.sso.connected(label) : t.sso.connectHint(label);
  const element = section({ title: t.sso.title, hint, level: 'h3' },
    !me?.sso && isSuspended && warning(t.errors.login_suspended),
    !me?.sso && button(t.sso.connect(label), () => client.attempt(beginConnecting()), '', { name: 'connect' }),
    mayDrop && button(t.logins.passwords.drop, () => later.dropPassword(client), '', { name: 'drop-password' }));
  element.classList.add('sso');
  return element;
}
