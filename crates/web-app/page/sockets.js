/** Opens the page's WebSockets. */
import { wasWithdrawn } from './logic/link.js';

/** The socket that early.js has requested. It is used once. @type {WebSocket | undefined} */
let earlySocket = /** @type {any} */ (window).earlySocket;

/** The early socket carries the cookie that the browser had when the page was loaded, which a login replaces. */
export function closeEarlySocket() {
  earlySocket?.close();
}

/** Returns the early socket if it is still usable, or else a new one. @returns {WebSocket} */
function takeSocket() {
  const socket = earlySocket;
  earlySocket = undefined;
  return socket && socket.readyState <= WebSocket.OPEN ? socket : new WebSocket(new URL('chat', location.href).href.replace(/^http/, 'ws'));
}

/** @param {import('./logic/diagnosis.js').Diagnosis} diagnosis learns whether the socket opens @returns {WebSocket} */
export function openSocket(diagnosis) {
  const socket = takeSocket();
  let hasOpened = socket.readyState === WebSocket.OPEN;
  socket.addEventListener('open', () => {
    hasOpened = true;
    diagnosis.opened();
  });
  socket.addEventListener('close', () => hasOpened || wasWithdrawn(socket) || diagnosis.failed());
  return socket;
}
