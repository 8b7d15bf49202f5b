/** Nothing happens against the user's last decision: not after Cancel, not unseen later, and not twice. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { network } from '../network.mjs';
import { eventually, go, LANGUAGES, PHONE, WIDE } from '../people.mjs';
import { address, ask, comeBack, gone, message, openDetails, SCREENS } from '../stage.mjs';

const QUESTION = 'dialog.small';
const waits = (stage) => `.slow-write [data-stage=${stage}]`;

/** The owner of a channel, on a page behind a network that can fail. */
async function begin(context, channel, screen) {
  const account = await Account.register(`${channel}-lia`);
  for (const service of ['channel', 'join']) await account.ask(service, { channel });
  await account.ask('publish', { channel, message: 'A year of work' });
  const net = await network(address);
  context.after(net.close);
  const page = await comeBack(context, account.user, screen, net.address);
  await go(page, `#/c/${channel}`);
  await page.waitForSelector(message('A year of work'));
  /** Lets the network work again, with all that it has held back. A write that is stored afterwards comes after anything that waited. */
  const revive = async () => {
    net.restore({ revives: true });
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await eventually(() => ask(page, 'pause', { seconds: 0 }));
  };
  const prepareDeletion = async () => {
    await page.click('[name=delete_channel]');
    await page.fill(`${QUESTION} input`, channel);
  };
  /** Makes the network fail just as a request for this service leaves the page. */
  const failAt = async (service, fail) => {
    await page.exposeFunction('fail', fail);
    await page.evaluate((service) => {
      const { send } = WebSocket.prototype;
      WebSocket.prototype.send = function (text) {
        if (JSON.parse(text).service !== service) return send.call(this, text);
        WebSocket.prototype.send = send;
        return void window.fail().then(() => send.call(this, text));
      };
    }, service);
  };
  const members = () => account.ask('about', { channel }).then(({ users }) => users, ({ reason }) => reason);
  await openDetails(page, 'settings');
  return { account, net, page, revive, prepareDeletion, failAt, members };
}

for (const screen of SCREENS) {
  const { locale } = screen;
  const t = LANGUAGES[locale];

  test(`a deletion is refused without a network, and is cancelled on a silent one (${locale})`, async (context) => {
    const { account, net, page, revive, prepareDeletion, members } = await begin(context, `keep-${locale.toLowerCase()}`, screen);
    await prepareDeletion();
    net.cut();
    await page.waitForSelector(`.connection:has-text("${t.status.offline}")`);
    await page.click(`${QUESTION} .danger`);
    await page.waitForSelector(`${QUESTION} .error:text-is("${t.errorText({ reason: 'offline' })}")`);
    await page.click(`${QUESTION} [data-cancels]`);
    await revive();

    for (const close of [() => page.click(`${QUESTION} [data-cancels]`), () => page.keyboard.press('Escape'), () => page.goBack()]) {
      await prepareDeletion();
      net.silence();
      await page.click(`${QUESTION} .danger`);
      await page.waitForSelector(`${QUESTION} ${waits('preparing')}`);
      await close();
      await gone(page, QUESTION);
      await revive();
      assert.deepEqual(await members(), [account.user]);
    }

    await page.click('[name=leave]');
    net.silence();
    await page.click(`${QUESTION} .danger`);
    await page.click('[name=cancel-write]');
    await page.waitForSelector(`.notice:text-is("${t.errorText({ reason: 'cancelled' })}")`);
    await revive();
    assert.deepEqual(await members(), [account.user]);
  });

  test(`a deletion that is on its way offers no Cancel, and is withdrawn when its connection ends (${locale})`, async (context) => {
    const { account, net, page, revive, prepareDeletion, failAt, members } = await begin(context, `doubt-${locale.toLowerCase()}`, screen);
    await prepareDeletion();
    await failAt('delete_channel', net.silence);
    await page.click(`${QUESTION} .danger`);
    await page.waitForSelector(waits('sent'));
    assert.ok(await page.isDisabled(`${QUESTION} [data-cancels]`));
    await inspect(page, `write-sent-${locale}`);
    net.cut();
    await page.click(`${QUESTION} header button`);
    await gone(page, QUESTION);
    await page.keyboard.press('Escape');
    await page.waitForSelector(`body > ${waits('unsure')}`);
    await inspectInBothSizes(page, `write-unsure-${locale}`);
    await revive();
    await page.waitForSelector(`.notice:text-is("${t.errorText({ reason: 'withdrawn' })}")`);
    await gone(page, waits('unsure'));
    assert.deepEqual(await members(), [account.user]);
  });
}

test('the page says so if a dialog was closed too late', async (context) => {
  const { account, net, page, revive, failAt } = await begin(context, 'late', { ...WIDE, locale: 'en' });
  await page.click('[name=rename]');
  await page.fill(`${QUESTION} input`, 'later');
  await failAt('rename', net.silence);
  await page.keyboard.press('Enter');
  await page.waitForSelector(waits('sent'));
  await page.keyboard.press('Escape');
  await gone(page, QUESTION);
  const told = page.waitForSelector(`.notice:text-is("${LANGUAGES.en.waiting.direct.tooLate}")`);
  await revive();
  await told;
  assert.equal((await account.ask('about', { channel: 'later' })).channel, 'late');
});

for (const [how, screen] of [['click', WIDE], ['tap', PHONE]]) {
  test(`a double ${how} marks one conversation, although the next one takes its place`, async (context) => {
    const [reader, writer] = [await Account.register(`${how}-reader`), await Account.register(`${how}-writer`)];
    for (const channel of [`${how}-a`, `${how}-b`]) {
      await writer.ask('channel', { channel });
      for (const account of [writer, reader]) await account.ask('join', { channel });
      await writer.ask('publish', { channel, message: `News of ${channel}` });
    }
    const page = await comeBack(context, reader.user, screen);
    await go(page, '#/nao-lidas');
    const marks = page.locator('.item-heading [name=mark-read]');
    await marks.nth(1).waitFor();
    const { x, y, width, height } = await marks.first().boundingBox();
    const point = { x: x + width / 2, y: y + height / 2 };
    // The events bring their own times, so a slow machine does not make two taps of them.
    const debug = await page.context().newCDPSession(page);
    const start = Date.now() / 1000;
    for (const clickCount of [1, 2]) {
      const timestamp = start + clickCount / 10;
      const press = (type) => debug.send('Input.dispatchMouseEvent', { type, ...point, button: 'left', clickCount, timestamp });
      const touch = (type, touchPoints) => debug.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp });
      await (how === 'click' ? press('mousePressed') : touch('touchStart', [point]));
      await (how === 'click' ? press('mouseReleased') : touch('touchEnd', []));
      await eventually(async () => assert.equal(await marks.count(), 1));
    }
    await page.waitForFunction(() => !document.querySelector('papo-chat').client.actions.unanswered.length);
    const { conversations } = await reader.ask('unread');
    assert.equal(conversations.filter(({ channel, unread }) => channel?.startsWith(how) && unread).length, 1);
  });
}
