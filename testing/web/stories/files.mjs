/** Pictures and other files: sending them, looking at them, and what may go wrong on the way. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PART } from '../../../crates/web-app/page/logic/files/transfer.js';
import { download, give, noise, photo, pick } from '../attaching.mjs';
import { faults } from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { go, join, PHONE, say, settled } from '../people.mjs';
import { bytes, exifSegment, png, SECONDS, segment, wav } from '../photos.mjs';
import { act, arrive, gone, MAIN, meet, openSettings, PANEL, useTool } from '../stage.mjs';

const EN = { locale: 'en' };
const FIELD = 'papo-composer textarea';
const PARTS = /\/api\/v1\/files\/\w+\?offset=/;
const SENT = 'article:not(.pending)';
/** It appears once the page knows that the chat takes files. */
const CLIP = '[name=attach]';

/** Adds segments to a JPEG. */
const withSegments = (jpeg, ...segments) => bytes(jpeg.subarray(0, 2), ...segments, jpeg.subarray(2));

/** A picture that the page has seen before counts as shown before it is loaded. */
const pixelsOf = (image) => image.decode().then(() => [image.naturalWidth, image.naturalHeight]);

test('files: a photo arrives upright and without its location, sound plays, and the rest downloads as it was', async (context) => {
  const [ada, ben] = [await arrive(context, 'Adela', EN), await arrive(context, 'Benno', PHONE)];
  await meet('album', ada, ben);
  const original = await photo(ada, 3200, 2400);
  const [name, page] = ['<img src=x> relatório.html', bytes('<script>alert(1)</script>')];
  await ada.waitForSelector(CLIP);
  assert.ok(await give(ada, FIELD, 'paste', { 'cells.png': png(9, 9) }, { 'text/plain': '1\t2', 'text/html': '<td>1<td>2' }), 'cells of a spreadsheet are text');
  await give(ada, FIELD, 'paste', { 'beach.jpg': withSegments(original, exifSegment({ gps: 'place', orientation: 6 })) });
  assert.ok(!(await give(ada, 'papo-sidebar', 'drop', { 'shot.png': png(600, 400) })), 'the browser would open the file');
  await pick(ada, { [name]: page, 'bell.wav': wav(), 'broken.mp4': bytes('\0\0\0\x18ftypmp42\0\0\0\0mp42isom', noise(500)), empty: bytes('') });
  await ada.waitForSelector('.upload:has-text("beach.jpg"):has-text("location removed")');
  await go(ada, '#/');
  await ada.click('papo-sidebar a[title=album]:has([data-icon=pencil])');
  await ada.waitForFunction(() => document.querySelectorAll('.upload[data-state=complete]').length === 6);
  await inspect(ada, 'files-draft');
  await ada.press(FIELD, 'Enter');

  const shown = await ben.waitForSelector('[title="beach.jpg"] [data-state=shown]');
  const [width, height] = await shown.evaluate(pixelsOf);
  assert.ok(width < height && height < 1000, `the thumbnail has ${width} by ${height} pixels`);
  await ben.waitForSelector('.player.video.failed');
  await inspect(ben, 'files-message');
  const saved = await download(ben, '.file:has-text("relatório")');
  assert.ok(saved.name.endsWith(' relatório.html') && saved.bytes.equals(page), saved.name);
  assert.equal(await ben.textContent('.file:has-text("relatório") .name'), name);

  // The row is drawn again when its text changes.
  await ben.$eval('audio', (audio) => Object.assign(audio, { loop: true }).play());
  // A message is confirmed before its record arrives, and can be edited only then.
  await ada.hover(SENT, { position: { x: 6, y: 12 } });
  await ada.waitForSelector(`${SENT} [data-action=edit]`);
  await ada.press(FIELD, 'ArrowUp');
  await ada.fill('.editor textarea', 'From the weekend');
  await ada.keyboard.press('Enter');
  await settled(ben, 'From the weekend');
  await ada.waitForSelector(`${SENT}:has(.edited)`);
  assert.ok(await ben.$eval('audio', ({ paused }) => !paused));

  await ada.press(`${SENT} [title="beach.jpg"]`, 'Enter');
  await ada.waitForFunction(() => document.querySelector('.viewer [data-state=shown]')?.naturalHeight === 3200);
  await inspect(ada, 'files-viewer');
  const { bytes: sent } = await download(ada, '.viewer .download');
  assert.ok(!sent.includes(SECONDS) && sent.subarray(2 - original.length).equals(original.subarray(2)));
  await ada.keyboard.press('ArrowRight');
  await ada.waitForSelector('.viewer h2:text-is("shot.png")');
  await ada.keyboard.press('Escape');

  await ben.tap('[title="shot.png"]');
  await ben.waitForSelector('.viewer [data-state=shown]');
  await act(ada, SENT, 'delete');
  await ada.click('dialog:has-text("beach.jpg"):has-text("and its files") .danger');
  await gone(ben, '.viewer');
});

