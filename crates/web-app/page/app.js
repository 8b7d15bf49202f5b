/**
 * The page of Papo. This crate's build joins these modules, and `build/bundle.rs` says which imports and exports they may use.
 *
 * `logic/` has the page's state and behaviour. It needs no browser, and is tested in Node (`testing/web`). `elements/` displays it with
 * custom elements. The texts that users read are in `crates/texts/languages`.
 */
import { ChatPage } from './elements/chat-page.js';
import { LoginForm } from './elements/login-form.js';
import { offerShare, reportShareProblem } from './elements/incoming-share.js';
import { mailLinkScreen, opensMailLink } from './elements/mail/links.js';
import { fetchParts, later } from './later.js';
import { raiseNotice, showNotice, showSlowWrites } from './parts/notice.js';
import { ignoreRepeatedPresses } from './parts/repeats.js';
import { reloadFailedMedia } from './elements/picture.js';
import { opensSetupLink, SetupLink } from './elements/setup-link.js';
import { isAtSetup, SetupSteps } from './elements/setup-steps.js';
import { sharing } from './elements/sharing.js';
import { announceOutcome } from './elements/sso.js';
import { watchUncalled } from './elements/uncalled.js';
import { UnsentBar } from './elements/unsent.js';
import { senderOf, watchOutbox } from './background.js';
import { deviceOf, eraseCopy, eraseSidebar, isSameAccount, loadCopy } from './device-copy.js';
import { h } from './dom.js';
import { acceptFiles, acceptText, ignoreComposingKeys } from './input.js';
import { afterFrame } from './frame.js';
import { fileToolsOf, sweepKeptFiles } from './kept-files.js';
import { meetingService } from './logic/call-room.js';
import { callService } from './logic/calls/service.js';
import { Client } from './logic/client.js';
import { Diagnosis } from './logic/diagnosis.js';
import { watchNetwork } from './network.js';
import { registerWorker } from './notifications.js';
import { invitationOfAddress } from './route.js';
import { askSession, finishLogout, probe, rememberedUser, session } from './session.js';
import { renewal, watchExpiry } from './session-renewal.js';
import { apply, t } from './settings.js';
import { closeEarlySocket, openSocket } from './sockets.js';
import { hasOutcome, takeOutcome } from './sso.js';
import { browserShelf, tabShelf } from './storage.js';
import { followUpdates } from './updates.js';

/** @typedef {import('./session.js').Session} Session */

/** How often the session cookie is renewed. */
const RENEWAL = 24 * 3600_000;
const PAUSE = 2000;

/** Replaces everything on the page, also open dialogs. @param {HTMLElement} element */
function show(element) {
  document.body.replaceChildren(element);
  raiseNotice();
}

/** What early.js has asked the gateway. It is used once. @type {Promise<Session | undefined> | undefined} */
let earlySession = /** @type {any} */ (window).earlySession;

/** Asks the gateway who is logged in. @returns {Promise<Session>} */
async function askWho() {
  const early = earlySession;
  earlySession = undefined;
  await finishLogout();
  return (await early) ?? session('GET');
}

/** Whether the address asks for something else than the chat. @returns {boolean} */
const hasOtherPurpose = () => opensSetupLink() || opensMailLink() || !!invitationOfAddress() || hasOutcome();

/** Shows the chat from the device's copy, if there is one and the address asks for nothing else. @param {Promise<Session>} asking @returns {Promise<boolean>} */
async function openFromDevice(asking) {
  if (hasOtherPurpose() || isAtSetup()) return false;
  const rows = await loadCopy(asking);
  if (!rows) return false;
  try {
    showChat(rows.chat.session, false, { rows, asking });
    return true;
  } catch (error) {
    console.error('the copy on this device is damaged', error);
    eraseCopy();
    return false;
  }
}

/** Shows the chat or the login form. @param {boolean} [mayUseCopy] */
async function start(mayUseCopy = true) {
  const slow = setTimeout(() => document.querySelector('.splash') && showWaiting(t.login.unreachableHint), PAUSE);
  const before = rememberedUser();
  const asking = askWho();
  let who;
  try {
    if (mayUseCopy && await openFromDevice(asking)) return;
    who = await asking;
  } catch (/** @type {any} */ error) {
    clearTimeout(slow);
    const mayRenew = renewal.isPending(error.sign_on);
    if (mayRenew && !hasOtherPurpose() && await renewal.attempt(error.sign_on)) return;
    if (error.reason === 'invalid_session' && before && !mayRenew) eraseSidebar(before);
    if (error.reason === 'invalid_session' && opensSetupLink()) return showSetupLink(error.registration);
    if (error.reason === 'invalid_session' && opensMailLink()) return showMailLink(error.registration);
    if (error.reason === 'invalid_session') return showLogin({ registration: error.registration, isEmpty: !!error.empty }, mayRenew);
    showWaiting(['offline', 'unavailable'].includes(error.reason) ? t.login.unreachableHint : t.errorText(error));
    return void setTimeout(() => start(mayUseCopy), PAUSE);
  } finally {
    clearTimeout(slow);
  }
  if (opensSetupLink()) return showSetupLink(who.registration, who);
  if (opensMailLink()) return showMailLink(who.registration, who);
  // An invitation may be opened by a member, or by a newcomer on a member's computer.
  if (invitationOfAddress()) return showLogin({ registration: who.registration, current: who });
  const outcome = takeOutcome();
  showChat(who, outcome === 'registered');
  announceOutcome(outcome);
}

