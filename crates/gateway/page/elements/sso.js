import { h } from '../dom.js';
import { confirm } from '../parts/dialog.js';
import { form } from '../parts/forms.js';
import { showNotice } from '../parts/notice.js';
import { call } from '../session.js';
import { t } from '../settings.js';
import { addressOfLogin, addressToReturnTo, withProvider } from '../sso.js';
import { withCode } from './code.js';
import { explain } from './complaint.js';

/** The sentence for an outcome that is a failure. Anybody can write an outcome into a link. @param {string} outcome @returns {string | undefined} */
export const describeFailure = (outcome) => (Object.hasOwn(t.sso.failures, outcome) ? t.sso.failures[outcome] : undefined);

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
  location.replace(address);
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
 * The section of the settings that connects an account to the provider.
 * @param {{sso?: boolean} | undefined} me @param {HTMLElement | false} action is offered once it is connected @returns {HTMLElement}
 */
export function ssoSection(me, action) {
  const section = h('section', { class: 'sso' });
  withProvider((provider) => {
    section.hidden = !provider;
    if (!provider) return;
    const { label } = provider;
    section.replaceChildren(h('h3', null, t.sso.title), me?.sso
      ? h('p', { class: 'hint' }, t.sso.connected(label))
      : form(beginConnecting, h('button', null, t.sso.connect(label)), h('p', { class: 'hint' }, t.sso.connectHint(label))));
    if (me?.sso && action) section.append(action);
  });
  return section;
}
