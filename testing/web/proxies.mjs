/** Tries the recipes of docs/proxies.md, and some mistakes, with real proxies and Chromium. `testing/web/run proxies` runs it. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { download, noise, pick } from './attaching.mjs';
import { freePort, logOf, program, startGateway } from './chat.mjs';
import { enter, eventually, go, LANGUAGES, logIn, open, require, say, settled } from './people.mjs';
import { png } from './photos.mjs';
import { caddy, CHROMIUM_OPTIONS, curl, end, folder, listening, nginx } from './reverse-proxies.mjs';

const ENGLISH = { locale: 'en' };
const manual = readFileSync(new URL('../../docs/proxies.md', import.meta.url), 'utf8');
const gatewayPort = await freePort();

/** @param {string} language @returns {string[]} the manual's blocks of code, for the gateway of this test */
const blocks = (language) => [...manual.matchAll(/^```(\w+)\n(.*?)^```/gms)]
  .filter((block) => block[1] === language)
  .map((block) => block[2].replaceAll('127.0.0.1:8080', `127.0.0.1:${gatewayPort}`));

/** @param {string} text @param {string | RegExp} old @param {string} replacement @returns {string} */
function changed(text, old, replacement) {
  const result = text.replace(old, () => replacement);
  assert.notEqual(result, text, `the recipe has no ${old}`);
  return result;
}

const variables = Object.fromEntries(blocks('sh')[0].trim().split('\n').map((line) => line.split('=')));
const [CADDY, CADDY_UNDER_PATH] = blocks('caddyfile');
const [NGINX, pathLocation] = blocks('nginx');
const [, rootLocation] = manual.match(/these two lines instead of `(.*?)`/);
const NGINX_UNDER_PATH = changed(NGINX, rootLocation, pathLocation);

let browser, gateway;
let people = 0;

before(async () => {
  gateway = startGateway('gateway-behind-proxy', gatewayPort, variables);
  await listening(gateway, gatewayPort);
  const args = ['--disable-background-networking', ...CHROMIUM_OPTIONS];
  browser = await require('playwright-core').chromium.launch({ executablePath: process.env.CHROMIUM, args });
});
after(async () => {
  await browser?.close();
  await end(gateway);
});

/** Registers somebody new, in a browser that closes with the test. @param {object} context @param {string} address */
async function arrive(context, address) {
  const user = `Pessoa${++people}`;
  const page = await enter(browser, address, user, ENGLISH);
  context.after(() => page.context().close());
  return { user, page };
}

/** Two people talk and send files, and one of them reloads the page. @param {object} context @param {string} address */
async function talk(context, address) {
  const [ana, bia] = [await arrive(context, address), await arrive(context, address)];
  await go(bia.page, `#/p/${ana.user}`);
  await go(ana.page, `#/p/${bia.user}`);
  await say(ana.page, 'Through the proxy');
  await settled(bia.page, 'Through the proxy');
  await bia.page.reload();
  await settled(bia.page, 'Through the proxy');

  const large = noise(3_300_000);
  await pick(ana.page, { 'large.bin': large, 'small.png': png(40, 30) });
  await ana.page.click('.send');
  await bia.page.waitForSelector('.frame [data-state=shown]');
  assert.ok((await download(bia.page, '.file')).bytes.equals(large));
  return bia.page;
}

for (const [name, proxy, recipe, path] of [
  ['nginx', nginx, NGINX, ''],
  ['nginx under a path', nginx, NGINX_UNDER_PATH, '/team'],
  ['Caddy', caddy, CADDY, ''],
  ['Caddy under a path', caddy, CADDY_UNDER_PATH, '/team'],
]) {
  test(`people talk and send files through the recipe for ${name}`, async (context) => {
    const origin = await proxy(context, recipe);
    const page = await talk(context, origin + path);
    const cookies = await page.context().cookies();
    assert.deepEqual(new Set(cookies.map((cookie) => `${cookie.path} ${cookie.secure}`)), new Set([`${path || '/'} true`]));
    assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope), `${origin}${path}/`);
    assert.ok(await page.evaluate(async () => (await fetch('version')).headers.has('strict-transport-security')));
    assert.ok(await page.evaluate(async () => (await fetch('session', { method: 'DELETE' })).ok));
    assert.deepEqual(await page.context().cookies(), []);
  });

  test(`a tool for Slack uploads a large file in one request through the recipe for ${name}`, async (context) => {
    const address = await proxy(context, recipe) + path;
    const user = `Pessoa${++people}`;
    const { session } = JSON.parse(curl(`${address}/api/v1/login`, '--json', JSON.stringify({ user, password: 'uma senha comprida' })));
    /** @param {string} method @param {object} data @returns {object} */
    const call = (method, data) => JSON.parse(curl(`${address}/api/${method}`, '--oauth2-bearer', session, '--json', JSON.stringify(data)));
    const log = noise(2 * 1024 * 1024);
    writeFileSync(`${folder}/build.log`, log);

    const upload = call('files.getUploadURLExternal', { filename: 'build.log', length: log.length });
    assert.ok(upload.upload_url.startsWith(`${address}/api/`), upload.upload_url);
    curl(upload.upload_url, '--data-binary', `@${folder}/build.log`);
    assert.equal(call('files.completeUploadExternal', { files: [{ id: upload.file_id }] }).files[0].size, log.length);

    const { url } = call('v1/message', { dst: user, message: 'A note' });
    assert.ok(url.startsWith(`${address}/#/m/`), url);
  });
}

