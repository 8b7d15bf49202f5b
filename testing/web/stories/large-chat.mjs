/** A chat with too many people and channels for a page to hold, in a chat of its own. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { startAtTerminal, visit } from '../new-chat.mjs';
import { eventually, go, join, LANGUAGES, PHONE, request, say } from '../people.mjs';
import { act, arrive, ask, gone, informed, message, openDetails } from '../stage.mjs';

const ENGLISH = { locale: 'en' };
const numbered = (count) => Array.from({ length: count }, (_, n) => String(n).padStart(3, '0'));

/** Returns the page of Ana, who has made 520 people and 220 channels. Of the people, 250 are in `general`. */
async function found(context) {
  const ana = await visit(context, await startAtTerminal(context, '--registration open'), ENGLISH);
  await ana.fill('[name=user]', 'Ana');
  await ana.fill('[name=password]', 'uma senha comprida');
  await ana.keyboard.press('Enter');
  await ana.fill('[name=team-name]', 'Obras Lima');
  await ana.keyboard.press('Enter');
  await ana.click('[name=finish]');
  await ana.waitForSelector('papo-conversation h1:has-text("general")');
  await request(ana, numbered(520).map((n) => ({ service: 'provision', name: `p${n}` })));
  await request(ana, [
    ...numbered(220).map((n) => ({ service: 'channel', channel: `room-${n}` })),
    ...numbered(250).map((n) => ({ service: 'invite', channel: 'general', user: `p${n}` })),
    ...Object.entries({ p240: 'Zoé Prado', p510: 'Ulla Braga', p511: 'Rui Lima', p512: 'Rui L1ma' })
      .map(([user, display_name]) => ({ service: 'display_name', user, display_name })),
  ]);
  await ask(ana, 'channel', { channel: 'zebras' });
  return ana;
}

const options = (page) => page.locator('[role=option]:not([data-kind=search]) .name').allTextContents();

