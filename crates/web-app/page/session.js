import { writeDirectly } from './logic/direct-writes.js';
import { Drawer } from './logic/drawer.js';
import { newId } from './logic/outbox.js';
import { RequestError } from './logic/request-error.js';
import { isDirectCall } from './logic/services.js';
import { browserShelf } from './storage.js';

/**
 * The user whom the cookie identifies.
 * @typedef {{user: string, admin: boolean, registration: string, guest?: boolean, call_url?: string, second_factor_required?: boolean,
 *   share_command?: string, allowed_names?: string[], chat?: string, account?: number, ended_tokens?: string[],
 *   calls?: import('./logic/calls/service.js').CallSettings, sign_on?: import('./logic/session-renewal.js').SignOn}} Session
 */

/** The gateway answers within 20 s. In milliseconds. */
const PATIENCE = 25_000;
/** The time between two attempts to end a session, in milliseconds. */
const PAUSE = 5000;
/** Remembers who is logged in, and a logout that has not reached the gateway. */
const memory = new Drawer('', browserShelf);

/** The cheapest request that a gateway answers. @param {AbortSignal} signal @returns {Promise<boolean>} whether it has, before the signal */
export const knock = (signal) => fetch('version', { method: 'HEAD', cache: 'no-store', signal }).then(() => true, () => false);

/** @param {string} address @param {string} method @param {object} [body] @returns {Promise<any>} */
export function call(address, method, body) {
  const send = () => exchange(address, method, body);
  const prepare = async (/** @type {AbortSignal} */ signal) => {
    if (!(await knock(signal))) throw new RequestError({ reason: 'offline' });
  };
  return isDirectCall(method, address) ? writeDirectly({ prepare, send }) : send();
}

/** @param {string} address @param {string} method @param {object} [body] @returns {Promise<any>} */
async function exchange(address, method, body) {
  const response = await fetch(address, {
    method,
    headers: body && { 'content-type': 'application/json' },
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(PATIENCE),
  }).catch(() => {
    throw new RequestError({ reason: 'offline' });
  });
  const answer = await response.json().catch(() => null);
  const { ok, status } = response;
  if (ok && (answer || status === 204)) return answer;
  // Responses of the gateway's rate limits and of reverse proxies have no JSON body.
  const reason = answer?.reason ?? (status === 429 ? 'rate_limited' : status >= 500 || status === 408 ? 'unavailable' : 'intercepted');
  throw Object.assign(new RequestError({ ...answer, reason }), { ...answer, reason, status });
}

/** What the gateway said when it last found no session. */
let passwordsOff = false;
let hasExpired = false;

/** Whether the login form should put single sign-on first. @returns {boolean} */
export const arePasswordsOff = () => passwordsOff;

/** Whether the browser's session is one of single sign-on that has run out. @returns {boolean} */
export const hasSessionExpired = () => hasExpired;

/** The latest change of the password. @type {Promise<unknown>} */
let changing = Promise.resolve();

/**
 * Calls the gateway's session API. The session itself is in a cookie that no script can read.
 * @param {'GET'|'POST'|'PUT'|'DELETE'} method @param {object} [body] @param {string} [query] @returns {Promise<Session>}
 */
export async function session(method, body, query = '') {
  // A new password ends the session before its answer brings the next one. Asking in between would log the user out.
  if (method === 'GET') await changing;
  const answer = call(`session${query}`, method, body);
  if (method === 'PUT') changing = answer.catch(() => {});
  answer.then(
    (who) => memory.set('logged_in', method === 'DELETE' ? undefined : who?.user ?? true),
    ({ reason, passwords_off, sign_on }) => {
      if (reason !== 'invalid_session') return;
      // The device stays its user's while a renewal may follow.
      hasExpired = !!sign_on;
      if (!hasExpired) memory.set('logged_in', undefined);
      passwordsOff = !!passwords_off;
    },
  );
  return answer;
}

/** Whether this browser had a session when it last asked. It only decides what to request early. @returns {boolean} */
export const wasLoggedIn = () => !!memory.get('logged_in');

/** Who had that session, unless they have logged out. Pages of release 2a59ace store no name. @returns {string | undefined} */
export function rememberedUser() {
  const user = memory.get('logged_in');
  return typeof user === 'string' && !memory.get('logout') ? user : undefined;
}

/** @param {string} user */
export const rememberUser = (user) => memory.set('logged_in', user);

/** The request whose outcome is not known. It keeps its id when it is repeated, since its code works only once. */
let unsettled = { text: '', id: '' };
/** The index of the latest answer. The next one reflects it, at any gateway. */
let seen = 0;

/**
 * Requests a service of the second factor, or one that needs a code. The WebSocket carries no codes, and stays closed to
 * people who must turn the factor on.
 * @param {string} service @param {object} [keys] @returns {Promise<any>}
 */
export async function askSession(service, keys) {
  const text = JSON.stringify([service, keys]);
  const id = unsettled.text === text ? unsettled.id : newId();
  unsettled = { text: '', id };
  try {
    const answer = await call(`session/${service}`, 'POST', { ...keys, request_id: id, seen });
    seen = answer.index;
    return answer;
  } catch (/** @type {any} */ error) {
    if (['offline', 'cancelled', 'unavailable', 'unknown'].includes(error.reason)) unsettled = { text, id };
    // The chat was restored from a backup.
    if (error.reason === 'ahead') seen = 0;
    throw error;
  }
}

/**
 * Asks what the login form may tell the holder of a link. The form works without the answer.
 * @param {string} invitation @returns {Promise<{empty?: boolean, team?: string, ended?: string, resets?: boolean, user?: string}>}
 */
export const askGreeting = (invitation) => call('session/greeting', 'POST', { invitation }).catch(() => ({}));

/** Logs in or registers, and checks that the browser has kept the cookie. @param {object} attempt @returns {Promise<Session>} */
export async function logIn(attempt) {
  const noCookies = new RequestError({ reason: 'cookies_blocked' });
  if (!navigator.cookieEnabled) throw noCookies;
  await finishLogout();
  const who = await session('POST', attempt);
  if (await session('GET').then(() => false, ({ status }) => status === 401)) throw noCookies;
  return who;
}

/**
 * Asks why WebSockets may fail. It is a POST because browsers send their origin with it, as they do with a WebSocket.
 * @returns {Promise<string>} the reason of the refusal
 */
export const probe = () => call('chat', 'POST').then(() => 'intercepted', ({ reason }) => reason);

/** Ends the session as soon as the gateway can be reached, even if that is at a later visit. Only the gateway can remove the cookie. */
export function logOutLater() {
  memory.set('logout', true);
  const attempt = () => void setTimeout(() => finishLogout().catch(attempt), PAUSE);
  attempt();
}

/** @type {Promise<void> | undefined} */
let finishing;

/** Carries out a logout that was put off, if there is one. @returns {Promise<void>} */
export async function finishLogout() {
  if (!memory.get('logout')) return;
  // A second request could arrive after the next login, and end that.
  finishing ??= session('DELETE').then(() => memory.set('logout', undefined)).finally(() => (finishing = undefined));
  await finishing;
}
