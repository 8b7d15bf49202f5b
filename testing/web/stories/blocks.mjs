import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inviteAdmin } from '../chat.mjs';
import { inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { eventually } from '../people.mjs';
import { address, arrive, meet } from '../stage.mjs';

const channel = 'blocos';
const plain = (text) => ({ type: 'plain_text', text });
const mrkdwn = (text) => ({ type: 'mrkdwn', text });
const options = (...labels) => labels.map((label) => ({ text: plain(label), value: label.toLowerCase() }));
const input = (block_id, element, keys) => ({ type: 'input', block_id, label: plain(block_id), element: { action_id: block_id, ...element }, ...keys });
const control = (id) => `[data-control=${id}]`;

const STAGES = { type: 'static_select', action_id: 'stage', placeholder: plain('Stage'), options: options('Staging', 'Production') };
const BLOCKS = [
  { type: 'header', text: plain(':rocket: Release <b>2.4</b>') },
  { type: 'section', block_id: 'where', text: mrkdwn('*Ready* for <@Bela Blocos>'), fields: [mrkdwn('*Commits*\n14'), mrkdwn('*Risk*\nLow')], accessory: STAGES },
  input('Notes', { type: 'plain_text_input', multiline: true }, { optional: true, hint: plain('For the log of changes') }),
  input('Reviewers', { type: 'multi_users_select' }),
  input('Ticket', { type: 'external_select', min_query_length: 2 }),
  input('Replicas', { type: 'number_input', max_value: '9' }, { dispatch_action: true }),
];
const ACTIONS = [
  { type: 'checkboxes', action_id: 'steps', options: options('Migrate', 'Announce') },
  { type: 'datepicker', action_id: 'day', initial_date: '2027-03-01' },
  { type: 'button', action_id: 'ship', text: plain('Ship'), style: 'primary' },
];
const attachments = [{ color: 'good', blocks: [{ type: 'actions', block_id: 'do', elements: ACTIONS }, { type: 'context', elements: [mrkdwn('Build `812`')] }] }];

/** @param {string} token @param {string} method of Slack's @param {object} keys @returns {Promise<object>} */
async function call(token, method, keys) {
  const headers = { authorization: `Bearer xoxb-${token}`, 'content-type': 'application/json' };
  const answer = await (await fetch(`${address}/api/${method}`, { method: 'POST', headers, body: JSON.stringify(keys) })).json();
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer;
}

/** Answers the one interaction that waits. @param {Account} bot @param {object} [answer] @returns {Promise<object>} */
async function take(bot, answer) {
  let events;
  await eventually(async () => {
    ({ events } = await bot.ask('bot_events', { since: 0, interactions_only: true, with_interact: true }));
    assert.equal(events.length, 1);
  });
  await bot.ask(answer ? 'answer' : 'acknowledge', { interaction: events[0].index, ...answer });
  return events[0].interaction;
}

test('a message shows its blocks in their order, keeps what is typed, and sends all of it with a press', async (context) => {
  const page = await arrive(context, 'Bela Blocos', { locale: 'en' });
  await meet(channel, page);
  const owner = await Account.registerWith({ user: 'Dona dos Blocos', invitation: inviteAdmin() });
  await owner.ask('bot', { name: 'pedreiro' });
  const { token } = await owner.ask('token', { bot: 'pedreiro', name: 'blocks' });
  const bot = Account.ofToken(token);
  await bot.ask('join', { channel });
  await bot.ask('listen', { keep_position: true });
  const posted = await call(token, 'chat.postMessage', { channel, text: 'A release', blocks: BLOCKS, attachments });
  await page.waitForSelector('papo-blocks mark.mention');
  assert.match(await page.textContent('papo-blocks'), /^🚀 Release <b>2.4<\/b>Ready for @Bela Blocos.*Stage.*Notes.*Ship.*Build 812$/s);

  // The keys that act on a message belong to its field, and an update leaves the caret where it is.
  await page.fill(control('Notes'), 'Fast!');
  await page.keyboard.press('ArrowLeft');
  const trace = { type: 'section', text: mrkdwn('One more commit\n'.repeat(40)) };
  await call(token, 'chat.update', { channel: posted.channel, ts: posted.ts, text: 'A release', blocks: [trace, input('Tag', { type: 'url_text_input' }), ...BLOCKS], attachments });
  await page.waitForSelector('papo-blocks .folded:not(:has([data-control]))');
  await page.keyboard.type('er');

  await page.press(control('Reviewers'), 'Enter');
  await page.keyboard.type('dona dos b');
  await page.waitForSelector('[aria-selected=true]:has-text("Dona dos Blocos")');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  await page.waitForSelector(`${control('Reviewers')}:focus:has-text("Dona dos Blocos")`);

  await page.click(control('Ticket'));
  await page.fill('.picker input', 'slow');
  assert.equal((await take(bot, { options: JSON.stringify([{ label: '#7 Takes too long', value: '7' }]) })).text, 'slow');
  await page.click('[role=option]:has-text("#7")');

  await page.fill(control('Replicas'), '30');
  await page.keyboard.press('Enter');
  await page.waitForSelector('papo-blocks .error:text("The maximum is 9.")');
  await inspectInBothSizes(page, 'blocks');
  await page.fill(control('Replicas'), '3');
  await page.keyboard.press('Enter');
  assert.equal((await take(bot)).action_id, 'Replicas');

  await page.click(control('stage'));
  await page.click('.menu button:has-text("Production")');
  assert.equal((await take(bot)).action_id, 'stage');
  await page.click('.check:has-text("Announce")');
  assert.equal((await take(bot)).action_id, 'steps');
  await page.click(control('ship'));
  const { Ticket, ...values } = (await take(bot)).values;
  assert.equal(JSON.parse(Ticket.Ticket[0]).value, '7');
  assert.deepEqual(values, {
    Tag: { Tag: [] },
    where: { stage: ['production'] },
    Notes: { Notes: ['Faster!'] },
    Reviewers: { Reviewers: ['@Dona dos Blocos'] },
    Replicas: { Replicas: ['3'] },
    do: { steps: ['announce'], day: ['2027-03-01'], ship: [] },
  });

  await call(token, 'chat.postEphemeral', { channel, user: 'Bela Blocos', blocks: [{ type: 'section', text: mrkdwn('*Sure?*'), accessory: ACTIONS[2] }] });
  await page.click(`.ephemeral:has(strong) ${control('ship')}`);
  assert.equal((await take(bot)).action_id, 'ship');

  // A choice that the bot does not get is taken back.
  await page.fill(control('day'), '2027-04-01');
  await eventually(async () => {
    await owner.ask('skip_backlog', { bot: 'pedreiro' });
    assert.equal(await page.inputValue(control('day')), '2027-03-01');
  });
});

test('dates, numbers and links of an app mean the same to a reader in Brazil', async (context) => {
  const page = await arrive(context, 'Dina Datas', { locale: 'pt-BR', timezoneId: 'America/Sao_Paulo' });
  await meet('vencimentos', page);
  const owner = await Account.registerWith({ user: 'Dona das Datas', invitation: inviteAdmin() });
  await owner.ask('bot', { name: 'agenda' });
  const { token } = await owner.ask('token', { bot: 'agenda', name: 'dates' });
  const bot = Account.ofToken(token);
  await bot.ask('join', { channel: 'vencimentos' });
  await bot.ask('listen', { keep_position: true });
  const price = input('Valor', { type: 'number_input', is_decimal_allowed: true, initial_value: '2.5' }, { dispatch_action: true });
  const blocks = [{ type: 'section', text: mrkdwn('Vence em *<!date^1592222400^{date} às {time}|antes>*.') }, price];
  const root = await call(token, 'chat.postMessage', { channel: 'vencimentos', blocks });
  await page.waitForSelector('strong time:text-is("15 de junho de 2020 às 09:00")');

  assert.equal(await page.inputValue(control('Valor')), '2,5');
  await page.fill(control('Valor'), '1.500');
  await page.keyboard.press('Enter');
  await page.waitForSelector('papo-blocks .error:text("Digite um número, como 1500 ou 1,5.")');
  await page.fill(control('Valor'), '1,5');
  await page.keyboard.press('Enter');
  assert.deepEqual((await take(bot)).values, { Valor: { Valor: ['1.5'] } });

  const pathTo = ({ channel: id, ts }) => `archives/${id}/p${ts.replace('.', '')}`;
  const reply = await call(token, 'chat.postMessage', { channel: 'vencimentos', thread_ts: root.ts, text: 'Pago ontem.' });
  const text = `<https://papo.slack.com/${pathTo(reply)}|O recibo> em <https://papo.slack.com/archives/${root.channel}|datas>`;
  await call(token, 'chat.postMessage', { channel: 'vencimentos', text });
  await page.waitForSelector('papo-linked:has-text("Pago ontem.")');
  await inspectInBothSizes(page, 'dates');
  const opens = async (path, hash) => {
    await page.goto(`${address}/${path}`);
    await page.waitForFunction((wanted) => new RegExp(wanted).test(location.hash), hash);
  };
  await opens(`${pathTo(reply)}?thread_ts=${root.ts}`, '^#/c/vencimentos/t/');
  await opens(`archives/${root.channel}`, '^#/c/vencimentos$');
  await opens(pathTo(await call(token, 'chat.postMessage', { channel: '@Dina Datas', text: 'Só para você.' })), '^#/p/agenda$');

  const hidden = await call(token, 'conversations.create', { name: 'cofre-das-datas', is_private: true });
  await page.goto(`${address}/${pathTo(await call(token, 'chat.postMessage', { channel: hidden.channel.id, text: 'Segredo' }))}`);
  await page.waitForSelector(':text("Essa mensagem foi apagada, ou está numa conversa que você não pode ver")');
  assert.doesNotMatch(await page.textContent('body'), /cofre-das-datas|Segredo/);
});
