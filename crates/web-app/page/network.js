/** Connects the search for dead connections to the browser. */
import { attendance, watchAttendance } from './attendance.js';
import { dropLoadingPictures } from './elements/picture.js';
import { throttle } from './logic/throttle.js';
import { knock } from './session.js';
import { scope } from './storage.js';

/** What somebody does who expects the page to be connected. Coming back to the tab or the network starts the connection anyway. */
const ACTIONS = ['keydown', 'input', 'pointerdown', 'wheel', 'hashchange', 'focus'];
/** The most connections that a browser keeps to one server. */
const KEPT_CONNECTIONS = 6;
/** How long each of them may take to prove that it works, in milliseconds. */
const PATIENCE = 1000;
/** The least time between two tests of whether the gateway can be reached, and how long each may take. */
const TEST_PAUSE = 1000;
const TEST_PATIENCE = 3000;

/**
 * The connections that the browser keeps for later requests have probably died with the WebSocket, and each would hold up a picture or an
 * upload. A browser closes a connection whose request is aborted.
 */
function dropKeptConnections() {
  dropLoadingPictures();
  for (let n = 0; n < KEPT_CONNECTIONS; n++) knock(AbortSignal.timeout(PATIENCE));
}

/** Has the connection checked after each action, until `signal` aborts. @param {import('./logic/client.js').Client} client @param {AbortSignal} signal @returns {void} */
export function watchNetwork(client, signal) {
  // A browser opens one WebSocket at a time, so another tab's attempt that hangs would hold up this one's.
  const tabs = new BroadcastChannel(`papo-network${scope}`);
  tabs.onmessage = ({ data: roundTrip }) => (roundTrip === null ? client.connection.check() : client.connection.reached(roundTrip));
  signal.addEventListener('abort', () => tabs.close());
  // Only another request can tell a socket that hangs from one that opens slowly.
  const test = async () => {
    const start = performance.now();
    if (!(await knock(AbortSignal.timeout(TEST_PATIENCE))) || signal.aborted) return;
    const roundTrip = performance.now() - start;
    client.connection.reached(roundTrip);
    tabs.postMessage(roundTrip);
  };
  const testSoon = throttle(async () => void test(), TEST_PAUSE);
  const check = () => {
    client.connection.check();
    if (!['connecting', 'offline'].includes(client.connection.state)) return;
    tabs.postMessage(null);
    testSoon();
  };
  // The page moves the focus among its elements by itself, so only the window's own `focus` counts.
  for (const name of ACTIONS) addEventListener(name, check, { signal, capture: name !== 'focus', passive: true });
  watchAttendance(() => attendance.isPresent && check(), signal);
  client.addEventListener('heard', (event) => /** @type {CustomEvent} */ (event).detail.wasSilent && dropKeptConnections(), { signal });
}
