/** Files that wait on the device for a network, and what other apps share to Papo. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { PART } from '../../../crates/web-app/page/logic/files/transfer.js';
import { download, noise, photo, pick } from '../attaching.mjs';
import { inspect } from '../inspect.mjs';
import { network } from '../network.mjs';
import { eventually, logIn, PHONE, say, settled } from '../people.mjs';
import { bytes, exifSegment, png, SECONDS } from '../photos.mjs';
import { address, arrive, chooseAtName, gone, logOut, meet } from '../stage.mjs';
import { stored } from '../storage.mjs';

const EN = { locale: 'en' };
const FIELD = 'papo-composer textarea';

/** The kinds of the values in the browser's database that hold files. @returns {Promise<string[]>} */
async function keptKinds(page) {
  const { database } = await stored(page);
  return database.map(([[kind]]) => kind).filter((kind) => ['files', 'share'].includes(kind));
}

const keeps = (page, kinds) => eventually(async () => assert.deepEqual(await keptKinds(page), kinds));

/** Posts what the system's share sheet would. */
async function share(page, texts, files = {}) {
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  const loaded = page.waitForEvent('load');
  await page.evaluate(async ([texts, files]) => {
    const { share_target: { action, method, enctype, params } } = await (await fetch('manifest.webmanifest')).json();
    const form = Object.assign(document.createElement('form'), { action, method, enctype });
    form.onformdata = ({ formData }) => {
      for (const [name, text] of Object.entries(texts)) formData.append(params[name], text);
      for (const [name, content] of files) formData.append(params.files[0].name, new File([Uint8Array.from(content)], name));
    };
    document.body.append(form);
    form.submit();
  }, [texts, Object.entries(files).map(([name, content]) => [name, [...content]])]);
  await loaded;
}

/** Registers somebody whose network can fail. */
async function arriveOverNetwork(context, user, options) {
  const net = await network(address);
  context.after(net.close);
  return [await arrive(context, user, options, net.address), net];
}

test('kept files: a photo that is sent offline survives its page, and arrives once from two tabs', async (context) => {
  const [first, net] = await arriveOverNetwork(context, 'Kaja', { ...PHONE, ...EN });
  const mate = await arrive(context, 'Kuno', EN);
  await meet('cellar', mate, first);
  const jpeg = await photo(first, 2400, 1800);
  net.cut();
  await first.waitForSelector('.connection:not(:empty)');
  const folder = await mkdtemp(`${tmpdir()}/papo-`);
  await writeFile(`${folder}/reading.txt`, '4711');
  const [chooser] = await Promise.all([first.waitForEvent('filechooser'), first.tap('[name=attach]')]);
  await chooser.setFiles(`${folder}/reading.txt`);
  await pick(first, { 'meter.jpg': bytes(jpeg.subarray(0, 2), exifSegment({ gps: 'place' }), jpeg.subarray(2)), 'wrong.txt': bytes('wrong') });
  await keeps(first, ['files', 'files', 'files']);
  await rm(folder, { recursive: true });
  await first.tap('.upload:has-text("wrong.txt") .icon-button');
  await keeps(first, ['files', 'files']);
  await say(first, 'The meter');
  await say(first, 'Is that much?');
  await pick(first, { 'later.png': png(60, 40) });
  await keeps(first, ['files', 'files', 'files']);
  await first.waitForSelector('article .upload:has-text("Waiting for a connection"):has(img)');
  await inspect(first, 'kept-waiting');

  const url = first.url();
  const tabs = [await first.context().newPage(), await first.context().newPage()];
  await first.close();
  net.restore();
  await Promise.all(tabs.map((tab) => tab.goto(url)));
  await settled(mate, 'Is that much?');
  assert.deepEqual(await mate.locator('article .text').allTextContents(), ['The meter', 'Is that much?']);
  assert.equal(`${(await download(mate, '.file')).bytes}`, '4711');
  await mate.click('[title="meter.jpg"]');
  const { bytes: sent } = await download(mate, '.viewer .download');
  assert.ok(!sent.includes(SECONDS) && sent.subarray(2 - jpeg.length).equals(jpeg.subarray(2)));

  const [page, other] = tabs;
  await other.close();
  await page.waitForSelector('papo-composer .upload[data-state=complete]:has-text("later.png")');
  await keeps(page, ['files']);
  await chooseAtName(page, 'logout');
  await page.tap('dialog.small .danger');
  await page.waitForSelector('papo-login');
  await keeps(page, []);
});

test('kept files: an upload goes on after a change of networks, and in another tab from where it was', async (context) => {
  const [first, net] = await arriveOverNetwork(context, 'Karla', EN);
  await meet('freight', first);
  const second = await first.context().newPage();
  await second.goto(first.url());
  await second.waitForSelector(FIELD);
  const offsets = [];
  second.on('request', (request) => request.method() === 'PUT' && offsets.push(Number(request.url().split('=')[1])));
  let hasChanged = false;
  // A request that the route only held back could still reach the chat when its tab closes.
  const silent = createServer((socket) => socket.on('error', () => {}).unref().resume()).listen(0, '127.0.0.1');
  context.after(() => silent.close());
  await once(silent, 'listening');
  const reached = once(silent, 'connection');
  await first.route(/\?offset=/, (route) => {
    const part = Number(route.request().url().split('=')[1]) / PART;
    if (part === 2) return route.continue({ url: `http://127.0.0.1:${silent.address().port}/` });
    if (part === 1 && !hasChanged) {
      hasChanged = true;
      net.change();
    }
    return route.continue();
  });
  const large = noise(3 * PART + 1);
  await pick(first, { 'large.bin': large });
  await say(first, 'The export');
  await reached;
  await keeps(first, ['files']);
  await first.close();
  await settled(second, 'The export');
  assert.deepEqual([...new Set(offsets)], [2 * PART, 3 * PART]);
  assert.ok((await download(second, '.file')).bytes.equals(large));
});

test('kept files: what another app shares waits for a login and a choice, and joins the draft', async (context) => {
  const page = await arrive(context, 'Kira', { ...PHONE, ...EN });
  await meet('finds', page);
  await share(page, { text: 'a mistake' });
  await page.waitForSelector('.incoming');
  await page.keyboard.press('Escape');
  await keeps(page, []);
  await logOut(page);

  const url = 'https://example.org/meters';
  await share(page, { title: 'Reading a meter', text: `Reading a meter ${url}`, url }, { 'meter.png': png(60, 40), 'notes.txt': bytes('notes') });
  await logIn(page, 'Kira');
  await page.waitForSelector('.incoming');
  await page.reload();
  await page.waitForSelector('[role=option]:has-text("finds")');
  await inspect(page, 'kept-share');
  await page.mouse.click(2, 2);
  await page.waitForSelector('dialog[open]:has(.incoming) .notice:not(:empty)');
  await page.tap('[role=option]:has-text("finds")');
  await page.waitForFunction(() => document.querySelectorAll('papo-composer .upload[data-state=complete]').length === 2);
  await share(page, { text: 'And this' });
  await page.tap('[role=option]:has-text("finds")');
  await eventually(async () => assert.equal(await page.inputValue(FIELD), `Reading a meter ${url}\nAnd this`));
  assert.equal(await page.locator('article').count(), 0);
  await page.tap('papo-composer .send');
  await page.waitForSelector('article:not(.pending):has(.frame):has-text("notes.txt")');
  await keeps(page, []);

  await share(page, { text: ' ' });
  await page.waitForSelector('.notice:has-text("shared nothing")');
  await gone(page, 'dialog');
  assert.ok(!page.url().includes('share'));
});
