/**
 * The page of Papo. There is no build step: browsers run these files as they are.
 *
 * `logic/` has the page's state and behaviour. It needs no browser, and is tested in Node (`testing/web`). `elements/` displays it with
 * custom elements. `texts/` has all texts that users read, in each language.
 */
import { ChatPage } from './elements/chat-page.js';
import { LoginForm } from './elements/login-form.js';
import { h } from './dom.js';
import { Client } from './logic/client.js';
import { registerWorker } from './notifications.js';
import { invitationOfAddress } from './route.js';
import { session } from './session.js';
import { apply, t } from './settings.js';
import { followUpdates } from './updates.js';

/** How often the session cookie is renewed. */
const RENEWAL = 24 * 3600_000;
const PAUSE = 2000;
/** The session is checked after every so many failed connections. */
const CHECKED = 4;

/** Asks the gateway who is logged in, and shows the chat or the login form. */
async function start() {
  try {
    const who = await session('GET');
    // A person who opens an invitation on a computer where someone else is logged in wants a new account.
    if (invitationOfAddress()) showLogin(who.registration);
    else showChat(who);
  } catch (/** @type {any} */ error) {
    if (error.status === 401) return showLogin(error.registration);
    document.body.replaceChildren(
      h('main', { class: 'unreachable' }, h('div', { class: 'welcome' }, h('img', { src: '/icon.svg', alt: '' }),
        h('h1', null, t.login.unreachable), h('p', { role: 'status' }, t.login.unreachableHint))),
    );
    setTimeout(start, PAUSE);
  }
}

/** @param {string} registration @param {string} [user] whose session has ended @param {string} [reason] */
function showLogin(registration, user, reason) {
  document.title = 'Papo';
  document.body.replaceChildren(Object.assign(new LoginForm(), { registration, user, reason, done: showChat }));
}

/** @param {import('./session.js').Session} who */
function showChat({ user, admin, registration }) {
  const address = `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/chat`;
  let failures = 0;
  const connect = () => {
    const socket = new WebSocket(address);
    // Browsers do not say why a connection failed. So check from time to time whether the session has ended.
    socket.onerror = () => ++failures % CHECKED === 0 && endIfOver();
    return socket;
  };
  const client = new Client({ user, admin, connect, shelf: localStorage });
  const page = Object.assign(new ChatPage(), { client });

  /** Shows the login form if the session is over. After a change of the password there is a new session. */
  const endIfOver = async () => {
    const isOver = await session('GET').then((now) => now.user !== user, ({ status }) => status === 401);
    if (isOver && page.isConnected) {
      client.end();
      showLogin(registration, user, 'invalid_session');
    }
    return isOver;
  };
  client.addEventListener('session_rejected', async () => {
    if (!(await endIfOver())) client.connection.restart();
  });

  document.body.replaceChildren(page);
  followUpdates(client);
  client.connection.start();
}

apply();
registerWorker();
setInterval(() => session('GET').catch(() => {}), RENEWAL);
start();
