/** Lists, pickers and suggestions. The same story is told in a chat that a page holds whole, and in a large one over a slow link. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspectInBothSizes } from '../inspect.mjs';
import { network } from '../network.mjs';
import { startAtTerminal, visit } from '../new-chat.mjs';
import { eventually, go, join, LANGUAGES, request } from '../people.mjs';
import { slowLink } from '../slow-link.mjs';
import { arrive, ask, gone, message, openDetails, useTool } from '../stage.mjs';

const ENGLISH = { locale: 'en' };
const t = LANGUAGES.en;
const CHATS = [
  { size: 'small', people: 160, channels: 110, members: 110, roundTrip: 0 },
  { size: 'large', people: 800, channels: 300, members: 250, roundTrip: 150 },
];
const NAMED = { u7731: 'Zuzana Nova', u7732: 'Ana Beatriz Souza Lima', u7733: 'Zuleica Gone', u7734: 'Olga Outside' };

const numbered = (prefix, count) => Array.from({ length: count }, (_, n) => `${prefix}${n}`);
const namesIn = (page, list) => page.locator(`${list} [role=option]:not([data-kind=search]) .name`).allTextContents();
const valuesOf = (page, attribute) => page.$$eval(`li[${attribute}]`, (rows, name) => rows.map((row) => row.getAttribute(name)), attribute);

/** Returns the page of Ana, who has made the people and the channels. Zuleica is deactivated, and only Olga is not in `general`. */
async function found(context, { people, channels, members }) {
  const ana = await visit(context, await startAtTerminal(context, '--registration open'), ENGLISH);
  await ana.fill('[name=user]', 'Ana');
  await ana.fill('[name=password]', 'uma senha comprida');
  await ana.keyboard.press('Enter');
  await ana.fill('[name=team-name]', 'Obras Lima');
  await ana.keyboard.press('Enter');
  await ana.click('[name=finish]');
  await ana.waitForSelector('papo-conversation h1:has-text("general")');
  await request(ana, [...numbered('worker', people), ...Object.keys(NAMED)].map((name) => ({ service: 'provision', name })));
  await request(ana, [
    ...numbered('room-', channels).map((channel) => ({ service: 'channel', channel })),
    ...[...numbered('worker', members), 'u7731', 'u7732', 'u7733'].map((user) => ({ service: 'invite', channel: 'general', user })),
    ...Object.entries(NAMED).map(([user, display_name]) => ({ service: 'display_name', user, display_name })),
  ]);
  await ask(ana, 'deactivate', { user: 'u7733' });
  await ask(ana, 'hook', { channel: 'general', name: 'alerts' });
  return ana;
}

/** Checks that a list shows the beginning of `all` and counts the rest, and follows it to its end. */
async function readToTheEnd(all, { shown, note, showMore }) {
  for (let count = 0; count < all.length;) {
    if (count) await showMore();
    count = await eventually(async () => {
      const names = await shown();
      assert.ok(names.length > count);
      assert.deepEqual(names, all.slice(0, names.length));
      assert.equal(await note(), names.length < all.length ? t.about.more(all.length - names.length) : '');
      return names.length;
    });
  }
}

const readPicker = (page, list, all) => readToTheEnd(all, {
  shown: () => namesIn(page, list),
  note: () => page.textContent(`${list} .note [role=status]`),
  showMore: () => page.$eval(`${list} [role=listbox]`, (options) => options.scrollTo(0, options.scrollHeight)),
});

const readRows = (page, list, attribute, all) => readToTheEnd(all, {
  shown: () => valuesOf(page, attribute),
  note: () => page.textContent(`${list} .list-note`),
  showMore: () => page.click(`${list} [name=more]`),
});

async function closeDialog(page) {
  await page.keyboard.press('Escape');
  await gone(page, 'dialog');
}

