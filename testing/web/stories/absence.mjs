import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { network } from '../network.mjs';
import { eventually, go, LANGUAGES, PHONE, request, say } from '../people.mjs';
import { PushService } from '../pushes.mjs';
import { address, arrive, comeBack, informed, meet, message, openSettings, PANEL } from '../stage.mjs';

const texts = LANGUAGES['pt-BR'];
const ask = (page, ...what) => page.evaluate((what) => document.querySelector('papo-chat').client.connection.ask(...what), what);
const unreadOf = async (page) => (await ask(page, 'activity', { unread: true })).messages.map(({ message }) => message).sort();

test('a window at an empty desk reads nothing, so the phone rings', async (context) => {
  const [phone, service] = [await arrive(context, 'Iolanda', PHONE), new PushService()];
  await service.install(phone.context());
  await service.listen(context);
  await phone.reload();
  await openSettings(phone, 'notifications');
  await phone.tap(`text=${texts.notifications.turnOn}`);
  await phone.waitForSelector('papo-device[data-state=subscribed]');
  const colleague = await arrive(context, 'Jacinto');
  const tell = async (message, keys) => (await ask(colleague, 'message', { dst: 'Iolanda', message, ...keys })).index;
  const root = await tell('Bom dia');

  const desk = await comeBack(context, 'Iolanda');
  await new PushService().install(desk.context());
  await desk.context().grantPermissions(['notifications']);
  await desk.clock.install();
  await go(desk, `#/p/Jacinto/t/${root}`);
  await desk.reload();
  await informed(desk);
  await eventually(async () => assert.deepEqual(await unreadOf(phone), []));
  await desk.mouse.move(600, 300);
  await desk.evaluate(() => {
    window.reported = [];
    ServiceWorker.prototype.postMessage = ({ options, isDeserted }) => isDeserted && window.reported.push(options.body);
  });

  await desk.clock.fastForward('11:00');
  await desk.waitForSelector('.connection:empty', { state: 'attached' });
  await tell('A loja caiu');
  await tell('Ligue para mim', { reply_to: root });
  await desk.waitForSelector(message('Ligue para mim', PANEL));
  await desk.waitForSelector('.line + article:has-text("A loja caiu")');
  await desk.waitForFunction(() => document.title.startsWith('(2)') && window.reported.length === 2);
  await service.next('A loja caiu');
  await service.next('Ligue para mim');

  // None of this shows that somebody has come.
  await desk.mouse.move(600, 300);
  await desk.evaluate(() => ['focus', 'scroll', 'keydown', 'online'].forEach((name) => dispatchEvent(new Event(name))));
  await desk.reload();
  await informed(desk);
  await tell('Ainda está fora');
  await desk.waitForSelector(message('Ainda está fora'));
  await service.next('Ainda está fora');
  assert.deepEqual(await unreadOf(phone), ['A loja caiu', 'Ainda está fora', 'Ligue para mim']);

  await desk.mouse.move(640, 320, { steps: 2 });
  await eventually(async () => assert.deepEqual(await unreadOf(phone), []));
  await desk.waitForSelector('.line + article:has-text("A loja caiu")');
});

test('a silent connection is replaced after a message or a mere key, and the page says so', async (context) => {
  const net = await network(address);
  context.after(net.close);
  const [page, colleague] = [await arrive(context, 'Leonor', {}, net.address), await arrive(context, 'Martim')];
  await meet('túnel', colleague, page);

  let parts = 0;
  page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => (parts += JSON.parse(payload).event === 'part')));
  net.change();
  await say(page, 'Estou na porta');
  await colleague.waitForSelector(message('Estou na porta'));
  await page.waitForSelector(message('Estou na porta'));

  net.silence();
  await request(colleague, [{ service: 'publish', channel: 'túnel', message: 'Já vou' }]);
  await page.keyboard.press('Shift');
  await page.waitForSelector('.connection:not(:empty)');
  await inspect(page, 'silent-connection');
  net.restore();
  await page.keyboard.press('Shift');
  await page.waitForSelector(message('Já vou'));
  await page.waitForSelector('.connection:empty', { state: 'attached' });

  // A long answer may have been the reason for the silence, so the page now gets those in parts.
  await request(colleague, [{ service: 'publish', channel: 'túnel', message: `${'longe '.repeat(900)}daqui` }]);
  await page.waitForSelector(message('longe daqui'), { state: 'attached' });
  assert.ok(parts > 1);
});