test('in a large chat, a page finds everybody and every channel, but fetches only what it shows', async (context) => {
  const ana = await found(context);
  const bia = await arrive(context, 'Bia', ENGLISH, new URL(ana.url()).origin);
  await join(bia, 'general');
  await bia.waitForFunction(() => JSON.parse(Object.entries(localStorage).find(([key]) => key.endsWith('state'))?.[1] ?? '{}').hasManyPeople);
  const asked = [];
  bia.on('websocket', (socket) => socket.on('framesent', ({ payload }) => asked.push(JSON.parse(payload).service)));
  await bia.reload();
  await informed(bia);

  await context.test('a message shows its author, its mentions and its channels', async () => {
    await ask(ana, 'profile', { display_name: 'Ana Souza' });
    await ask(ana, 'publish', { channel: 'general', message: 'Ask @p240 in #zebras, please' });
    await bia.waitForSelector(`${message('Ask @Zoé Prado in')}:has(a.channel:text-is("#zebras"))`);
    await bia.waitForSelector('article:has-text("Ana Souza"):has-text("Ask")');
  });

  await context.test('the switcher searches, forgives a slip, and Enter waits for its result', async () => {
    await bia.keyboard.press('Control+k');
    for (const [typed, names] of [['rui l', ['Rui L1ma (p512)', 'Rui Lima (p511)']], ['#zerbas', ['zebras']]]) {
      await bia.fill('.picker input', typed);
      await eventually(async () => assert.deepEqual(await options(bia), names));
    }
    await inspect(bia, 'large-switcher');
    await bia.fill('.picker input', 'ulla');
    await bia.keyboard.press('Enter');
    await bia.waitForSelector('papo-conversation h1:has-text("Ulla Braga")');
  });

  await context.test('suggestions tell members from others, and commands take display names', async () => {
    await join(bia, 'general');
    for (const [typed, name, hint] of [['@zoe', 'Zoé Prado', '@p240'], ['@p519', 'p519', 'not in this conversation'], ['#zeb', 'zebras', '']]) {
      await bia.fill('textarea', '');
      await bia.type('textarea', typed);
      await bia.waitForSelector(`.suggestions [role=option]:has-text("${name}"):has-text("${hint}")`);
    }
    await ask(ana, 'display_name', { user: 'p400', display_name: 'Olga de Faria' });
    await say(bia, '/invite Olga de Faria');
    await bia.waitForSelector('papo-conversation header [name=members]:has-text("253")');
  });

  await context.test('without a connection, a command does not guess whom it means', async () => {
    await bia.context().setOffline(true);
    await bia.$eval('papo-chat', ({ client }) => client.connection.stop());
    await say(bia, '/msg Ana Prado a secret');
    await bia.waitForSelector(`text=${LANGUAGES.en.errorText({ reason: 'offline' })}`);
    await bia.fill('textarea', '');
    await bia.context().setOffline(false);
    await bia.reload();
    await informed(bia);
  });

  await context.test('the members of a large channel come a page at a time', async () => {
    await openDetails(bia, 'members');
    for (const count of [100, 200, 253]) {
      await eventually(async () => assert.equal(await bia.locator('.members li').count(), count));
      if (count < 253) await bia.click('papo-members [name=more]');
    }
    await bia.fill('papo-members [name=filter]', 'prado');
    await eventually(async () => assert.deepEqual(await bia.locator('.members .name').allTextContents(), ['Zoé Prado']));
    await inspectInBothSizes(bia, 'large-members');
    await bia.fill('papo-members [name=filter]', '');
    await bia.keyboard.press('Escape');
    await gone(bia, 'dialog');
  });

  await context.test('the lists of people and channels count all, and search', async () => {
    for (const [route, rest, typed, row] of [['#/pessoas', 372, 'p518', '[data-user=p518]'], ['#/canais', 22, 'room-219', '[data-channel=room-219]']]) {
      await go(bia, route);
      await bia.waitForSelector(`.list-note:text-is("and ${rest} more")`);
      await bia.fill('main [name=filter]', typed);
      await bia.waitForSelector(`main ul.row-list > ${row}:only-child`);
      await inspectInBothSizes(bia, `large-${typed}`);
    }
  });

  await context.test('typing shows in the channel that a page has moved to', async () => {
    for (const channel of ['zebras', 'general']) {
      await join(bia, channel);
      await join(ana, channel);
      await eventually(async () => {
        await ana.type('textarea', 'a');
        assert.match(await bia.textContent('.typing'), /Ana Souza/);
      });
      await ana.fill('textarea', '');
    }
  });

  await context.test('a message is forwarded to somebody whom the page has never shown', async () => {
    await act(bia, message('Ask @Zoé Prado in'), 'forward');
    await bia.fill('[role=combobox]', 'p333');
    await bia.click('[role=option]:has-text("p333")');
    await bia.click('.forward .primary');
    await eventually(async () => assert.equal((await ask(bia, 'messages', { with: 'p333' })).messages.length, 1));
  });

  await context.test('a guest finds only the members of their channel, and nobody finds a deactivated account', async () => {
    const { invitation } = await ask(ana, 'invitation_link', { guest_of: ['general'] });
    const guest = await arrive(context, 'Cliente', PHONE, `${new URL(ana.url()).origin}/#convite=${invitation}`);
    await ask(ana, 'deactivate', { user: 'p249' });
    await guest.waitForSelector('article:has-text("Ana Souza"):has-text("Ask")');
    await guest.keyboard.press('Control+k');
    await guest.fill('.picker input', 'ulla');
    await guest.waitForSelector('.picker [aria-busy=false]');
    assert.deepEqual(await options(guest), []);
    await bia.keyboard.press('Control+k');
    for (const page of [guest, bia]) {
      await page.fill('.picker input', 'p24');
      await eventually(async () => assert.equal((await options(page)).length, 9));
      await page.keyboard.press('Escape');
    }
    await ask(ana, 'reactivate', { user: 'p249' });
  });

  await context.test('a deleted account vanishes from a page that knew it', async () => {
    await ask(ana, 'deactivate', { user: 'p240' });
    await ask(ana, 'forget', { user: 'p240' });
    await bia.waitForFunction(() => document.querySelector('papo-chat').client.people.lacks('p240'));
    assert.deepEqual(asked.filter((service) => ['people', 'users'].includes(service)), []);
    assert.ok(asked.includes('changed_lists'));
  });

  await context.test('the administration counts, filters and searches everything, but fetches only what it shows', async () => {
    await ask(ana, 'email', { user: 'p515', email: 'compras@obras.example' });
    await ask(ana, 'default_channel', { channel: 'zebras' });
    await ask(ana, 'hook', { channel: 'zebras', name: 'alerts' });
    const requests = [];
    ana.on('websocket', (socket) => socket.on('framesent', ({ payload }) => requests.push(JSON.parse(payload))));
    await ana.reload();
    await go(ana, '#/administracao/pessoas');
    await ana.waitForSelector('.list-note:text-is("and 372 more")');
    await ana.waitForSelector('[data-filter=guests] .count:text-is("1")');
    await ana.click('[data-filter=unused]');
    await ana.fill('main [name=filter]', 'compras@');
    await ana.waitForSelector('papo-account-list [data-user=p515]:only-child');

    await go(ana, '#/administracao/canais');
    await ana.click('[data-filter=default]:has(.count:text-is("2"))');
    await ana.click('[data-channel=zebras] [role=switch][aria-checked=true]');
    await ana.waitForSelector('[data-channel=general]:only-child');

    await go(ana, '#/administracao/programas');
    await ana.waitForSelector('[data-hook=alerts]');
    const isWasteful = ({ service, limit, channel }) => service === 'people' || (service === 'directory' && !limit) || (service === 'tokens' && channel);
    assert.deepEqual(requests.filter(isWasteful), []);
  });

  await context.test('the sidebar draws many channels as the reader scrolls, and always the one that is shown', async () => {
    const rows = ana.locator('papo-section li[data-id^="#"]');
    await request(ana, numbered(220).map((n) => ({ service: 'join', channel: `room-${n}` })));
    await ana.reload();
    await informed(ana);
    await join(ana, 'zebras');
    await eventually(async () => assert.equal(await rows.count(), 101));
    await ana.waitForSelector('papo-section li.shown[data-id="#zebras"]');
    for (const [channel, count] of [['room-218', 1], ['room-219', 2]]) {
      await ask(bia, 'publish', { channel, message: '@Ana look' });
      await ana.waitForSelector(`.edge.down:has-text("${LANGUAGES.en.arranging.beyond(count, count)}")`);
    }
    await ana.setViewportSize(PHONE.viewport);
    await go(ana, '#/');
    await ana.waitForSelector('.edge.down');
    await inspect(ana, 'large-sidebar');
    await eventually(async () => {
      await ana.$eval('papo-sidebar .scroller', (list) => list.scrollTo(0, list.scrollHeight));
      assert.equal(await rows.count(), 222);
    });
  });
});