for (const chat of CHATS) {
  const { size, roundTrip } = chat;
  const workers = numbered('worker', chat.people);
  const rooms = numbered('room-', chat.channels);

  test(`lists, pickers and suggestions search, count and page in a ${size} chat`, async (context) => {
    const ana = await found(context, chat);
    const net = await network(new URL(ana.url()).origin);
    const link = await slowLink(net.address, { roundTrip, bitsPerSecond: 100e6 });
    context.after(() => [link, net].forEach((relay) => relay.close()));
    const bia = await arrive(context, 'Bia', ENGLISH, link.address);
    await join(bia, 'general');
    // The screens are the same in both chats, and inspecting them is slow.
    const look = (name) => size === 'large' && inspectInBothSizes(bia, `finding-${name}`);

    await context.test('Enter and Tab wait for the suggestions, and what is typed meanwhile follows them', async () => {
      const type = (text) => bia.keyboard.type(text);
      await bia.focus('textarea');
      await type('Ask @zuz\n');
      await type('and @Ana Beatriz Souza L');
      await bia.keyboard.press('Tab');
      await type(`in #room-${chat.channels - 1}0`);
      await eventually(async () => assert.match(await bia.inputValue('textarea'), /0$/));
      await bia.keyboard.press('Backspace');
      await type(' or @nobody\nnext');
      await bia.waitForSelector(message(`Ask @Zuzana Nova and @Ana Beatriz Souza Lima in #room-${chat.channels - 1} or @nobody`));
      await eventually(async () => assert.equal(await bia.inputValue('textarea'), 'next'));
      // The second word only begins a word of a name, so it is the rest of the sentence.
      await type(' is #room 1\n');
      await bia.waitForSelector(message('next is #room 1'));
    });

    await context.test('suggestions leave out deactivated people, and mark outsiders', async () => {
      for (const [typed, name, hint] of [['@zu', 'Zuzana Nova', '@u7731'], ['@olga', 'Olga Outside', t.composer.notHere]]) {
        await bia.fill('textarea', typed);
        await bia.waitForSelector(`.suggestions [role=option]:only-child:has-text("${name}"):has-text("${hint}")`);
      }
      await bia.fill('textarea', '');
    });

    await context.test('the switcher skips nobody', async () => {
      await bia.keyboard.press('Control+k');
      await bia.fill('.picker input', 'r');
      await bia.waitForSelector('.picker .note [name=more]');
      await look('switcher');
      await readPicker(bia, '.picker', [...rooms, 'general', NAMED.u7732, ...workers]);
      await closeDialog(bia);
    });

    await context.test('the lists of people and channels lead on to their ends', async () => {
      await go(bia, '#/pessoas');
      await readRows(bia, 'main', 'data-user', ['Ana', 'u7732', 'Bia', 'u7734', ...workers, 'u7731']);
      await go(bia, '#/canais');
      await readRows(bia, 'main', 'data-channel', ['general', ...rooms]);
      await bia.fill('main [name=filter]', 'room 10');
      await eventually(async () => assert.equal((await valuesOf(bia, 'data-channel'))[0], 'room-10'));
    });

    await context.test('the members mark who is deactivated, and only outsiders can be added', async () => {
      await join(bia, 'general');
      await openDetails(bia, 'members');
      await readToTheEnd(['Ana', 'u7732', 'Bia', ...workers.slice(0, chat.members), 'u7733', 'u7731'], {
        shown: () => bia.$$eval('.members [data-user]', (rows) => rows.map(({ dataset }) => dataset.user)),
        note: () => bia.textContent('papo-members .list-note'),
        showMore: () => bia.click('papo-members [name=more]'),
      });
      await bia.fill('papo-members [name=filter]', 'zu');
      await bia.waitForSelector('.members li:first-child [data-user=u7733] .deactivated-tag');
      await look('members');
      await bia.click('[name=add-member]');
      await readPicker(bia, '.person-input', [NAMED.u7734, ...workers.slice(chat.members)]);
      await look('add');
      await bia.fill('[name=invite]', 'olga outside');
      await bia.keyboard.press('Enter');
      await gone(bia, '.person-input');
      await bia.fill('papo-members [name=filter]', 'olga');
      await bia.waitForSelector('.members [data-user=u7734]');
      await bia.fill('papo-members [name=filter]', '');
      await closeDialog(bia);
    });

    await context.test('a group shows an outsider by name, and is searched by its members', async () => {
      await ask(ana, 'display_name', { user: 'worker150', display_name: 'Rita Far' });
      const { channel } = await ask(ana, 'group', { users: ['Bia', 'u7731'] });
      await ask(ana, 'publish', { channel, message: 'Has @worker150 seen the budget?' });
      await go(bia, `#/c/${channel}`);
      await bia.waitForSelector(message('Has @Rita Far seen'));
      await useTool(bia, 'search-here');
      await eventually(async () => assert.equal(await bia.inputValue('[name=query]'), 'in:@Ana,@u7731 '));
      await bia.keyboard.type('budget\n');
      await bia.waitForSelector('.hits .words:has-text("Has @Rita Far seen")');
    });

    await context.test('the search offers webhooks and deactivated people as authors', async () => {
      for (const [typed, filter] of [['aler', 'from:@alerts'], ['zuleica', 'from:@u7733']]) {
        await bia.fill('[name=query]', '');
        await bia.click('.filters [name=from]');
        await bia.keyboard.type(`${typed}\n`);
        await bia.waitForSelector(`.outcome:text-is("${t.search.nothing(filter)}")`);
      }
    });

    await context.test('without a connection, the lists show what the tab holds, and say so', async () => {
      net.cut();
      for (const [route, row] of [['#/pessoas', '[data-user=Ana]'], ['#/canais', '[data-channel=general]']]) {
        await go(bia, route);
        await bia.waitForSelector(`main:has(li${row}) .list-note:has-text("${t.search.listOffline}")`);
      }
      await bia.fill('main [name=filter]', 'gen');
      await look('offline');
    });
  });
}
