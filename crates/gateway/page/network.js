/** Connects the search for dead connections to the browser. */
import { attendance, watchAttendance } from './attendance.js';
import { dropLoadingPictures } from './elements/picture.js';
import { scope } from './storage.js';

/** What somebody does who expects the page to be connected. Coming back to the tab or the network starts the connection anyway. */
const ACTIONS = ['keydown', 'input', 'pointerdown', 'wheel', 'hashchange', 'focus'];
/** The most connections that a browser keeps to one server. */
const KEPT_CONNECTIONS = 6;
/** How long each of them may take to prove that it works, in milliseconds. */
const PATIENCE = 1000;

/**
 * The connections that the browser keeps for later requests have probably died with the WebSocket, and each would hold up a picture or an
 * upload. A browser closes a connection whose request is aborted.
 */
function dropKeptConnections() {
  dropLoadingPictures();
  for (let n = 0; n < KEPT_CONNECTIONS; n++) {
    fetch('version', { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(PATIENCE) }).catch(() => {});
  }
}

/** Has the connection checked after each action, until `signal` aborts. @param {import('./logic/client.js').Client} client @param {AbortSignal} signal @returns {void} */
export function watchNetwork(client, signal) {
  // A browser opens one WebSocket at a time, so another tab's attempt that hangs would hold up this one's.
  const tabs = new BroadcastChannel(`papo-network${scope}`);
  tabs.onmessage = () => client.connection.check();
  signal.addEventListener('abort', () => tabs.close());
  const check = () => {
    client.connection.check();
    if (client.connection.state !== 'online') tabs.postMessage(null);
  };
  // The page moves the focus among its elements by itself, so only the window's own `focus` counts.
  for (const name of ACTIONS) addEventListener(name, check, { signal, capture: name !== 'focus', passive: true });
  watchAttendance(() => attendance.isPresent && check(), signal);
  client.addEventListener('heard', (event) => /** @type {CustomEvent} */ (event).detail.wasSilent && dropKeptConnections(), { signal });
}
