/** Single sign-on with a real provider. Every login begins at one gateway, and returns at another. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, request as forward } from 'node:http';
import { connect } from 'node:net';
import { after, before, describe, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { enter, join, LANGUAGES, logIn, open, PHONE, request, settled } from '../people.mjs';
import { CLIENT, startProvider } from '../provider.mjs';
import { browser, informed, LONG, openSettings } from '../stage.mjs';

const HOST = '127.0.0.1';
const OPTIONS = { locale: 'en', ignoreHTTPSErrors: true };
const t = LANGUAGES.en;
const LINK = 'a:text-is("Log in with Acme")';

const member = (preferred_username, groups = ['chat']) => ({ token: { preferred_username, groups } });
const mailed = (email, email_verified) => ({ token: { groups: ['chat'] }, userinfo: { email, email_verified } });
/** What Entra sends instead of more than 200 groups. */
const OVERAGE = { token: { _claim_names: { groups: 'src1' }, _claim_sources: { src1: { endpoint: 'https://localhost/groups' } } } };
const accounts = {
  iara: { token: { groups: 'chat' }, userinfo: { preferred_username: 'iara.sso', name: 'Iara Campos' } },
  twin: { token: { email: 'jonas.sso@example.org' }, userinfo: { groups: ['chat'] } },
  chief: member('chief.sso', ['chat-admins']),
  vera: mailed('Vera.sso@example.org', true),
  silent: mailed('vera.sso@example.org'),
  denied: mailed('tito.sso@example.org', false),
  tito: mailed('tito.sso@example.org'),
  early: mailed('early.sso@example.org', true),
  busy: member('busy.sso', ['chat-admins']),
  colleague: { token: { preferred_username: 'colleague.sso', hd: 'example.org' } },
  outsider: member('outsider.sso', ['sales']),
  ...Object.fromEntries(['tabs', 'leaver', 'linked', 'brief', 'patient', 'remembered', 'careful'].map((name) => [name, member(`${name}.sso`)])),
};

let provider, address, front;
const gateways = [];
/** The ports of the gateways at which logins begin and return. */
const ports = { begin: 0, end: 0, usual: 0 };

async function until(what, condition) {
  for (const deadline = Date.now() + 60_000; !(await condition()); await pause(50)) assert.ok(Date.now() < deadline, what);
}

const logOf = (name) => readFileSync(chat.logOf(`sso-${name}`), 'utf8');

/** @param {string} name @param {Record<string, string>} settings without their `PAPO_OIDC_` @returns {Promise<number>} its port */
async function startGateway(name, settings) {
  const all = { ISSUER: provider.issuer, CA: provider.ca, CLIENT_ID: CLIENT.client_id, GROUP: 'chat', ADMIN_GROUP: 'chat-admins', LABEL: 'Acme', ...settings };
  const variables = Object.fromEntries(Object.entries(all).map(([key, value]) => [`PAPO_OIDC_${key}`, value]));
  const port = await chat.freePort();
  gateways.push(chat.startGateway(`sso-${name}`, port, { ...variables, NO_PROXY: 'localhost' }));
  await until(`${name} has tried the provider`, () => logOf(name).includes('single sign-on'));
  await until(`${name} listens`, () => fetch(`http://${HOST}:${port}/version`).then((answer) => answer.text(), () => false));
  return port;
}

/** A reverse proxy that serves the chat at the root and under /team, without telling the gateways. */
function startFront() {
  const strip = (path) => path.replace(/^\/team\//, '/');
  const server = createServer(({ url, method, headers }, response) => {
    const port = url.includes('/oidc/callback') ? ports.end : ports.begin;
    const way = forward({ host: HOST, port, path: strip(url), method, headers, agent: false });
    way.on('response', (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers))).on('error', () => response.destroy());
    response.req.pipe(way);
  });
  server.on('upgrade', ({ url, headers }, socket) => {
    const way = connect(ports.begin, HOST);
    way.write(`GET ${strip(url)} HTTP/1.1\r\n${Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`);
    socket.on('error', () => way.destroy()).pipe(way).on('error', () => socket.destroy()).pipe(socket);
  });
  return server.listen(0, HOST);
}

async function visit(context, place = '/', options = {}) {
  const page = await open(browser, `${address}${place}`, { ...OPTIONS, ...options });
  context.after(() => page.context().close());
  return page;
}

