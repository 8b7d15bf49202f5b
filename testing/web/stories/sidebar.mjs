import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { eventually, go, hold, PHONE, request } from '../people.mjs';
import { chooseAtTeam, comeBack, gone, PANEL } from '../stage.mjs';

const LAPTOP = { locale: 'en', viewport: { width: 1366, height: 768 } };

const row = (name) => `papo-sidebar li:has(a[title="${name}"])`;
const item = (label) => `dialog[open] button:has-text("${label}")`;
const section = (name) => `papo-section[aria-label="${name}"]`;
const isAt = (page, route) => page.waitForFunction((hash) => location.hash === hash, route);

/** Waits until the list has these sections and rows, in this order. It skips default channels, which other stories create. */
const lists = (page, expected) => eventually(async () => assert.equal(await page.$$eval('papo-section', (all) => all.flatMap((one) => {
  const names = [...one.querySelectorAll('a[title^="ala-"], a[href^="#/p/"]')].map(({ title }) => title);
  return names.length ? `${one.ariaLabel}: ${names.join(' ')}` : [];
}).join(' | ')), expected));

/** Registers two people who are in these channels. */
async function team(names, channels) {
  const people = await Promise.all(names.map(Account.register));
  await Promise.all(channels.map(async (channel) => {
    await people[1].ask('channel', { channel });
    for (const person of people) await person.ask('join', { channel });
  }));
  return people;
}

test('favourites, sections and closed conversations are the same on all devices, and folds are not', async (context) => {
  const [, mate] = await team(['Solange', 'Tadeu'], ['ala-a', 'ala-b', 'ala-c']);
  await mate.ask('message', { dst: 'Solange', message: 'Oi' });
  const [laptop, phone] = [await comeBack(context, 'Solange', LAPTOP), await comeBack(context, 'Solange', PHONE)];
  await lists(laptop, 'Private conversations: Tadeu | Channels: ala-a ala-b ala-c');

  await laptop.focus(`${row('ala-b')} a`);
  for (const key of ['ArrowDown', 'ArrowRight', 'Enter', 'Enter']) await laptop.keyboard.press(key);
  await laptop.waitForSelector(`${section('Favourites')} a[title=ala-c]:focus`);
  await lists(phone, 'Favoritas: ala-c | Conversas particulares: Tadeu | Canais: ala-a ala-b');
  await hold(phone, row('ala-b'), '.popup');
  await inspect(phone, 'sidebar-menu');
  await phone.tap(item('nova seção'));
  await phone.fill('[name=section]', '<b>Obra');
  await phone.tap(item('Salvar'));
  await laptop.waitForSelector(`${section('<b>Obra')} a[title=ala-b]`);
  await chooseAtTeam(laptop, 'new-section');
  for (const taken of ['<b>obra', 'Channels']) {
    await laptop.fill('[name=section]', taken);
    await laptop.keyboard.press('Enter');
    await laptop.waitForSelector('dialog .error:has-text("a section with that name")');
  }
  await laptop.fill('[name=section]', '');
  await laptop.keyboard.type('Later\n');
  await gone(laptop, 'dialog');
  await laptop.dragAndDrop(`${row('ala-a')} a`, section('Later'));
  await laptop.click(`${section('Later')} header [name=options]`);
  await laptop.click(item('Move up'));
  await lists(laptop, 'Favourites: ala-c | Later: ala-a | <b>Obra: ala-b | Private conversations: Tadeu');
  await laptop.click(`${section('Later')} header [name=options]`);
  await laptop.click(item('Rename'));
  await laptop.keyboard.type('Now\n');
  await laptop.click(row('Tadeu'), { button: 'right' });
  await laptop.click(item('Mark as read and close'));

  await laptop.click(`${section('Now')} .fold`);
  await lists(phone, 'Favoritas: ala-c | Now: ala-a | <b>Obra: ala-b');
  await laptop.reload();
  await lists(laptop, 'Favourites: ala-c | <b>Obra: ala-b');
  for (const channel of ['ala-c', 'ala-b']) {
    await laptop.keyboard.press('Alt+ArrowDown');
    await laptop.waitForSelector(`${row(channel)}.shown`);
  }

  await laptop.hover(row('ala-b'));
  const pointed = await laptop.locator(row('ala-b')).boundingBox();
  await mate.ask('publish', { channel: 'ala-a', message: 'In a folded section' });
  await mate.ask('message', { dst: 'Solange', message: 'In a closed conversation' });
  await lists(laptop, 'Favourites: ala-c | Now: ala-a | <b>Obra: ala-b | Private conversations: Tadeu');
  assert.deepEqual(await laptop.locator(row('ala-b')).boundingBox(), pointed);

  await phone.tap(`${section('<b>Obra')} header [name=options]`);
  await phone.tap(item('Remover'));
  await phone.tap('dialog[open] .buttons .danger');
  await gone(phone, section('<b>Obra'));
  await hold(phone, row('ala-a'), '.popup');
  await phone.tap(item('Marcar como lida'));
  await laptop.hover('textarea');
  await lists(laptop, 'Favourites: ala-c | Private conversations: Tadeu | Channels: ala-b');
});

test('a long list leads to all that is unread, and to a draft in a thread', async (context) => {
  const channels = Array.from({ length: 30 }, (_, n) => `setor-${n}`);
  const [me, mate] = await team(['Valquiria', 'Wanderley'], []);
  const page = await comeBack(context, 'Valquiria', LAPTOP);
  for (const service of ['channel', 'join']) await request(page, channels.map((channel) => ({ service, channel })), 2);
  for (const channel of ['setor-1', 'setor-2']) await me.ask('notify', { channel, level: 'none' });
  const { index: root } = await me.ask('publish', { channel: 'setor-0', message: 'Who comes?' });
  for (const [n, message, reply_to] of [[0, 'I do', root], [29, 'News'], [2, '@Valquiria look'], [1, 'Noise']]) {
    await mate.ask('join', { channel: channels[n] });
    await mate.ask('publish', { channel: channels[n], message, reply_to });
  }
  await page.waitForSelector(`${row('setor-2')}:has(.calls) + li a[title=setor-1]:not(.unread) .badge`, { state: 'attached' });
  await eventually(async () => assert.equal(await page.locator('papo-sidebar a[title^=setor-]').count(), channels.length));
  await page.waitForSelector('.places [href="#/novidades"]:has-text("2 new")');
  await page.waitForSelector('.edge.down:has-text("2 unread · 1 for you")');
  await inspect(page, 'sidebar-long');
  await page.click('.edge.down');
  await page.waitForSelector('a[title=setor-2]:focus');
  await page.waitForSelector('.edge.down', { state: 'hidden' });
  await page.waitForSelector('.edge.up:has-text("1 unread")');

  await page.keyboard.press('Control+k');
  assert.deepEqual((await page.locator('dialog [role=option] .name').allTextContents()).slice(0, 3), ['setor-2', 'setor-0', 'setor-29']);
  await page.keyboard.press('Escape');
  await gone(page, 'dialog');

  await page.click(`${row('setor-0')} a`);
  await page.fill(`${PANEL} textarea`, 'Then bring');
  await page.keyboard.press('Alt+Shift+ArrowDown');
  await isAt(page, '#/c/setor-29');
  await go(page, '#/c/setor-3');
  await page.keyboard.press('Shift+Escape');
  await gone(page, 'papo-sidebar .badge');
  await page.click(`${row('setor-0')} [aria-label=Draft]`);
  assert.equal(await page.inputValue(`${PANEL} textarea`), 'Then bring');
});
