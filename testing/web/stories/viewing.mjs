/** Looking at files and at long conversations, also on small screens. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { download, noise, photo, pick } from '../attaching.mjs';
import { launchFirefox } from '../firefox.mjs';
import { inspect } from '../inspect.mjs';
import { enter, eventually, go, join, PHONE, point, request, say, settled } from '../people.mjs';
import { bytes, exifSegment, png, SECONDS } from '../photos.mjs';
import { act, address, arrive, comeBack, gone, informed, MAIN, meet, message, openSettings, PANEL } from '../stage.mjs';

const EN = { locale: 'en' };
const NARROW = { ...PHONE, viewport: { width: 320, height: 568 } };
const FILES = '**/api/v1/files/*';
const TRACE = Array.from({ length: 150 }, (_, n) => `\tat org.example.billing.Invoices.<init>(Invoices.java:${n}) preço\n`).join('');
const card = (name) => `.file-row:has(.name:text-is("${name}"))`;
const viewed = (name) => `.viewer:has(h2:text-is("${name}")) [data-state=shown]`;
const boxOf = (page, selector) => page.$eval(selector, (one) => one.getBoundingClientRect().toJSON());
const indexOf = (page, text) => page.$eval('papo-timeline', ({ feed }, text) => feed.entries.find((entry) => entry.text === text).index, text);
const isAtEnd = (page) => page.$eval('.log', (log) => log.scrollHeight - log.scrollTop - log.clientHeight < 2);
const nextFrame = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
const fill = (page, channel, length, keys) => request(page, Array.from({ length }, (_, n) => ({ service: 'publish', channel, message: `note ${n}.`, ...keys })));

async function send(page, text, files) {
  await pick(page, files);
  await say(page, text);
  await page.waitForFunction((text) => document.querySelector('papo-timeline').feed.entries.some((entry) => entry.text === text), text);
}

test('viewing: a text file shows its first lines, and the rest in a viewer', async (context) => {
  const page = await arrive(context, 'Vera Reads', { ...EN, permissions: ['clipboard-read', 'clipboard-write'] });
  await meet('text-files', page);
  const ranges = new Set();
  page.on('request', (one) => one.resourceType() === 'fetch' && one.url().includes('/files/') && ranges.add(one.headers().range));
  const huge = bytes('{"key":12345},'.repeat(50_000));
  await send(page, 'Odd ones', { 'dump.json': huge, 'core.txt': noise(900), 'empty.txt': bytes('') });
  await page.waitForSelector(`${card('core.txt')} [data-state=other]`, { state: 'attached' });
  assert.equal(await page.locator('[name=view]:visible').count(), 1);
  await page.route(FILES, (route) => route.fulfill({ status: 503 }), { times: 1 });
  await page.click(`${card('dump.json')} pre`);
  await page.click('.viewer :text("Try again")');
  await page.waitForSelector('.viewer :text("The first 512 KiB of 684 KiB")');
  assert.ok((await download(page, '.viewer .download')).bytes.equals(huge));
  await page.keyboard.press('Escape');

  const markup = '<img src=x onerror=alert(1)>';
  await send(page, 'It fails', { 'trace.txt': Buffer.from(`\ufeff${TRACE.replaceAll('\n', '\r\n')}`, 'utf16le'), 'page.html': bytes(markup) });
  assert.equal(await page.textContent(`${card('page.html')} pre`), markup);
  await page.hover(card('trace.txt'));
  await inspect(page, 'viewing-excerpts');
  await page.click(`${card('trace.txt')} :text("Read on")`);
  await page.click('.viewer:has-text("150 lines") [name=copy]');
  await eventually(async () => assert.equal(await page.evaluate(() => navigator.clipboard.readText()), TRACE));
  await inspect(page, 'viewing-text');
  await request(page, [{ service: 'delete', target: await indexOf(page, 'It fails') }]);
  await gone(page, '.viewer');
  assert.deepEqual([...ranges], ['bytes=0-4095', 'bytes=0-524287', 'bytes=0-0']);
});

test('viewing: viewers, players and downloads name a bucket that has failed, and files that are lost', async (context) => {
  const page = await arrive(context, 'Vilma Waits', EN);
  await meet('no-bucket', page);
  const refusal = { status: 503, json: { reason: 'bucket_failed' } };
  await page.route(FILES, (route) => (route.request().method() === 'GET' ? route.fulfill(refusal) : route.continue()));
  await send(page, 'Away', { 'a.txt': bytes('a'), 'a.svg': bytes('<svg/>'), 'a.png': png(90, 60), 'a.wav': bytes('RIFF0000WAVEfmt ') });
  const named = ':has-text("storage for files does not answer")';
  await page.waitForSelector(`.player p${named}`);
  for (const opener of [`${card('a.txt')} [name=view]`, `${card('a.svg')} [name=view]`, '.frame']) {
    await page.click(opener);
    await page.waitForSelector(`.viewer p${named}`);
    await page.keyboard.press('Escape');
    await gone(page, '.viewer');
  }
  await page.click(`${card('a.txt')} a`);
  await page.waitForSelector(`.notice${named}`);

  await send(page, 'Gone', { 'a.pdf': bytes('%PDF-') });
  Object.assign(refusal, { status: 410, json: { reason: 'file_lost' } });
  await page.reload();
  await page.click(`${card('a.pdf')} a`);
  for (const name of ['a.txt', 'a.png', 'a.wav', 'a.pdf']) await page.waitForSelector(`${card(name)} .lost:has-text("This file is lost")`);
  await inspect(page, 'viewing-lost');
});

test('viewing: the viewer goes through a conversation’s pictures, and runs no script of an SVG', async (context) => {
  const page = await arrive(context, 'Vito Swipes', { ...PHONE, ...EN });
  await meet('slides', page);
  await send(page, 'Oldest', { 'old.png': png(90, 60) });
  await fill(page, 'slides', 200);
  await send(page, 'Wrong', { 'wrong.png': png(90, 60) });
  const svg = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9" onload="localStorage.ran=1"><circle cx="4" cy="4" r="3" style="fill:teal"/></svg>';
  await send(page, 'Newest', { 'tall.jpg': await photo(page, 400, 3000), 'wide.jpg': await photo(page, 900, 500), 'plan.svg': bytes(svg) });
  await page.reload();
  await page.waitForSelector('[title="tall.jpg"] [data-state=shown]');
  await inspect(page, 'viewing-pictures');
  await page.tap(`${card('plan.svg')} [name=view]`);
  assert.match(await page.getAttribute(viewed('plan.svg'), 'src'), /^data:/);
  await inspect(page, 'viewing-drawing');
  assert.equal(await page.evaluate(() => localStorage.ran), undefined);
  for (const ground of await page.$$eval('.frame img, .viewer img', (all) => all.map((one) => getComputedStyle(one).backgroundColor))) assert.match(ground, /^rgb\(2\d\d/);
  await page.tap('.viewer [name=previous]');
  await page.waitForSelector(viewed('wide.jpg'));
  const debug = await page.context().newCDPSession(page);
  for (const [type, x] of [['touchStart', 100], ['touchMove', 200], ['touchMove', 300], ['touchEnd']]) {
    await debug.send('Input.dispatchTouchEvent', { type, touchPoints: x ? [{ x, y: 400 }] : [] });
  }
  await page.waitForSelector(viewed('tall.jpg'));
  await request(page, [{ service: 'delete', target: await indexOf(page, 'Wrong') }]);
  await gone(page, message('Wrong'));
  await page.keyboard.press('ArrowLeft');
  await page.waitForSelector(viewed('old.png'));
  await page.waitForSelector('.viewer:has-text("1 of 4") [name=previous][aria-disabled=true]');
});

test('viewing: a timeline keeps its place, its day and its toolbar while messages change their height', async (context) => {
  const author = await arrive(context, 'Vanda Scrolls', EN);
  await meet('heights', author);
  await send(author, 'Far up', { 'unseen.log': bytes(TRACE) });
  await fill(author, 'heights', 55);
  await send(author, 'The log', { 'late.log': bytes(TRACE) });
  await fill(author, 'heights', 40, { reply_to: await indexOf(author, 'The log') });
  const page = await comeBack(context, 'Vanda Scrolls', { locale: 'nl-NL' });
  await join(page, 'heights');
  await page.waitForSelector(`${card('late.log')} pre`);
  await eventually(async () => assert.ok(await isAtEnd(page)));
  assert.equal(await page.getAttribute(`${card('unseen.log')} papo-excerpt`, 'data-state'), 'waiting');
  assert.match(await page.getAttribute(message('The log'), 'aria-description'), /^The log; 1 file: late.log; 40 replies; \d+ \w+ \d{4}\D+\d\d:\d\d$/);

  // The event of the scroll and the change of height come in the same frame.
  const resize = async (text, height, scroll = 0) => {
    await page.$eval(`${message(text)} .body`, (body, [height, scroll]) => {
      body.closest('.log').scrollTop += scroll;
      body.style.height = `${height}px`;
    }, [height, scroll]);
    await nextFrame(page);
  };
  for (const height of [900, 200]) {
    await resize('Far up', height);
    assert.ok(await isAtEnd(page));
  }
  for (const [height, scroll] of [[1500, -200], [900, 0], [200, 0]]) {
    const { top } = await boxOf(page, message('The log'));
    await resize('Far up', height, scroll);
    assert.ok(Math.abs((await boxOf(page, message('The log'))).top + scroll - top) < 2, `at a height of ${height}`);
  }
  await page.waitForSelector(`${MAIN} .day-label:text("Today")`);
  await inspect(page, 'viewing-day');
  await page.click('.to-newest');
  await resize('The log', 3000);
  await page.mouse.move(700, 400);
  await eventually(async () => assert.ok((await boxOf(page, '.actions')).top >= (await boxOf(page, '.log')).top));
  await resize('The log', 300);

  await page.click('.replies');
  await page.waitForSelector(message('note', PANEL));
  await page.$eval(`${PANEL} .log`, (log) => (log.scrollTop = 150));
  for (const shown of ['.day-label:text("Today")', '.to-newest']) await page.waitForSelector(`${PANEL} ${shown}`);
  assert.ok((await boxOf(page, `${PANEL} .to-newest`)).top >= (await boxOf(page, `${PANEL} .log`)).bottom);
  await inspect(page, 'viewing-thread');
});

test('viewing: at 320 px, nothing long or large pushes the rest out of reach', async (context) => {
  const [page, other] = [await arrive(context, 'Valentina de Albuquerque Maranhão', NARROW), await arrive(context, 'Vasco Calls')];
  const channel = 'planejamento-do-segundo-semestre-de-infraestrutura';
  await meet(channel, page, other);
  await request(page, [{ service: 'subject', channel, subject: 'Um assunto bem comprido. '.repeat(9) }]);
  await request(other, Array(12).fill({ service: 'message', dst: 'Valentina de Albuquerque Maranhão', message: 'Oi' }));
  await page.waitForSelector('.back .badge:text("12")');
  const title = await boxOf(page, `${MAIN} .title`);
  assert.ok(title.width > 150, `the name has ${title.width} px`);
  await pick(page, Object.fromEntries(Array.from({ length: 20 }, (_, n) => [`${n}-${'relatório-'.repeat(20)}.log`, bytes(TRACE)])));
  await page.fill('textarea', 'linha\n'.repeat(60));
  for (const height of [300, 568]) {
    await page.setViewportSize({ width: 320, height });
    await inspect(page, `viewing-draft-${height}`);
    assert.ok((await boxOf(page, '.send')).bottom <= height && (await boxOf(page, '.log')).height > height / 8, `at a height of ${height}`);
  }
  await say(page, 'Todos');
  await page.waitForSelector(`${message('Todos')} [data-action=detach]`, { state: 'attached' });
  assert.equal(await page.locator('.file:visible').count(), 4);
  await inspect(page, 'viewing-many');
  const { top } = await boxOf(page, message('Todos'));
  await page.tap('[name=all-files]');
  await page.waitForSelector('.to-newest');
  assert.deepEqual([await page.locator('.file:visible').count(), (await boxOf(page, message('Todos'))).top], [20, top]);

  await page.setViewportSize({ width: 320, height: 300 });
  await act(page, message('Todos'), 'delete');
  await page.waitForSelector('dialog.small');
  await inspect(page, 'viewing-low');
  await page.click('dialog.small .buttons :first-child');
  await page.setViewportSize(NARROW.viewport);
  await page.tap('[name=header-menu]');
  await page.waitForSelector('.popup [data-action=search-here]');
  await inspect(page, 'viewing-menu');
  await page.tap('.popup [data-action=pins]');
  await page.waitForSelector(PANEL);
  await go(page, `#/c/${channel}/t/${await indexOf(page, 'Todos')}`);
  await page.waitForSelector(message('Todos', PANEL));
  assert.ok((await boxOf(page, `${PANEL} .title`)).left - (await boxOf(page, `${PANEL} .back .badge`)).right >= 8);
  await inspect(page, 'viewing-narrow-thread');

  await act(other, message('Todos'), 'unread');
  await other.waitForSelector('.line');
  await point(other, message('Todos'));
  assert.ok((await boxOf(other, '.line span')).right < (await boxOf(other, '.actions')).left);
  await inspect(other, 'viewing-new');
});

/** Registers somebody whose canvas returns noise: in a real Firefox if $FIREFOX names one, and otherwise in an imitation. */
async function arriveWithoutCanvas(context, user) {
  if (process.env.FIREFOX) {
    const firefox = await launchFirefox({ 'privacy.resistFingerprinting': true });
    context.after(() => firefox.close());
    return enter(firefox, address, user, EN);
  }
  const page = await arrive(context, user, EN);
  await page.evaluate(() => {
    CanvasRenderingContext2D.prototype.getImageData = (x, y, width, height) => ({ data: crypto.getRandomValues(new Uint8Array(width * height * 4)) });
  });
  return page;
}