/** Fills in the provider's form. */
async function answer(page, account, action = 'enter') {
  await page.fill('[name=account]', account);
  await page.click(`[value=${action}]`);
}

async function signOn(context, account, place) {
  const page = await visit(context, place);
  await page.click(LINK);
  await answer(page, account);
  await inChat(page);
  return page;
}

const inChat = (page) => page.waitForSelector('papo-sidebar', { state: 'attached' });
const whoIs = (page) => page.evaluate(async () => (await fetch('session')).json());

/** Makes a token for the person in the page. */
const makeToken = (page) => page.evaluate(() => new Promise((done) => {
  const socket = new WebSocket(new URL('chat', location.href).href.replace(/^http/, 'ws'));
  socket.onopen = () => [{ service: 'resume', positions: null }, { service: 'token', name: 'laptop' }].forEach((it) => socket.send(JSON.stringify(it)));
  socket.onmessage = ({ data }) => JSON.parse(data).event === 'answer' && done(JSON.parse(data).token);
}));

/** Ends the session behind the page's back, and comes back with one click: the provider still knows the browser. */
async function comeBack(page) {
  await page.evaluate(() => fetch('session', { method: 'DELETE' }));
  await page.reload();
  await page.click(LINK);
}

/** Lets logins return at a further gateway, until the test ends. @param {object} context @param {string} name @param {Record<string, string>} settings */
async function returnAt(context, name, settings) {
  context.after(() => (ports.end = ports.usual));
  ports.end = await startGateway(name, { CLIENT_SECRET: CLIENT.client_secret, ...settings });
}

/** Makes a request of a program, which must succeed. @param {string} method @param {string} path @param {string} bearer @param {object} [body] */
async function send(method, path, bearer, body) {
  const response = await fetch(`${address}/${path}`, { method, headers: { authorization: `Bearer ${bearer}` }, body: JSON.stringify(body) });
  assert.ok(response.ok, await response.clone().text());
  return response.json();
}

/** Logs in without loading the page, which is quicker. @param {string} account @returns {Promise<{outcome: string | null, user?: string, admin?: boolean}>} */
async function tryLogin(account) {
  const context = await browser.newContext(OPTIONS);
  const form = await context.request.get(`${address}/oidc/login`);
  const end = await context.request.get(`${form.url()}?account=${account}&action=enter`);
  const who = await (await context.request.get(`${address}/session`)).json();
  await context.close();
  return { ...who, outcome: new URL(end.url()).searchParams.get('sso') };
}

/** Tries a login that must give no session. @param {string} account @returns {Promise<string | null>} the cause */
async function refusalOf(account) {
  const { user, outcome } = await tryLogin(account);
  assert.equal(user, undefined);
  return outcome;
}

/** @param {object} page */
async function beginConnecting(page) {
  await informed(page);
  await openSettings(page, 'security');
  await page.click('dialog :text-is("Connect to Acme")');
}

/** The login form and a gateway's log both name the cause. */
async function assertFailure(page, cause, gateway = 'end', texts = t) {
  await page.waitForSelector(`papo-login [role=alert]:has-text("${texts.sso.failures[cause]}")`);
  await until(`${cause} is logged`, () => logOf(gateway).includes(cause));
}