test('the page sends large files although nginx keeps its limit of 1 MB', async (context) => {
  await talk(context, await nginx(context, changed(NGINX, /client_max_body_size .*/, '')));
});

test('nginx logs no address of a webhook, also while the gateway is down', async (context) => {
  const down = changed(NGINX, `127.0.0.1:${gatewayPort}`, `127.0.0.1:${await freePort()}`);
  for (const [recipe, status] of [[NGINX, /404/], [down, /502/]]) {
    const origin = await nginx(context, recipe);
    assert.throws(() => curl(`${origin}/hooks/the-secret`, '--data', '{"text": "hello"}'), status);
  }
  for (const log of ['access.log', 'error.log']) assert.doesNotMatch(readFileSync(`${folder}/${log}`, 'utf8'), /the-secret/, log);
});

test('the page adds the last slash of its path if the proxy does not', async (context) => {
  const origin = await caddy(context, changed(changed(CADDY_UNDER_PATH, /redir .*/, ''), '/team/*', '/team*'));
  const { page } = await arrive(context, `${origin}/team#/servidores`);
  assert.equal(page.url(), `${origin}/team/#/servidores`);
});

test('a proxy that reports plain HTTP behind a balancer with TLS causes no loop', async (context) => {
  const { page } = await arrive(context, await nginx(context, changed(NGINX, '$scheme', 'http')));
  assert.ok((await page.context().cookies()).every(({ secure }) => secure));
});

test('two chats under two paths of one host keep their logins apart', async (context) => {
  const ports = Number(process.env.WITH_LOCAL_PORTS) + 70;
  const options = ['local', '--no-client', '--servidores=1', '--registration=open', `--ports=${ports}`, `--data=${folder}/other`];
  const other = spawn(program('papo'), options, { stdio: 'ignore', env: { PATH: process.env.PATH, ...variables } });
  context.after(() => end(other));
  await listening(other, ports + 4);
  const [location] = NGINX_UNDER_PATH.match(/location .*?}/s);
  const otherLocation = changed(changed(location, /\/team/g, '/other'), `:${gatewayPort}`, `:${ports + 4}`);
  const origin = await nginx(context, changed(NGINX_UNDER_PATH, location, location + otherLocation));
  const { user, page } = await arrive(context, `${origin}/team/`);
  await page.goto(`${origin}/other/`);
  await page.click(`text=${LANGUAGES.en.login.register}`);
  await logIn(page, 'Rui');
  for (const [path, expected] of [['team', user], ['other', 'Rui']]) {
    await page.goto(`${origin}/${path}/#/p/${expected}`);
    await say(page, `In the chat of ${expected}`);
    await settled(page, `In the chat of ${expected}`);
  }
});

for (const [mistake, recipe, shown, reason] of [
  ['only proxy_pass', changed(NGINX, /proxy_(set_header|http_version) .*/g, ''), /Host/, 'foreign_origin'],
  ['a Host without its port', changed(NGINX, '$http_host', '$host'), /Host/, 'foreign_origin'],
  ['no upgrade headers', changed(NGINX, /proxy_set_header (Upgrade|Connection) .*/g, ''), /WebSocket/, 'websocket_required'],
]) {
  test(`the page and the log name the cause: nginx with ${mistake}`, async (context) => {
    const page = await open(browser, await nginx(context, recipe), ENGLISH);
    context.after(() => page.context().close());
    await page.click(`text=${LANGUAGES.en.login.register}`);
    await page.fill('[name=user]', `Pessoa${++people}`);
    await page.fill('[name=password]', 'uma senha comprida');
    await page.click('[type=submit]');
    await page.getByText(shown).first().waitFor({ timeout: 60_000 });
    await eventually(() => assert.match(readFileSync(logOf('gateway-behind-proxy'), 'utf8'), new RegExp(reason)));
  });
}