test('viewing: a browser whose canvas returns noise sends pictures unscaled, and without their location', async (context) => {
  const [sender, reader] = [await arriveWithoutCanvas(context, 'Vilma Hides'), await arrive(context, 'Volker Sees', EN)];
  await informed(sender);
  await meet('no-canvas', reader, sender);
  const original = await photo(reader, 2040, 2000);
  const located = bytes(original.subarray(0, 2), exifSegment({ gps: 'place' }), original.subarray(2));
  const isOriginal = async (selector) => {
    const image = await reader.waitForSelector(`${selector}[data-state=shown]`);
    const sent = Buffer.from(await image.evaluate(async ({ src }) => new Uint8Array(await (await fetch(src)).arrayBuffer())));
    assert.ok(!sent.includes(SECONDS) && sent.subarray(-1000).equals(original.subarray(-1000)), selector);
  };
  await send(sender, 'A photo :unscaled:', { 'beach.jpg': located });
  await settled(reader, 'A photo');
  await isOriginal('.frame img');

  const choose = async () => {
    await pick(sender, { 'large.jpg': bytes(original, Buffer.alloc(1 << 20)) }, '[name=choose-picture]');
    await sender.waitForSelector('.error:has-text("fingerprinting")');
    await pick(sender, { 'unscaled.jpg': located }, '[name=choose-picture]');
  };
  await openSettings(sender, 'profile');
  await choose();
  await isOriginal('article .avatar img');
  await sender.click('dialog header button');
  await act(sender, message('A photo'), 'react');
  await sender.click('[name=custom-emoji]');
  await choose();
  await sender.waitForSelector('form img');
  await sender.click('dialog .primary');
  await isOriginal('.text img');
});