describe('single sign-on', () => {
  const secretFile = () => `${provider.folder}/secret`;

  before(async () => {
    front = startFront();
    await once(front, 'listening');
    address = `http://${HOST}:${front.address().port}`;
    provider = await startProvider(['', '/team'].map((path) => `${address}${path}/oidc/callback`), accounts);
    writeFileSync(secretFile(), `${CLIENT.client_secret}\n`);
    // Gateways must start without it.
    provider.isDown = true;
    ports.begin = await startGateway('begin', { CLIENT_SECRET: CLIENT.client_secret });
    ports.end = ports.usual = await startGateway('end', { CLIENT_SECRET_FILE: secretFile() });
    provider.isDown = false;
  });

  after(() => {
    for (const gateway of gateways) gateway.kill();
    front.close().closeAllConnections();
    provider.stop();
  });

  test('a newcomer reaches the place that they wanted under a path, makes a token, and writes from a terminal', async (context) => {
    const host = await enter(browser, address, 'Jonas.sso', OPTIONS);
    context.after(() => host.context().close());
    await request(host, [{ service: 'channel', channel: 'Matriz' }]);
    await join(host, 'Matriz');

    const page = await signOn(context, 'iara', '/team/#/c/Matriz');
    await page.waitForSelector('h1[title="Matriz"]');
    assert.equal(page.url(), `${address}/team/#/c/Matriz`);
    const { user, admin } = await whoIs(page);
    assert.deepEqual([user, admin], ['iara.sso', false]);
    for (const { name, path, sameSite, httpOnly } of (await page.context().cookies()).filter(({ domain }) => domain === HOST)) {
      assert.deepEqual([path, sameSite, httpOnly], ['/team', 'Strict', true], name);
    }

    await page.waitForSelector('papo-sidebar:has-text("Iara Campos")');
    await openSettings(page, 'security');
    await page.waitForSelector(`dialog :text("${t.sso.connected('Acme')}")`);
    assert.ok(!(await page.isVisible('[name=change-password]')));
    const PAPO_TOKEN = await makeToken(page);
    const options = [...chat.clientOptions, '--channel=Matriz', `--state=${provider.folder}/state`];
    execFileSync(chat.program('papo'), ['cliente', ...options], { input: 'From the terminal\n', env: { ...process.env, PAPO_TOKEN }, timeout: 60_000 });
    await settled(host, 'From the terminal');
    await host.waitForSelector('article:has-text("From the terminal"):has-text("Iara Campos")');

    assert.equal(await refusalOf('twin'), 'connect_first', 'a name or an e-mail address opens no account');
  });

  test('groups admit, appoint and dismiss, and a removed person stays out', async (context) => {
    const outsider = await visit(context, '/', { ...PHONE, locale: 'pt-BR' });
    await outsider.click('a:text-is("Entrar com Acme")');
    await answer(outsider, 'outsider');
    await assertFailure(outsider, 'not_in_group', 'end', LANGUAGES['pt-BR']);
    await inspect(outsider, 'sso-refused');

    const [chief, leaver] = [await signOn(context, 'chief'), await signOn(context, 'leaver')];
    assert.equal((await whoIs(chief)).admin, true);
    await request(chief, [{ service: 'remove', user: 'leaver.sso' }]);
    await leaver.click(LINK);
    await assertFailure(leaver, 'removed');

    accounts.chief = member('renamed.sso');
    provider.rotate();
    await comeBack(chief);
    await inChat(chief);
    const { user, admin } = await whoIs(chief);
    assert.deepEqual([user, admin], ['chief.sso', false]);

    accounts.chief = member('chief.sso', ['chat-admins']);
    assert.equal((await tryLogin('chief')).admin, true);
    accounts.chief = member('chief.sso', []);
    assert.equal((await tryLogin('chief')).outcome, 'not_in_group');
    await chief.reload();
    await inChat(chief);
    assert.equal((await whoIs(chief)).admin, false);
  });

  test('two tabs log in at once, and no other browser can finish their login', async (context) => {
    const one = await visit(context, '/#/canais');
    const two = await one.context().newPage();
    await two.goto(`${address}/#/pessoas`);
    for (const page of [one, two]) {
      await page.click(LINK);
      await page.waitForSelector('[name=account]');
    }
    const returned = one.waitForRequest('**/oidc/callback?*');
    for (const [page, place] of [[one, 'canais'], [two, 'pessoas']]) {
      await answer(page, 'tabs');
      await inChat(page);
      assert.equal(page.url(), `${address}/#/${place}`);
    }
    await assertFailure(await visit(context, (await returned).url().slice(address.length)), 'state_lost');
  });

  test('passwords work while the provider is down, and each failure names its cause', async (context) => {
    const page = await visit(context);
    provider.isDown = true;
    context.after(() => (provider.isDown = false));
    await page.click(LINK);
    await assertFailure(page, 'provider_down', 'begin');
    const other = await enter(browser, address, 'Otto.sso', OPTIONS);
    await other.context().close();
    provider.isDown = false;

    await page.click(LINK);
    await answer(page, '', 'cancel');
    await assertFailure(page, 'refused');

    writeFileSync(secretFile(), 'a wrong secret');
    await page.click(LINK);
    await answer(page, 'patient');
    await assertFailure(page, 'misconfigured').finally(() => writeFileSync(secretFile(), CLIENT.client_secret));
    assert.match(logOf('end'), /invalid_client/);
    assert.doesNotMatch(logOf('begin') + logOf('end'), /a (wrong )?secret/);
    await page.click(LINK);
    await inChat(page);

    const suspicious = await fetch(`http://${HOST}:${await startGateway('without-ca', { CA: '' })}/oidc/login`, { redirect: 'manual' });
    assert.equal(suspicious.headers.get('location'), '../?sso=provider_untrusted#');
  });

  test('somebody with a password connects their account, but not to a login that has one', async (context) => {
    await signOn(context, 'patient');
    const page = await visit(context);
    const status = () => page.evaluate(async () => {
      const body = JSON.stringify({ page: location.href });
      return (await fetch('oidc/connect', { method: 'POST', headers: { 'content-type': 'application/json' }, body })).status;
    });
    assert.equal(await status(), 401);
    await page.click(`text=${t.login.register}`);
    await logIn(page, 'Lena.sso');
    for (const [account, notice] of [['patient', t.sso.failures.already_connected], ['linked', t.sso.justConnected]]) {
      await page.context().clearCookies({ domain: 'localhost' });
      await beginConnecting(page);
      await answer(page, account);
      await page.click(`dialog:has-text("${account}.sso") .primary`);
      await page.waitForSelector(`.notice:has-text("${notice}")`);
      assert.equal((await whoIs(page)).user, 'Lena.sso');
    }
    await informed(page);
    await openSettings(page, 'security');
    await page.waitForSelector(`dialog :text("${t.sso.connected('Acme')}")`);
    assert.equal((await tryLogin('linked')).user, 'Lena.sso');
  });

  test('connecting shows whom the provider remembers, and needs the second factor', LONG, async (context) => {
    const password = 'uma senha comprida';
    const { session } = await send('POST', 'api/v1/login', 'none', { user: 'Cora.sso', password });
    const { secret } = await send('POST', 'api/v1/second_factor', session, {});
    const code = execFileSync('oathtool', ['--totp', '--base32', secret], { encoding: 'utf8' }).trim();
    const { recovery_codes: codes } = await send('POST', 'api/v1/enable_second_factor', session, { secret, password, code });

    const page = await visit(context);
    const { request: jar } = page.context();
    await jar.post(`${address}/session`, { data: { user: 'Cora.sso', password, code: codes[0], request_id: 'cora' } });
    await page.reload();
    await beginConnecting(page);
    await answer(page, 'remembered');
    await page.waitForSelector('dialog:has-text("remembered.sso")');
    const { id: earlier } = await (await jar.get(`${address}/oidc/confirm`)).json();
    await page.reload();
    provider.ignoresPrompt = true;
    context.after(() => (provider.ignoresPrompt = false));
    await beginConnecting(page);
    await page.waitForSelector('dialog:has-text("remembered.sso")');
    await inspect(page, 'sso-confirm');
    assert.equal((await jar.post(`${address}/oidc/confirm`, { data: { id: earlier, code: codes[1] } })).status(), 409);
    await page.click(`dialog :text-is("${t.cancel}")`);
    await until('the identity is forgotten', async () => !(await page.context().cookies()).some(({ name }) => name === 'papo_connecting'));
    assert.equal((await tryLogin('remembered')).user, 'remembered.sso');

    await page.context().clearCookies({ domain: 'localhost' });
    await beginConnecting(page);
    await answer(page, 'careful');
    await page.click('dialog:has-text("careful.sso") .primary');
    for (const [code, result] of [[codes[0], 'dialog .error:not(:empty)'], [codes[1], `.notice:has-text("${t.sso.justConnected}")`]]) {
      await page.fill('[name=code]', code);
      await page.keyboard.press('Enter');
      await page.waitForSelector(result);
    }
    assert.equal((await tryLogin('careful')).user, 'Cora.sso');
  });

  test('only a verified or trusted address claims a provisioned account, which the directory then turns off and on', async (context) => {
    const login = { user: 'Directory.sso', password: 'uma senha comprida', invitation: chat.inviteAdmin() };
    const { session } = await send('POST', 'api/v1/login', 'none', login);
    const provision = (userName, active) => send('POST', 'scim/v2/Users', session, { userName, active, emails: [{ value: userName }] });
    const setActive = ({ id }, value) => send('PATCH', `scim/v2/Users/${id}`, session, { Operations: [{ op: 'replace', path: 'active', value }] });
    const vera = await provision('vera.sso@example.org', false);
    assert.equal((await tryLogin('vera')).outcome, 'removed');
    await setActive(vera, true);
    assert.equal(await refusalOf('silent'), 'address_unverified');
    const page = await signOn(context, 'vera');
    assert.equal((await whoIs(page)).user, 'vera.sso');
    accounts.second = accounts.vera;
    assert.equal(await refusalOf('second'), 'ask_administrator', 'an account is claimed only once');

    await setActive(vera, false);
    await page.click(LINK);
    await assertFailure(page, 'removed');
    await setActive(vera, true);
    assert.equal((await tryLogin('vera')).user, 'vera.sso');

    assert.equal((await tryLogin('early')).outcome, 'registered');
    await provision('early.sso@example.org', false);
    assert.equal((await tryLogin('early')).outcome, 'removed', 'the directory adopts somebody who came before it');

    await provision('tito.sso@example.org', true);
    await returnAt(context, 'trusting', { TRUST_EMAIL: 'true' });
    assert.deepEqual([await refusalOf('denied'), (await tryLogin('tito')).user], ['address_unverified', 'tito.sso']);
  });

  test('withheld groups dismiss nobody, a domain can be the group, and the log names what is wrong', async (context) => {
    assert.equal((await tryLogin('busy')).admin, true);
    accounts.busy = OVERAGE;
    assert.equal((await tryLogin('busy')).outcome, 'too_many_groups');
    await returnAt(context, 'everybody', { GROUP: '*' });
    assert.equal((await tryLogin('busy')).admin, true);
    assert.match(logOf('everybody'), /strangers/);

    await returnAt(context, 'domain', { GROUP: 'example.org', GROUPS_CLAIM: 'hd' });
    assert.deepEqual([(await tryLogin('colleague')).outcome, (await tryLogin('outsider')).outcome], ['registered', 'not_in_group']);
    assert.doesNotMatch(logOf('domain'), /strangers/);

    provider.hasNoKeys = true;
    context.after(() => (provider.hasNoKeys = false));
    await fetch(`${address}/oidc/login`, { redirect: 'manual' });
    await until('the cause is logged', () => logOf('begin').includes('no signing key'));
  });

  test('the groups of each login fill a channel and its claims a profile, and a missing or cut claim changes nothing', async (context) => {
    const owner = await Account.register('Plantonista');
    await owner.ask('channel', { channel: 'rodízio-sre', private: true });
    await owner.ask('tie', { channel: 'rodízio-sre', source: 'sso', group: 'sre' });
    await returnAt(context, 'filling', { GROUP: '*' });
    const isMemberWith = async ({ token }) => {
      accounts.rota = { token: { ...token, preferred_username: 'rota.sso' }, userinfo: { title: 'Engineer', department: 'Platform' } };
      assert.equal((await tryLogin('rota')).user, 'rota.sso');
      // A write lets the owner's next read see the login.
      await owner.ask('publish', { channel: 'rodízio-sre', message: 'Quem está aqui?' });
      return (await owner.ask('about', { channel: 'rodízio-sre' })).users.includes('rota.sso');
    };
    assert.equal(await isMemberWith({ token: { groups: ['chat'] } }), false);
    for (const claims of [{ token: { groups: ['chat', 'sre'] } }, { token: {} }, OVERAGE]) assert.equal(await isMemberWith(claims), true);
    assert.equal(await isMemberWith({ token: { groups: [] } }), false);
    const { people } = await owner.ask('find_people', { query: 'platform engineer', by_profile: true });
    assert.deepEqual(people.map(({ user, profile }) => [user, profile]), [['rota.sso', { title: 'Engineer', department: 'Platform' }]]);
  });

  test('a session ends at its age, however much it is used', async (context) => {
    await returnAt(context, 'brief', { SESSION_AGE: '2s' });
    const jar = await browser.newContext(OPTIONS);
    context.after(() => jar.close());
    const form = await jar.request.get(`${address}/oidc/login`);
    const end = await jar.request.get(`${form.url()}?account=brief&action=enter`);
    assert.equal(new URL(end.url()).search, '?sso=registered');
    await until('the session ends', async () => (await (await jar.request.get(`${address}/session`)).json()).reason === 'invalid_session');
  });
});
