/** What the page says and offers when a message, a channel or a person has changed since the user saw it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { network } from '../network.mjs';
import { eventually, go, LANGUAGES, WIDE } from '../people.mjs';
import { act, address, comeBack, conclude, gone, MAIN, message, openDetails } from '../stage.mjs';

const t = LANGUAGES.en;
const FIELD = `${MAIN} papo-composer textarea`;

/** Somebody in a private channel of their own, on a page behind a network that can fail, and with a program as their other device. */
async function begin(context, channel) {
  const account = await Account.register(`${channel}-lia`);
  await account.ask('channel', { channel, private: true });
  const { index: target } = await account.ask('publish', { channel, message: 'We meet at 10' });
  const net = await network(address);
  context.after(net.close);
  const page = await comeBack(context, account.user, { ...WIDE, locale: 'en' }, net.address);
  await go(page, `#/c/${channel}`);
  await page.waitForSelector(message('We meet'));
  await page.waitForFunction((id) => document.querySelector('papo-chat').client.store.get(id).identity, `#${channel}`);
  const holds = (...texts) => eventually(async () => {
    const { messages } = await account.ask('messages', { channel });
    assert.deepEqual(messages.map((one) => one.message), texts);
  });
  return { account, net, page, target, holds };
}

test('a newer text stays until its editor chooses to replace it', async (context) => {
  const { account, net, page, target, holds } = await begin(context, 'agenda');
  await act(page, message('We meet'), 'edit');
  await page.fill('.editor textarea', 'We meet at 11');
  await account.ask('edit', { target, message: 'The meeting is cancelled' });
  await assert.rejects(account.ask('delete', { target, expect: { revision: target } }), { reason: 'text_changed' });
  await page.waitForSelector('.conflict:has-text("The meeting is cancelled")');
  await page.reload();
  await page.waitForSelector('.conflict');
  await page.press('.editor textarea', 'Enter');
  await page.waitForSelector(`.editor :text("${t.waiting.changed.choose}")`);
  await inspectInBothSizes(page, 'meanwhile-editor');

  net.cut();
  await page.click('[name=keep-mine]');
  await page.keyboard.press('Enter');
  await gone(page, '.editor');
  await account.ask('edit', { target, message: 'The meeting is on Friday' });
  net.restore();
  await page.keyboard.press('Shift');
  await page.waitForSelector(`${message('on Friday')} .excerpt:has-text("We meet at 11")`);
  await inspectInBothSizes(page, 'meanwhile-edit');
  await page.click('[data-action=overwrite]');
  await holds('We meet at 11');

  await openDetails(page, 'about');
  await page.click('[name=edit-subject]');
  await page.fill('dialog [name=subject]', 'Mine');
  await account.ask('subject', { channel: 'agenda', subject: 'Theirs' });
  await page.keyboard.press('Enter');
  await page.waitForSelector('dialog .error:has-text("Theirs")');
  await conclude(page);
  await page.waitForSelector('[data-part=subject]:text("Mine")');
});

test('a waiting message and a draft reach a namesake only after a question', async (context) => {
  const channel = 'hiring';
  const { account, net, page, holds } = await begin(context, channel);
  net.cut();
  await page.fill(FIELD, 'At most 90,000');
  await page.keyboard.press('Enter');
  await page.waitForSelector('article.pending');
  await page.fill(FIELD, 'And no car');
  for (const service of ['delete_channel', 'channel', 'join']) await account.ask(service, { channel });
  net.restore();
  await page.keyboard.press('Shift');
  await page.waitForSelector(`.failure:has-text("${t.errors.channel_replaced}")`);
  await page.waitForFunction(() => document.querySelector('papo-chat').client.store.get('#hiring').identity?.private === false);
  await page.press(FIELD, 'Enter');
  await page.waitForSelector(`dialog:has-text("${t.waiting.changed.otherReaders}")`);
  await inspectInBothSizes(page, 'meanwhile-draft');
  await holds();
  await conclude(page);
  await page.click('[data-action=send_anyway]');
  await conclude(page);
  await holds('And no car', 'At most 90,000');
});

test('an open dialog does not act on the next holder of a name', async (context) => {
  const first = await Account.register('board-rui');
  const { account, page } = await begin(context, 'board');
  await page.waitForFunction(() => document.querySelector('papo-chat').client.people.get('board-rui'));
  await openDetails(page, 'members');
  await page.click(`papo-members button:has-text("${t.about.invite}")`);
  await page.fill('dialog input[name=invite]', first.user);
  await first.ask('forget');
  await Account.register(first.user);
  await page.$eval('papo-chat', ({ client }) => client.people.fetch());
  await page.click('dialog.small .primary');
  await page.waitForSelector(`dialog .error:has-text("${t.errors.user_replaced}")`);
  assert.deepEqual((await account.ask('about', { channel: 'board' })).users, [account.user]);
});