test('files: pictures move nothing when they arrive, and huge ones are not decoded', async (context) => {
  const page = await arrive(context, 'Cleo', EN);
  await meet('sizes', page);
  // The servidor looks for a picture's size only at its beginning.
  const sizeless = withSegments(await photo(page, 300, 500), ...Array(6).fill(segment(0xfe, Buffer.alloc(60_000))));
  for (const files of [{ 'sizeless.jpg': sizeless }, { 'bomb.png': png(12_000, 12_000) }]) {
    await pick(page, files);
    await page.click('.send');
  }
  await page.waitForSelector(`${SENT} .file:has-text("bomb.png")`);
  await page.waitForSelector(`${SENT} .frame`);
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route('**/api/v1/files/*', (route) => released.then(() => route.continue()));
  await page.reload({ waitUntil: 'commit' });
  const places = () => page.$$eval('article, article .frame', (all) => all.map((one) => [one.tagName, one.offsetWidth, one.offsetHeight]));
  await page.waitForSelector(`${SENT} .frame`);
  await page.waitForSelector(`${SENT} .file`);
  const before = await places();
  release();
  await page.waitForSelector('.frame [data-state=shown]');
  assert.deepEqual([await places(), before.length], [before, 3]);
});

test('files: an upload outlasts a broken connection and its gateways, and its message waits for it', async (context) => {
  const [dan, eva] = [await arrive(context, 'Dan', EN), await arrive(context, 'Evita', EN)];
  await meet('cargo', dan, eva);
  let isBroken = true;
  const kills = new Map([[2, faults['a gateway']], [4, faults['the other gateway']]]);
  await dan.route(PARTS, (route) => {
    const part = Number(route.request().url().split('=')[1]) / PART;
    if (isBroken && part) return route.abort();
    kills.get(part)?.();
    kills.delete(part);
    return route.continue();
  });
  const large = noise(3_000_001);
  await pick(dan, { 'large.bin': large });
  await say(dan, 'The export');
  await dan.waitForSelector('article:has(.held) .upload:has-text("Waiting for a connection")');
  await say(dan, 'It takes a while');
  await settled(eva, 'It takes a while');
  await inspect(dan, 'files-held');
  isBroken = false;
  await settled(eva, 'The export');
  assert.equal(kills.size, 0);
  assert.ok((await download(eva, '.file')).bytes.equals(large));
});

test('files: in a thread, one is cancelled, and with full storage a reload says what it has interrupted', async (context) => {
  const page = await arrive(context, 'Finn', EN);
  await go(page, '#/p/Finn');
  await say(page, 'Notes');
  await act(page, SENT, 'reply');
  await page.waitForSelector(`${PANEL} ${CLIP}`);
  await give(page, `${PANEL} .log`, 'drop', { 'done.txt': bytes('done') });
  await page.waitForSelector(`${PANEL} .upload[data-state=complete]`);
  await page.route(PARTS, () => {});
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await pick(page, { 'slow.txt': bytes('slow'), 'wrong.txt': bytes('wrong') }, `${PANEL} ${CLIP}`);
  await page.fill(`${PANEL} textarea`, 'All of them');
  await page.keyboard.press('Enter');
  await page.press('article .upload:has-text("wrong.txt") .icon-button', 'Enter');
  await page.waitForSelector('.notice:has-text("back in your draft")');
  await gone(page, '.held');
  await page.keyboard.press('Enter');
  await page.waitForSelector('article:has(.held) .upload:has-text("Keep this page open")');
  await inspect(page, 'files-unkept');

  const warned = page.waitForEvent('dialog').then((dialog) => dialog.accept());
  await Promise.all([warned, page.reload()]);
  await page.unroute(PARTS);
  await page.waitForSelector('article:has(.failure) .upload:has-text("closed before")');
  await inspect(page, 'files-interrupted');
  await pick(page, { 'slow.txt': bytes('slow') }, '[data-state=failed] :text("Choose it again")');
  await settled(page, 'All of them');
  assert.deepEqual(await page.locator(`${PANEL} .file .name`).allTextContents(), ['done.txt', 'slow.txt']);
  assert.equal(await page.locator(`${MAIN} .file`).count(), 0);
});

