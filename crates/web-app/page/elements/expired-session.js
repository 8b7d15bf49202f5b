/** What somebody sees whose session of single sign-on has expired. */
import { button, h } from '../dom.js';
import { later } from '../later.js';
import { subscribedSession } from '../notifications.js';
import { showNotice } from '../parts/notice.js';
import { renewal } from '../session-renewal.js';
import { hasSessionExpired, rememberedUser } from '../session.js';
import { t } from '../settings.js';

/**
 * The line over the chat while the session waits for its renewal. Its button dispatches `login_wanted` if only the login form can help.
 * @param {import('../logic/client.js').Client} client @param {string} age that of the device's copy @returns {import('../dom.js').Child[] | undefined}
 */
export function expiryLine(client, age) {
  const { signOn } = renewal;
  if (!signOn?.expired) return undefined;
  const logIn = async () => (await renewal.attempt(signOn)) || client.dispatchEvent(new Event('login_wanted'));
  return [h('span', null, `${t.sso.expired} ${age} `), button(t.login.enter, logIn, 'link', { name: 'log-in' })];
}

/** The login form's way to end the pushes that outlast a session. @returns {HTMLElement | undefined} */
export function pushesAfterExpiry() {
  const user = rememberedUser();
  if (!user || !hasSessionExpired() || !subscribedSession()) return undefined;
  const stop = async () => {
    if (!(await later.logOutWithoutChat(user))) return;
    part.remove();
    showNotice(t.sso.pushes.stopped);
  };
  const part = h('div', { class: 'others' }, h('p', null, t.sso.pushes.goOn, ' ', button(t.sso.pushes.stop, stop, 'link', { name: 'stop-pushes' })));
  return part;
}
