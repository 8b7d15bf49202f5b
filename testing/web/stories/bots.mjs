import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { network } from '../network.mjs';
import { act, eventually, go, PHONE, request, say } from '../people.mjs';
import { address, arrive, arriveAsAdmin, conclude, gone, MAIN, meet, message, PANEL, reply } from '../stage.mjs';

const channel = 'guinchos';
const MANIFEST = `display_information: { name: guincho }
features:
  slash_commands: [{ command: /deploy, description: Ships a version }, { command: /join, description: Joins }]
  shortcuts: [{ name: Roll back, type: global, callback_id: undo }]
settings: { socket_mode_enabled: true, event_subscriptions: { bot_events: [app_mention, link_shared] } }`;
const ASSISTANT = `features: { assistant_view: { assistant_description: Knows every release, suggested_prompts: [{ title: Status, message: What is live? }] } }
settings: { event_subscriptions: { request_url: 'https://example.org/slack/events' } }`;
const REGIONS = [{ label: 'Europe', value: 'eu' }, { label: 'Brazil', value: 'br' }];
const CONTROLS = [
  { action_id: 'yes', block_id: 'decide', label: 'Approve', style: 'primary' },
  { action_id: 'no', block_id: 'decide', label: '<b>Reject</b>', style: 'danger', confirm: { title: 'Reject it?', deny: 'Keep' } },
  { action_id: 'more', block_id: 'decide', label: 'More', style: 'overflow', options: REGIONS },
  { action_id: 'region', block_id: 'where', label: 'Region', context: 'Where it runs', options: REGIONS },
];

/** Acknowledges the one command or press that waits. @param {Account} bot @returns {Promise<object>} */
async function take(bot) {
  let events;
  await eventually(async () => {
    ({ events } = await bot.ask('bot_events', { since: 0, interactions_only: true }));
    assert.equal(events.length, 1);
  });
  await bot.ask('acknowledge', { interaction: events[0].index });
  return events[0];
}

/** The page shows the channel. @param {import('playwright').Page} page @param {Account} bot */
async function chatWithAssistant(page, bot) {
  await go(page, '#/p/guincho');
  await page.click('[name=new-chat]');
  await page.click(`${PANEL} [name=prompt]:text("Status")`);
  await gone(page, `${PANEL} [name=prompt]`);
  let start;
  await eventually(async () => {
    const { events } = await bot.ask('bot_events', { since: 0 });
    start = events.at(-2);
    assert.deepEqual([start.subscriptions, start.context, events.at(-1).about.message], [['assistant_thread_started'], channel, 'What is live?']);
  });
  const place = { with: start.user, thread: start.index };
  await bot.ask('thread_title', { target: start.index, title: 'Live versions' });
  await bot.ask('show_status', { ...place, text: 'is thinking…' });
  await page.waitForSelector(`${PANEL}:has(h1:text("Live versions")) .typing:has-text("is thinking…")`);
  await bot.ask('message', { dst: start.user, reply_to: start.index, message: 'Version 7.' });
  await gone(page, '.typing:has-text("is thinking…")');
  await bot.ask('show_prompts', { ...place, prompts: [{ title: 'Why?', message: 'Why not 8?' }] });
  await page.waitForSelector(`${PANEL} [name=prompt]:text("Why?")`);
}