test('files: the page says why it takes none that is too large, and no folder', async (context) => {
  const page = await arrive(context, 'Gilda', PHONE);
  await give(page, 'body', 'drop', { a: bytes('a') });
  await page.waitForSelector('.notice:has-text("abra uma conversa")');
  const change = (text) => text.replace(/"max_file_size":\d+/, '"max_file_size":2048');
  await page.routeWebSocket('**/chat', (socket) => socket.connectToServer().onMessage((text) => socket.send(change(text))));
  await go(page, '#/p/Gilda');
  await page.reload();
  await pick(page, { 'grande.bin': noise(2049) });
  await page.waitForSelector('.upload:has-text("até 2 KiB")');
  await page.tap('.send');
  await page.waitForSelector('.error:has-text("remova-o")');
  await inspect(page, 'files-refused');
  await page.tap('.upload .icon-button');

  const debug = await page.context().newCDPSession(page);
  const data = { items: [], files: [new URL('.', import.meta.url).pathname], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop']) await debug.send('Input.dispatchDragEvent', { type, x: 200, y: 400, data });
  await page.waitForSelector('.notice:has-text("stories é uma pasta")');
});

test('files: a profile picture is set, replaced and removed for everybody', async (context) => {
  const [hal, ivy] = [await arrive(context, 'Halina', EN), await arrive(context, 'Ivy', EN)];
  await meet('faces', hal);
  await join(ivy, 'faces');
  await say(hal, 'That is me');
  await openSettings(hal, 'profile');
  await pick(hal, { 'me.png': bytes('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>') }, '[name=choose-picture]');
  await hal.waitForSelector('.error:has-text("cannot read")');
  let earlier = '';
  for (const file of [png(900, 500), await photo(hal, 500, 900)]) {
    await pick(hal, { me: file }, '[name=choose-picture]');
    const shown = await ivy.waitForSelector(`article .avatar [data-state=shown]:not([data-identity="${earlier}"])`);
    assert.deepEqual(await shown.evaluate(pixelsOf), [256, 256]);
    earlier = await shown.getAttribute('data-identity');
    await hal.waitForSelector(':text("The picture is saved")');
  }
  await hal.waitForSelector(`.self [data-identity="${earlier}"]`, { state: 'attached' });
  await inspect(hal, 'files-profile');
  await useTool(ivy, 'members');
  await ivy.waitForSelector('papo-members [data-user=Halina] [data-state=shown]');
  await hal.click('[name=remove-picture]');
  await gone(ivy, '.avatar img');
});

test('files: on the Home Screen of iOS a download goes to the share sheet', async (context) => {
  const page = await arrive(context, 'Isaltina', { ...PHONE, ...EN });
  await meet('share-sheet', page);
  await page.waitForSelector(CLIP);
  const picture = png(600, 400);
  await pick(page, { 'plan.pdf': noise(500), 'shot.png': picture });
  await page.waitForFunction(() => document.querySelectorAll('.upload[data-state=complete]').length === 2);
  await page.tap('papo-composer .send');
  await page.evaluate(() => {
    // The first tap has expired when the file has arrived. Later, the user dismisses a sheet.
    const errors = ['NotAllowedError', undefined, 'AbortError'];
    Object.assign(window, { shared: [], followed: 0 });
    addEventListener('click', ({ target, defaultPrevented }) => (window.followed += !!target.closest('[download]') && !defaultPrevented));
    navigator.standalone = true;
    navigator.share = async ({ files: [{ name, size }] }) => {
      window.shared.push(`${name} ${size}`);
      const error = errors.shift();
      if (error) throw new DOMException('', error);
    };
  });

  await page.route(/\?download$/, (route) => route.fulfill({ status: 503 }), { times: 1 });
  await page.tap(`${SENT} .file`);
  await page.tap('dialog:has-text("could not be downloaded") .primary');
  await page.waitForSelector('dialog:has-text("is ready") .primary:enabled');
  await inspect(page, 'files-share');
  await page.tap('dialog .primary');
  await gone(page, 'dialog');

  await page.tap(`${SENT} [title="shot.png"]`);
  await page.tap('.viewer .download');
  await page.waitForFunction(() => window.shared.length === 3);
  await gone(page, 'dialog.small');
  assert.deepEqual(await page.evaluate(() => [window.followed, ...window.shared]), [0, 'plan.pdf 500', 'plan.pdf 500', `shot.png ${picture.length}`]);
});