/** @param {string} why */
function showWaiting(why) {
  if (document.querySelector('.unreachable p')?.textContent === why) return;
  show(h('main', { class: 'unreachable' }, h('div', { class: 'welcome' }, h('img', { src: 'icon.svg', alt: '' }),
    h('h1', null, t.login.unreachable), h('p', { role: 'status' }, why))));
}

/** @param {Partial<LoginForm>} options @param {boolean} [keepsCopy] whether the session may yet be renewed */
function showLogin(options, keepsCopy = false) {
  closeEarlySocket();
  if (!options.current && !keepsCopy) eraseCopy();
  document.title = 'Papo';
  show(Object.assign(new LoginForm(), { done: showChat, ...options }));
  afterFrame().then(fetchParts);
}

/** @param {string} registration @param {Session} [current] */
function showSetupLink(registration, current) {
  closeEarlySocket();
  if (!current) eraseCopy();
  const done = (/** @type {Session | undefined} */ who) => (who ? showChat(who) : showLogin({ registration }));
  show(Object.assign(new SetupLink(), { registration, current, done }));
}

/** @param {string} registration @param {Session} [current] */
function showMailLink(registration, current) {
  closeEarlySocket();
  if (!current) eraseCopy();
  const logIn = () => showLogin({ registration, done: (who) => showMailLink(registration, who) });
  show(mailLinkScreen({ user: current?.user, logIn, leave: () => (current ? showChat(current) : showLogin({ registration })) }));
}

/** Shows the chat once the user has turned on the second factor that it requires. @param {Session} who @param {boolean} [isNewcomer] */
async function showFactorSetup(who, isNewcomer) {
  const done = () => showChat({ ...who, second_factor_required: false }, isNewcomer);
  const logOut = async () => {
    if (await later.logOutWithoutChat(who.user)) showLogin({ registration: who.registration });
  };
  eraseCopy();
  document.title = 'Papo';
  try {
    const state = await askSession('second_factor');
    if (state.secret) show((await fetchParts()).requiredSetup(who.user, state, { done, logOut }));
    else done();
  } catch (/** @type {any} */ error) {
    showWaiting(t.errorText(error));
    setTimeout(() => start(false), PAUSE);
  }
}

/** @param {Session} who */
function adoptSettings(who) {
  meetingService.template = who.call_url ?? '';
  callService.settings = who.calls;
  sharing.command = who.share_command ?? '';
  sharing.allowedNames = who.allowed_names;
}

/**
 * @param {Session} who @param {boolean} [isNewcomer] whether the account is new
 * @param {{rows: import('./device-copy.js').Rows, asking: Promise<Session>}} [copy] if `who` is from the device, and is yet to be confirmed
 */