test('a bot is set up on one screen, and answers commands, buttons and menus', async (context) => {
  const link = await network(address);
  context.after(() => link.close());
  const [owner, phone] = [await arriveAsAdmin(context, 'Bento Dono', { locale: 'en' }), await arrive(context, 'Bruna Clique', PHONE, link.address)];
  await meet(channel, owner, phone);

  await go(owner, '#/tokens');
  await owner.click('[name=set-up-bot]');
  await owner.fill('[name=manifest]', MANIFEST);
  await owner.waitForSelector('[data-lack=event]:has-text("link_shared")');
  await owner.click('[name=add-channel]');
  await owner.fill('.picker input', channel);
  await owner.click(`[role=option]:has(:text-is("${channel}"))`);
  await inspect(owner, 'bot-setup');
  await owner.click('[name=create]');
  const [, token, url] = /^SLACK_BOT_TOKEN=xoxb-(papo_\w+)\nSLACK_APP_TOKEN=xapp-\1\nSLACK_API_URL=(.*)$/.exec(await owner.textContent('.variables pre'));
  assert.equal(url, `${address}/api/`);
  await owner.waitForSelector('.result .error:has-text("/join: Papo itself")');
  await owner.fill('[name=command-name]', '/2FA');
  await owner.click('[name=add-command]');
  await owner.waitForSelector('[data-command="2fa"]');
  const bot = Account.ofToken(token);
  for (const name of ['events:message.im', 'escaped_commands:2fa', 'addresses']) await owner.check(`[name="${name}"]`);
  await eventually(async () => {
    const [{ events, shortcuts, escaped_commands, addresses }] = (await bot.ask('apps', { bot: 'guincho' })).apps;
    assert.deepEqual([events, shortcuts[0].name, escaped_commands, addresses], [['app_mention', 'message.im'], 'Roll back', ['2fa'], true]);
  });

  await phone.fill('textarea', '/de');
  await phone.waitForSelector('[role=option]:has-text("guincho · Ships a version")');
  await say(phone, '/2fa 123');
  await phone.waitForSelector('.interactions :is([data-state=waiting], [data-state=slow])');
  const command = await take(bot);
  assert.deepEqual([command.name, command.text, command.channel], ['2fa', '123', channel]);
  await gone(phone, '.interactions p');
  await bot.ask('show_ephemeral', { interaction: command.index, id: 1, message: 'Is that **you**?', controls: JSON.stringify(CONTROLS.slice(0, 1)) });
  await phone.tap('.ephemeral:has(strong) [data-control=yes]');
  assert.equal((await take(bot)).ephemeral, 1);

  const { index: target } = await bot.ask('publish', { channel, message: 'Ship it? [button: Approve]' });
  await bot.ask('controls', { target, caption: 'Ship it?', controls: JSON.stringify(CONTROLS) });
  await phone.tap('[data-control=region]');
  await phone.tap('.menu button:has-text("Brazil")');
  assert.equal((await take(bot)).control.options[0].value, 'br');
  await phone.waitForSelector('[data-control=region]:has-text("Brazil")');
  assert.equal(await phone.textContent(`${message('Ship it?')} .text`), 'Ship it?');

  await bot.ask('listen', { keep_position: true });
  await phone.tap('[data-control=no]:has-text("<b>")');
  await phone.waitForSelector('dialog :focus:text("Keep")');
  await phone.tap('dialog .danger');
  await phone.waitForSelector('.interactions :is([data-state=waiting], [data-state=slow]):has-text("Reject")');
  await owner.keyboard.press('Escape');
  await owner.click('[data-bot=guincho] button');
  await owner.waitForSelector(`papo-bot-channels button:has-text("${channel}")`);
  await owner.fill('[name=manifest]', ASSISTANT);
  await owner.waitForSelector('.relay pre:text-is("papo relay http://localhost:3000/slack/events")');
  await owner.click('[name=adopt]');
  await owner.waitForSelector('papo-manifest :text("is applied")');
  await owner.click('[name=skip]');
  await conclude(owner);
  await phone.waitForSelector('.interactions [data-state=expired]');
  await inspect(phone, 'bot-controls-phone');
  await phone.tap('.ephemeral [name=dismiss]');
  await gone(phone, '.ephemeral');

  link.cut();
  await say(phone, '/deploy late');
  await phone.waitForSelector('.writing .error:has-text("/deploy não foi enviado")');
  assert.equal(await phone.inputValue('textarea'), '/deploy late');
  link.restore();

  await owner.keyboard.press('Escape');
  await gone(owner, 'dialog');
  await owner.fill('[data-creates=read_token] input', 'assistant');
  await owner.click('[data-creates=read_token] button');
  const assistant = Account.ofToken(await owner.inputValue('[name=secret]'));
  await eventually(() => assert.rejects(assistant.ask('publish', { channel, message: '.' }), { reason: 'read_only_token' }));
  await owner.click('[name=done]');
  await owner.waitForSelector('papo-tokens li:has-text("only reads")');

  await owner.click(`papo-sidebar a:has-text("${channel}")`);
  await act(owner, message('Ship it?'), 'reply');
  await reply(owner, '/deploy now');
  const inThread = await take(bot);
  assert.equal(inThread.text, 'now');
  await bot.ask('show_ephemeral', { interaction: inThread.index, message: 'On its way' });
  await owner.waitForSelector(`${PANEL} .ephemeral`);
  assert.equal(await owner.locator(`${MAIN} .ephemeral`).count(), 0);

  await owner.press(`${PANEL} [data-control=region]`, 'Enter');
  await owner.press('.menu :focus', 'Enter');
  await take(bot);
  await bot.ask('edit', { target, message: 'In Europe?' });
  await bot.ask('controls', { target, controls: JSON.stringify(CONTROLS.slice(0, 1)) });
  await owner.waitForSelector(`${message('In Europe?', PANEL)}:focus`);
  await request(owner, [{ service: 'archive', channel }]);
  await owner.waitForSelector(`${PANEL} [data-control=yes]:disabled`);
  await chatWithAssistant(owner, bot);
  // Later stories would be offered its commands.
  await request(owner, [{ service: 'forget', user: 'guincho' }]);
});
