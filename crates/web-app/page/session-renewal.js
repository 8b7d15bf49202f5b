/** Connects `SessionRenewal` to the browser and the gateway. */
import { Drawer } from './logic/drawer.js';
import { SessionRenewal } from './logic/session-renewal.js';
import { within } from './logic/waits.js';
import { call, rememberedUser } from './session.js';
import { addressToReturnTo, isLoginRequired } from './sso.js';
import { browserShelf } from './storage.js';
import { isBusy } from './updates.js';

/** How long the provider may take to answer the browser, in milliseconds. */
const PATIENCE = 8000;
/** The content security policy requires a trusted type for the script's address. @type {string} */
const PROBE = /** @type {any} */ (window).trustedTypes?.createPolicy('probe', { createScriptURL: () => 'oidc/probe.js' }).createScriptURL('') ?? 'oidc/probe.js';

/** The page may connect to no other site, so a worker asks. @returns {Promise<boolean>} */
async function reachesProvider() {
  const worker = new Worker(PROBE);
  const answer = new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = () => resolve(false);
  });
  return !!(await within(answer, PATIENCE).finally(() => worker.terminate()));
}

/** Both the browser and the gateway must reach the provider, or the user would end on an error page. @type {import('./logic/session-renewal.js').Tab['prepare']} */
async function prepare() {
  try {
    if (!(await reachesProvider())) return undefined;
    const { address } = await call('oidc/renew', 'POST', { page: addressToReturnTo() });
    // The user may have logged out meanwhile.
    return rememberedUser() && address;
  } catch (error) {
    console.warn('the session was not renewed', error);
    return undefined;
  }
}

/** Replacing the page keeps the provider out of the history. */
export const renewal = new SessionRenewal({ prepare, leave: (address) => location.replace(address), isBusy, memory: new Drawer('', browserShelf) });
if (isLoginRequired()) renewal.noteRefusal();

/**
 * While the session has expired, asks the gateway whenever that may have changed, until `signal` aborts.
 * @param {() => unknown} ask @param {AbortSignal} signal
 */
export function watchExpiry(ask, signal) {
  const check = () => renewal.signOn?.expired && ask();
  addEventListener('online', check, { signal });
  document.addEventListener('visibilitychange', () => document.hidden || check(), { signal });
  addEventListener('storage', ({ key }) => renewal.concerns(key) && check(), { signal });
  signal.addEventListener('abort', () => renewal.stop());
}