function showChat(who, isNewcomer = false, copy = undefined) {
  if (who.second_factor_required) return void showFactorSetup(who, isNewcomer);
  const { user, admin, guest, registration } = who;
  adoptSettings(who);
  const diagnosis = new Diagnosis(async () => ((await endIfOver()) ? 'invalid_session' : probe()), (cause) => {
    client.connection.explain(cause);
    client.changed();
  });
  const connect = () => openSocket(diagnosis);
  const device = deviceOf(() => who, copy?.rows);
  const fileTools = fileToolsOf(user, async (file) => (await fetchParts()).prepare(file));
  const client = new Client({ user, admin, guest, connect, shelf: browserShelf, tabShelf, fileTools, device, sender: senderOf(user) });
  const isSettingUp = admin && isAtSetup();
  const page = isSettingUp ? Object.assign(new SetupSteps(), { client }) : Object.assign(new ChatPage(), { client, registration, isNewcomer });
  const listening = new AbortController();
  const { signal } = listening;

  const dialogs = new MutationObserver(() => client.expectations.hold(!!document.querySelector('body > dialog')));
  dialogs.observe(document.body, { childList: true });

  const stop = () => {
    listening.abort();
    dialogs.disconnect();
    client.end();
  };
  /** @param {Partial<LoginForm>} options @param {boolean} [keepsCopy] */
  const end = (options, keepsCopy) => {
    stop();
    showLogin({ registration, ...options }, keepsCopy);
  };
  /** Whether the user's session has only expired. The chat then stays on the screen, as without a network. @param {Session['sign_on']} signOn */
  const awaitsRenewal = (signOn) => renewal.isPending(signOn) && rememberedUser() === user;
  /** @param {Session['sign_on']} signOn */
  const followSignOn = (signOn) => {
    const before = renewal.signOn;
    renewal.follow(signOn, endIfOver);
    if (signOn?.expired) client.connection.suspend();
    // Another tab has got a new session.
    else if (before && (before.expired || before.id !== signOn?.id)) client.connection.restart();
    client.changed();
  };
  /** Leaves the chat if the session is over, or lacks a second factor. After a change of the password there is a new session. @returns {Promise<boolean>} */
  const endIfOver = async () => {
    const { now, reason, sign_on } = await session('GET').then((session) => ({ now: session }), (error) => error);
    if (signal.aborted) return true;
    if (!now && reason !== 'invalid_session') renewal.retry();
    else if (awaitsRenewal(sign_on)) followSignOn(sign_on);
    else if (now?.user !== user) {
      end({ user, reason: sign_on ? undefined : 'invalid_session' });
      eraseSidebar(user);
    } else if (now.second_factor_required) {
      stop();
      showFactorSetup(now);
    } else followSignOn(now.sign_on);
    return signal.aborted;
  };
  /** Starts over unless the gateway agrees with the device's copy. @param {Promise<Session>} asking @returns {Promise<void>} */
  const confirm = async (asking) => {
    const { now, reason, sign_on } = await asking.then((session) => ({ now: session }), (error) => error);
    if (signal.aborted) return;
    if (awaitsRenewal(sign_on)) followSignOn(sign_on);
    if (!now && (reason !== 'invalid_session' || awaitsRenewal(sign_on))) {
      return client.addEventListener('login', () => confirm(session('GET')), { signal, once: true });
    }
    if (now && isSameAccount(now, who) && !now.second_factor_required) {
      who = now;
      adoptSettings(now);
      followSignOn(now.sign_on);
      client.calls.refresh();
      return void Object.assign(page, { registration: now.registration });
    }
    stop();
    show(h('main'));
    if (!now) eraseSidebar(user);
    eraseCopy();
    start(false);
  };
  if (copy) confirm(copy.asking);
  // A gateway may have other flags after a restart.
  let wasOffline = false;
  const renewSettings = async () => {
    if (!wasOffline) return;
    wasOffline = false;
    adoptSettings(await session('GET').then((now) => (now.user === user ? (who = now) : who), () => who));
    client.calls.refresh();
    client.changed();
  };
  client.addEventListener('heard', (event) => (wasOffline ||= /** @type {CustomEvent} */ (event).detail.event === 'offline'), { signal });
  client.renewals.add({ renew: renewSettings, spreadOn: ['gap'] });
  client.addEventListener('session_rejected', async () => {
    if (!(await endIfOver()) && !signal.aborted && !renewal.signOn?.expired) client.connection.restart();
  });
  client.addEventListener('login_wanted', () => end({ user }, true), { signal });
  client.addEventListener('heard', (event) => /** @type {CustomEvent} */ (event).detail.reason === 'second_factor_required' && endIfOver(), { signal });
  client.addEventListener('logged_out', () => {
    history.replaceState(null, '', location.pathname + location.search);
    end({ note: t.login.loggedOutOffline });
  });
  // The steps of the setup take the place of the whole chat.
  addEventListener('hashchange', () => {
    if (isSettingUp === (client.admin && isAtSetup())) return void client.changed();
    stop();
    showChat({ ...who, admin: client.admin });
  }, { signal });
  client.addEventListener('notice', (event) => showNotice(/** @type {CustomEvent} */ (event).detail(t)), { signal });
  addEventListener('storage', ({ key }) => {
    if (!/^(outbox|upload):/.test(client.drawer.keyOf(key) ?? '')) return;
    client.connection.sendNext();
    client.uploads.sync();
    client.changed();
  }, { signal });
  addEventListener('beforeunload', (event) => (client.drawer.hasUnsavedText || client.uploads.isBusy) && event.preventDefault(), { signal });
  addEventListener('pagehide', () => client.uploads.abandon(), { signal });
  document.addEventListener('visibilitychange', () => client.copy.save(), { signal });
  client.addEventListener('login', reloadFailedMedia, { signal });

  // The elements draw the copy as they appear. Updating them at once would only delay the first frame.
  if (copy) client.holdUpdates(afterFrame());
  show(page);
  if (!isSettingUp) page.prepend(Object.assign(new UnsentBar(), { client }));
  if (!isSettingUp) offerShare(client);
  watchUncalled(client);
  watchNetwork(client, signal);
  watchOutbox(client, signal);
  followUpdates(client);
  watchExpiry(endIfOver, signal);
  if (!copy) followSignOn(who.sign_on);
  client.connection.start();
}

apply();
ignoreComposingKeys();
ignoreRepeatedPresses();
showSlowWrites();
acceptFiles();
acceptText();
registerWorker();
reportShareProblem();
sweepKeptFiles();
// An invitation or a mail's link that is opened in this tab changes only the end of the address.
addEventListener('hashchange', () => (invitationOfAddress() || opensMailLink()) && location.reload());
setTimeout(fetchParts, PAUSE);
setInterval(() => session('GET').catch(() => {}), RENEWAL);
start().catch((error) => {
  console.error(error);
  showWaiting(t.login.broken(String(error)));
});
