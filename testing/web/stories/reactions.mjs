import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, PHONE, request, say } from '../people.mjs';
import { act, arrive, gone, meet, message } from '../stage.mjs';

const shows = (page, chips) => eventually(async () => assert.equal((await page.locator('article .reaction').allTextContents()).join(' '), chips));

test('a poll keeps its order, counts skin tones together, and says who voted', async (context) => {
  const [iara, joel] = [await arrive(context, 'Iara Vota'), await arrive(context, 'Joel Vota', { ...PHONE, locale: 'en' })];
  await meet('enquete', iara, joel);
  await say(iara, 'Sushi ou pizza?');
  await joel.waitForSelector(message('Sushi'));
  const target = await joel.$eval(message('Sushi'), (row) => row.closest('papo-timeline').entryOf(row.dataset.key).index);
  for (const [page, emoji] of [[iara, '🍣'], [iara, '🍕'], [iara, ':+1::skin-tone-3:'], [joel, '👍🏿'], [joel, '🍣']]) {
    await request(page, [{ service: 'react', target, emoji }]);
  }
  for (const page of [iara, joel]) await shows(page, '🍣2 🍕1 👍2');
  await inspect(iara, 'poll');

  const [finger, { x, y }] = [await joel.context().newCDPSession(joel), await joel.locator('.reaction').first().boundingBox()];
  await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 12, y: y + 12 }] });
  await joel.waitForSelector('.givers');
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await inspect(joel, 'who-reacted-phone');
  assert.match(await joel.textContent('.givers > :last-child'), /👍2.*Iara.*Joel/);
  await joel.tap('dialog header button');
  await gone(joel, 'dialog');

  await joel.tap('.reaction:has-text("👍")');
  await iara.click('.reaction:has-text("🍣")');
  for (const page of [iara, joel]) await shows(page, '🍣1 🍕1 👍🏼1');
  await act(joel, message('Sushi'), 'who');
  await joel.waitForSelector('.givers');
  await iara.press('.reaction:has-text("🍕")', 'ContextMenu');
  await iara.waitForSelector('.givers');
  await inspect(iara, 'who-reacted');
});

test('the picker finds emoji by what they mean, in both languages', async (context) => {
  const page = await arrive(context, 'Kira Busca');
  await meet('sentidos', page);
  await say(page, 'Pronto');
  await act(page, message('Pronto'), 'react');
  const meant = {
    'lobster': '🦞', 'done': '✅', 'yes': '👍', 'LOL': '😂', 'thank you': '🙏', 'no': '❌', 'ok': '👍', ':ok:': '🆗', 'love': '❤️', 'party': '🎉', 'feito': '✅',
    'obrig': '🙏', 'nao': '❌', '-1': '👎', 'large green circle': '🟢', 'flag-br': '🇧🇷', 'cat': '🐱', '👍🏽': '👍',
  };
  for (const [typed, emoji] of Object.entries(meant)) {
    await page.fill('dialog input', typed);
    assert.equal(await page.textContent('dialog [role=option]'), emoji, typed);
  }
});

test('files are removed one by one, and their message keeps its quick reaction and its pin', async (context) => {
  const [lena, mauro] = [await arrive(context, 'Lena Tira'), await arrive(context, 'Mauro Tira', { ...PHONE, viewport: { width: 320, height: 640 } })];
  await meet('engano', lena, mauro);
  const upload = (name) => lena.evaluate(async (body) => (await (await fetch(`api/v1/files?name=${body}`, { method: 'POST', body })).json()).file, name);
  const files = [await upload('folha.bin'), await upload('oferta.bin')];
  await request(lena, [{ service: 'publish', channel: 'engano', files }]);
  await act(mauro, 'article', 'pin');
  await lena.waitForSelector('.pinned:has-text("Mauro")');
  await act(mauro, 'article', 'more');
  await mauro.tap('.message-sheet .quick [value="👍"]');
  await shows(lena, '👍1');
  assert.equal(await mauro.locator('[data-action=detach]').count(), 0);
  for (const [file, left] of [[files[0], 1], [files[1], 0]]) {
    await lena.focus('article');
    await lena.press(`[data-action=detach][data-file="${file}"]`, 'Enter');
    await lena.click('dialog .danger');
    await eventually(async () => assert.equal(await mauro.locator('article .file').count(), left));
  }
  await mauro.waitForSelector('article:has(.pinned):has(.reaction):has-text("Arquivo removido")');
  await inspect(mauro, 'file-removed');
});
