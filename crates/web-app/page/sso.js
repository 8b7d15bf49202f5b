/** Single sign-on. The gateway talks to the provider: the page only leaves for it, and reads the outcome when it is back. */
import { fetchFile } from './fetch-file.js';
import { invitationOfAddress } from './route.js';
import { wasLoggedIn } from './session.js';

/** @typedef {{label: string}} Provider */

/** What the gateway has added to the address: `registered`, `confirm`, `connected`, `login_required`, or why the login has failed. */
let outcome = new URLSearchParams(location.search).get('sso');
if (outcome !== null) {
  const address = new URL(location.href);
  address.searchParams.delete('sso');
  history.replaceState(history.state, '', address);
}

/** Returns the outcome of the login that has led here, only once. @returns {string} */
export function takeOutcome() {
  const taken = outcome ?? '';
  outcome = null;
  return taken;
}

/** Whether a login has led here, and has something to tell. @returns {boolean} */
export const hasOutcome = () => outcome !== null;

/** Whether a renewal has led here without a session. That is no failure to tell of. @returns {boolean} */
export const isLoginRequired = () => outcome === 'login_required';

/** @type {Provider | null} */
let known = null;

/** Asks the gateway. If it does not answer, its last answer stands. @returns {Promise<Provider | null>} */
const ask = () => fetchFile('oidc/provider').then((response) => response.json()).then((provider) => (known = provider), () => known);

/** Shows the provider at once if it is known, and again if that has changed. @param {(provider: Provider | null) => void} show */
export function withProvider(show) {
  const shown = known;
  show(shown);
  ask().then((provider) => provider?.label === shown?.label || show(provider));
}

// Asked early, so that the login form has its button from the start.
if (!wasLoggedIn()) ask();

/** The address to come back to. An invitation is a secret, and stays out of the logs of proxies. */
export const addressToReturnTo = () => (invitationOfAddress() ? location.href.split('#')[0] : location.href);

/** The address that begins a login. */
export const addressOfLogin = () => `oidc/login?page=${encodeURIComponent(addressToReturnTo())}`;
