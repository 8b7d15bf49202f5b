/** Slack's everyday commands, and `+:eyes:`. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inviteAdmin } from '../chat.mjs';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { network } from '../network.mjs';
import { eventually, go, PHONE, say, texts } from '../people.mjs';
import { act, address, arrive, ask, conclude, gone, meet, message, PANEL, reply } from '../stage.mjs';

const FIELD = 'papo-composer textarea';
const isUsedUp = (page) => eventually(async () => assert.equal(await page.inputValue(FIELD), ''));

async function run(page, text, notice) {
  await say(page, text);
  await page.waitForSelector(`.notice:has-text("${notice}")`);
  await isUsedUp(page);
}

async function refuse(page, text, why) {
  await say(page, text);
  await page.waitForSelector(`.writing .error:has-text("${why}")`);
  assert.equal(await page.inputValue(FIELD), text);
}

async function dismiss(page, selector) {
  await page.waitForSelector(`dialog ${selector}`);
  await page.click('dialog header button');
  await gone(page, 'dialog');
}

test('the habits of Slack lead to what Papo has, and none is published', async (context) => {
  const desk = await arrive(context, 'Stewart', { locale: 'en' });
  const phone = await arrive(context, 'Hábito Velho', PHONE);
  const helper = await Account.registerWith({ user: 'Habituado', invitation: inviteAdmin() });
  await meet('old habits', desk, phone);

  await desk.fill(FIELD, '/re');
  await desk.waitForSelector('.suggestions [aria-selected=true]:has-text("/remind")');
  await run(desk, '/remind me to call @Hábito Velho in 20 minutes', 'Reminder set');
  await run(phone, '/lembrar de regar amanhã às 15h', 'Lembrete marcado');
  await refuse(desk, '/remind me to stand up every other Monday', 'how this repeats');
  await say(desk, '/remind me to resign some day');
  await desk.waitForSelector('dialog:has-text("could not tell")');
  await inspectInBothSizes(desk, 'commands-reminder');
  await dismiss(desk, '[name=reminder]');
  assert.equal(await desk.inputValue(FIELD), '/remind me to resign some day');
  await say(desk, '/remind #old habits to vote in 2 days');
  await conclude(desk);
  await desk.waitForSelector('.notice:has-text("is scheduled")');
  const { messages } = await ask(desk, 'scheduled');
  assert.deepEqual(messages.map(({ channel, dst, message }) => [channel ?? dst, message]), [['Stewart', 'call @Hábito Velho'], ['old habits', 'vote']]);

  await run(desk, '/status :palm_tree: Away until Monday', 'Your status');
  await eventually(async () => {
    const { text, until } = await phone.$eval('papo-chat', ({ client }) => client.people.statusOf('Stewart'));
    assert.deepEqual([text, !!until], ['🌴 Away', true]);
  });
  await run(desk, '/status clear', 'cleared');
  await run(phone, '/away', 'Ausente');
  await run(phone, '/ausente', 'apagado');
  await run(desk, '/dnd 30m', 'paused until');
  await refuse(desk, '/dnd a while', 'for how long');
  await run(desk, '/dnd off', 'on again');
  await say(phone, '/pausar');
  await phone.waitForSelector('dialog papo-pause');
  await inspect(phone, 'commands-pause');
  await dismiss(phone, '[name=hour]');
  await run(desk, '/mute', 'is muted');
  assert.deepEqual((await ask(desk, 'full_preferences')).conversations, [{ channel: 'old habits', level: 'none' }]);
  await run(desk, '/mute #Old Habits', 'not muted');
  await run(desk, '/star', 'is a favourite');
  await refuse(desk, '/who broke it', 'nothing after');
  await refuse(phone, '/archive', 'permissão');
  for (const [text, shown] of [['/who', '[name=remove]'], ['/status', '[name=status]'], ['/remind list', ':text("vote")'], ['/rename new', '[name=title]']]) {
    await say(desk, text);
    await dismiss(desk, shown);
  }

  await refuse(desk, '+:eyes:', 'no message');
  await say(phone, 'Shipped');
  await desk.waitForSelector(message('Shipped'));
  await desk.fill(FIELD, '');
  await desk.type(FIELD, '+:tada');
  await desk.waitForSelector('.suggestions :text("🎉")');
  await say(phone, 'Bad news');
  await desk.waitForSelector(message('Bad news'));
  await desk.type(FIELD, ':\n');
  await phone.waitForSelector(`${message('Shipped')} .reaction:has-text("🎉")`);
  await refuse(desk, '+:habit:', 'no emoji');
  const file = await helper.upload('habit.png');
  await helper.ask('add_emoji', { name: 'habit', file });
  await say(desk, '+:habit:');
  await phone.waitForSelector(`${message('Bad news')} .reaction img`);
  await helper.ask('remove_emoji', { file });
  await act(desk, message('Shipped'), 'reply');
  await desk.waitForSelector(message('Shipped', PANEL));
  for (const text of ['+🎉', '+👀']) await reply(desk, text);
  await phone.waitForSelector(`${message('Shipped')} .reaction:has-text("👀")`);
  assert.equal(await phone.locator(`${message('Shipped')} .reaction:has-text("🎉")`).count(), 1);
  await reply(desk, '/unmute');
  await desk.waitForSelector('[name=follow]:has-text("Unfollow")');

  await helper.ask('bot', { name: 'uptime' });
  await helper.ask('command', { bot: 'uptime', name: 'status', description: 'Checks the servers' });
  const bot = Account.ofToken((await helper.ask('token', { bot: 'uptime', name: 'uptime' })).token);
  await phone.fill(FIELD, '/status');
  await eventually(async () => assert.match((await phone.locator('.suggestions .hint').allTextContents()).join('\n'), /^.*Checks the servers$/));
  await say(phone, '/status web');
  await eventually(async () => assert.equal((await bot.ask('bot_events', { since: 0, interactions_only: true })).events.length, 1));
  await helper.ask('command', { bot: 'uptime', name: 'status', remove: true });
  assert.deepEqual(await texts(phone), ['Shipped', 'Bad news']);

  await say(desk, '/dm Habituado hello');
  await desk.waitForSelector(message('hello'));
  await say(desk, '/close');
  await gone(desk, 'papo-sidebar :text("Habituado")');
  await go(desk, '#/p/Stewart');
  await say(desk, '/msg #old habits Goodbye');
  for (const page of [phone, desk]) await page.waitForSelector(message('Goodbye'));
  await say(desk, '/kick @Hábito Velho');
  await conclude(desk);
  await gone(phone, FIELD);
});

test('without a network, a reminder waits like a scheduled message, and other commands are refused', async (context) => {
  const net = await network(address);
  context.after(net.close);
  const page = await arrive(context, 'Lembrada', { locale: 'en' }, net.address);
  await meet('tunnel habits', page);
  net.cut();
  await page.waitForSelector('.connection:not(:empty)');
  await refuse(page, '/deploy now', 'could not reach the chat');
  await say(page, '/remind me to water the ferns in 2 hours');
  await isUsedUp(page);
  await page.waitForSelector('papo-unsent:has-text("1 action is waiting")');
  net.restore();
  await gone(page, '[name=show-waiting]');
  await say(page, '/remind list');
  await page.waitForSelector('dialog :text("water the ferns")');
});
