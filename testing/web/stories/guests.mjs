import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, join, LANGUAGES, logIn, open, request, say } from '../people.mjs';
import { addChip, address, arrive, arriveAsAdmin, browser, conclude, gone, LONG, manage, meet, message, openDetails, SCREENS, useTool } from '../stage.mjs';

/** @param {object} page @param {string[]} users */
const listsPeople = (page, users) =>
  eventually(async () => assert.deepEqual(await page.$$eval('[data-user]', (all) => all.map(({ dataset }) => dataset.user)), users));

const GUEST_MENU = ['people', 'new-section'];
const MEMBER_MENU = ['channels', 'people', 'invite', 'new-channel', 'new-section'];

/** Waits until the team's menu has these items. It offers what was allowed when it opened. @param {object} page @param {string[]} actions */
const hasTeamMenu = (page, actions) => eventually(async () => {
  await page.click('[name=team-menu]');
  const offered = await page.$$eval('.popup [data-action]', (all) => all.map(({ dataset }) => dataset.action));
  await page.keyboard.press('Escape');
  await gone(page, '.popup');
  assert.deepEqual(offered, actions);
});

for (const [n, options] of SCREENS.entries()) {
  const { locale } = options;
  const t = LANGUAGES[locale];
  const texts = t.accounts.guest;

  test(`a guest comes by a link, is marked, is offered only what guests can do, and leaves: ${locale}`, async (context) => {
    const [host, customer, channel] = [`Anfitriã${n}`, `Freguês${n}`, `encomenda ${n}`];
    const admin = await arriveAsAdmin(context, host, options);
    await meet(channel, admin);
    await go(admin, '#/convites');
    await admin.check('[name=guests]');
    await admin.waitForSelector(`.warning:has-text("${texts.warning}")`);
    await admin.fill('[name=uses]', '1');
    await admin.click('[name=create]');
    await admin.waitForSelector(`.error:text("${texts.needsChannel}")`);
    await addChip(admin, channel);
    await admin.fill('[name=guest_until]', '2099-03-05');
    await admin.click('[name=create]');
    const link = await admin.inputValue(`.links li:has-text("#${channel}"):has-text("2099") input`);
    await inspect(admin, `guest-link-${locale}`);

    const guest = await arrive(context, customer, options, link);
    await guest.waitForSelector(`h1[title="${channel}"]`);
    await say(guest, 'Cheguei');
    await join(admin, channel);
    await admin.waitForSelector(`${message('Cheguei')} .guest-tag`);
    await admin.fill('textarea', `@${customer.slice(0, 4)}`);
    await admin.waitForSelector('[role=option] .guest-tag');
    await useTool(admin, 'members');
    await admin.waitForSelector(`papo-members [data-user="${customer}"] .guest-tag`);
    await inspect(admin, `guest-member-${locale}`);
    await go(admin, `#/p/${customer}`);
    await admin.waitForSelector('header .guest-tag');
    await say(admin, 'Entre nós');
    await admin.waitForSelector(message('Entre nós'));

    // While a message waits, the bare address shows Activity instead of the advice for a guest without a channel.
    await go(guest, `#/p/${host}`);
    await guest.waitForSelector(message('Entre nós'));
    await guest.waitForFunction(() => !document.title.startsWith('('));
    await go(guest, '#/');
    await hasTeamMenu(guest, GUEST_MENU);
    await go(guest, '#/pessoas');
    await listsPeople(guest, [host, customer]);
    assert.equal(await guest.locator(`[href="#/canais"], [href="#/convites"], [title="${t.sidebar.browse}"]:not([hidden]), .team .primary`).count(), 0);
    await join(guest, channel);
    await openDetails(guest, 'members');
    await guest.waitForSelector(`papo-members [data-user="${host}"]`);
    assert.equal(await guest.locator('[name=add-member]').count(), 0);
    await guest.click('[data-tab=settings]');
    await guest.click('[name=leave]');
    await guest.waitForSelector(`dialog :text("${texts.leave}")`);
    await conclude(guest);
    // On a phone, leaving leads up to the screen before.
    await gone(guest, 'papo-conversation');
    await go(guest, '#/');
    await guest.waitForSelector(`papo-home :text("${texts.noChannel}")`);
    await inspect(guest, `guest-alone-${locale}`);
    await guest.click(`[title="${t.sidebar.talk}"]`);
    assert.equal(await guest.locator('[role=option] [data-icon=plus]').count(), 0);
    await guest.click(`[role=option]:has-text("${host}")`);
    await guest.waitForSelector(`${message('Entre nós')} span.author`);
    for (const page of [guest, admin]) await page.waitForSelector(`papo-composer :text("${t.errorText({ reason: 'guest_out_of_reach' })}")`);

    await request(admin, [{ service: 'invite', channel, user: customer }]);
    for (const page of [guest, admin]) await page.waitForSelector('papo-composer textarea');
    await guest.waitForSelector(`${message('Entre nós')} button.author`);
  });

  test(`a member becomes a guest and a member again, and their open page follows: ${locale}`, LONG, async (context) => {
    const [boss, user, channel] = [`Chefia${n}`, `Consultor${n}`, `consultoria ${n}`];
    const [admin, page] = [await arriveAsAdmin(context, boss, options), await arrive(context, user, { locale })];
    await meet(channel, admin, page);
    await go(admin, '#/administracao/pessoas');
    await manage(admin, user, 'makeGuest');
    await admin.waitForSelector(`dialog .warning:has-text("${texts.warning}")`);
    await inspect(admin, `make-guest-${locale}`);
    await conclude(admin);
    await gone(page, '.intro button');
    await hasTeamMenu(page, GUEST_MENU);

    await manage(admin, user, 'guestUntil');
    await admin.fill('[name=guest_until]', '2099-03-05');
    await conclude(admin);
    await admin.waitForSelector(`[data-user="${user}"]:has-text("2099") .guest-tag`);
    await inspect(admin, `guest-listed-${locale}`);
    await manage(admin, user, 'guestUntil');
    assert.equal(await admin.inputValue('[name=guest_until]'), '2099-03-05');
    await admin.fill('[name=guest_until]', '');
    await conclude(admin);
    await gone(admin, `[data-user="${user}"]:has-text("2099")`);

    await request(admin, [{ service: 'remove', channel, user }]);
    await page.waitForSelector(`papo-composer :text("${t.team.ended.removed(`#${channel}`, boss)}")`);
    await manage(admin, user, 'makeMember');
    await conclude(admin);
    await hasTeamMenu(page, MEMBER_MENU);
  });
}

test('a guest opens links for further channels, logged in or not yet, and each is used once', LONG, async (context) => {
  const [admin, user, t] = [await arriveAsAdmin(context, 'Empreiteira'), 'Eletricista', LANGUAGES['pt-BR']];
  const ask = (service, keys) => admin.evaluate((asked) => document.querySelector('papo-chat').client.connection.ask(...asked), [service, keys]);
  const linkTo = async (channel) => {
    await ask('channel', { channel });
    return `${address}/#convite=${(await ask('invitation_link', { guest_of: [channel], uses: 2 })).invitation}`;
  };
  const guest = await arrive(context, user, {}, await linkTo('obra A'));
  const button = `button:text-is("${t.logins.invitations.join(user)}")`;
  await guest.goto(`${address}/#convite=convite.999999.ab`);
  await guest.click(`form:has(h1:text("${t.logins.invitations.ended}")) [type=submit]`);
  await guest.waitForSelector('papo-chat');
  await guest.goto(await linkTo('obra B'));
  await guest.click(button);
  await guest.waitForSelector('papo-sidebar a[title="obra B"]');

  for (const [channel, choosesLogin] of [['obra C', true], ['obra D', false]]) {
    const page = await open(browser, await linkTo(channel));
    context.after(() => page.context().close());
    if (choosesLogin) await page.click(`.others :text-is("${t.login.enter}")`);
    await logIn(page, user);
    await page.waitForSelector(`papo-sidebar a[title="${channel}"]`);
  }
  const links = (await ask('invitations')).invitations.filter(({ by }) => by === 'Empreiteira');
  // The other stories share this chat.
  for (const { id } of links) await ask('revoke_invitation', { id });
  assert.deepEqual(links.map(({ used }) => used), [1, 1, 1, 1]);
});

test('a guest whose last day has passed is not only told of a wrong password, and is reactivated with a new one', LONG, async (context) => {
  const [user, t] = ['Temporário', LANGUAGES.en];
  const [admin, guest] = [await arriveAsAdmin(context, 'Zeladora', { locale: 'en' }), await arrive(context, user, { locale: 'en' })];
  // A slow machine may deliver the request after that time.
  await eventually(() => admin.evaluate((keys) => document.querySelector('papo-chat').client.connection.ask('guest', keys),
    { user, until: new Date(Date.now() + 1000).toISOString() }));
  await go(admin, '#/administracao/pessoas');
  await admin.waitForSelector(`[data-user="${user}"]:has-text("${t.team.people.removed}")`);
  await guest.reload();
  await guest.fill('[name=user]', user);
  await guest.fill('[name=password]', 'uma senha comprida');
  await guest.click('[type=submit]');
  await guest.waitForSelector(`.error:has-text("${t.logins.endedAccess}")`);
  await inspect(guest, 'guest-ended');

  await manage(admin, user, 'readmit');
  assert.ok(Date.parse(await admin.inputValue('[name=guest_until]')) > Date.now());
  await inspect(admin, 'guest-reactivation');
  await admin.fill('[name=guest_until]', '2099-03-05');
  await admin.press('[name=guest_until]', 'Enter');
  await admin.click('dialog:has([name=personal-link]) [name=done]');
  await admin.waitForSelector(`[data-user="${user}"]:has-text("2099"):not(:has-text("${t.team.people.removed}"))`);
});
