/** Scheduled messages and reminders that repeat. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextTime, timingOf } from '../../crates/web-app/page/logic/scheduled/recurrence.js';
import { reminderIn } from '../../crates/web-app/page/logic/typed/reminder.js';
import { Session } from './session.mjs';
import { Clock, Shelf } from './stand-ins.mjs';
import { en } from './texts.mjs';

process.env.TZ = 'America/New_York';
/** A Wednesday. The clocks change on the next Sunday. */
const NOW = new Date(2027, 2, 10, 10);
const MONDAYS = { weekdays: [1], time: '09:00', time_zone: 'America/New_York' };
const STORED = { event: 'answer', outcome: 'stored' };
const at = '2030-01-07T14:00:00.000Z';
const shown = (time) => time.toLocaleString('sv').slice(5, 16);

test('the next time fits the rule in its own zone, in short months and when the clocks change', () => {
  for (const [rule, after, expected] of [
    [MONDAYS, '2027-03-10T15:00Z', '2027-03-15T13:00'],
    [MONDAYS, '2027-03-15T13:00Z', '2027-03-22T13:00'],
    [{ ...MONDAYS, time_zone: 'Asia/Tokyo' }, '2027-03-14T20:00Z', '2027-03-15T00:00'],
    [{ ...MONDAYS, time_zone: 'Not/Known' }, '2027-03-10T15:00Z', '2027-03-15T13:00'],
    [{ ...MONDAYS, weekdays: [7], time: '02:30' }, '2027-03-10T15:00Z', '2027-03-14T07:30'],
    [{ ...MONDAYS, weekdays: [7], time: '01:30' }, '2027-11-06T15:00Z', '2027-11-07T05:30'],
    [{ ...MONDAYS, weekdays: [], day_of_month: 31 }, '2027-01-31T14:00Z', '2027-02-28T14:00'],
    [{ ...MONDAYS, weekdays: [], day_of_month: 1 }, '2027-12-01T14:00Z', '2028-01-01T14:00'],
  ]) assert.equal(nextTime(rule, Date.parse(after)).toISOString().slice(0, 16), expected);
});

test('a form moves its time to the first that fits, and changes the time of a rule only with its own', () => {
  new Clock().now = NOW.getTime();
  const snoozed = { at: new Date(2027, 2, 10, 10, 20), rule: MONDAYS };
  const outcome = (time, weekdays, before) => {
    const timing = timingOf(time, { weekdays }, before);
    return [shown(timing.at), timing.rule.time];
  };
  assert.deepEqual(outcome(snoozed.at, [3], { at: snoozed.at }), ['03-10 10:20', '10:20']);
  assert.deepEqual(outcome(snoozed.at, [5], { at: snoozed.at }), ['03-12 10:20', '10:20']);
  assert.equal(timingOf(snoozed.at, { weekdays: [1] }, snoozed).rule, MONDAYS);
  assert.deepEqual(outcome(new Date(2027, 2, 15, 8), [1], snoozed), ['03-15 08:00', '08:00']);
  for (const before of [snoozed, { at: new Date(2027, 2, 15, 9), rule: MONDAYS }]) assert.deepEqual(outcome(before.at, [1, 4], before), ['03-11 09:00', '09:00']);
  const later = { at: new Date(2027, 3, 5, 9), rule: MONDAYS };
  assert.deepEqual(outcome(later.at, [1, 4], later), ['04-05 09:00', '09:00']);
});

test('/remind understands repetitions in both languages', () => {
  for (const [typed, text, days, first] of [
    ['hand over on-call every Monday at 9am', 'hand over on-call', '1', '03-15 09:00'],
    ['every weekday at 4:30pm to stretch', 'stretch', '1,2,3,4,5', '03-10 16:30'],
    ['to drink at 3pm everyday', 'drink', '1,2,3,4,5,6,7', '03-10 15:00'],
    ['to run every Thursday and Monday', 'run', '1,4', '03-11 09:00'],
    ['every Sunday, Tuesday and Friday call Ana at 7pm', 'call Ana', '2,5,7', '03-12 19:00'],
    ['to back up every Sunday at midnight', 'back up', '1', '03-15 00:00'],
    ['to pay every month on the 1st', 'pay', '1st', '04-01 09:00'],
    ['to “plan the week” every Monday morning', 'plan the week', '1', '03-15 09:00'],
    ['de passar o plantão toda segunda às 9h', 'passar o plantão', '1', '03-15 09:00'],
    ['regar todas as segundas e quintas-feiras às 18h30', 'regar', '1,4', '03-11 18:30'],
    ['todo dia útil de bater o ponto', 'bater o ponto', '1,2,3,4,5', '03-11 09:00'],
    ['regar todo dia', 'regar', '1,2,3,4,5,6,7', '03-11 09:00'],
    ['pagar todo mês no dia 1', 'pagar', '1st', '04-01 09:00'],
    ['pagar todo dia 1 às 14h', 'pagar', '1st', '04-01 14:00'],
  ]) {
    const { rule, ...reminder } = reminderIn(typed, NOW, 'en');
    const found = [reminder.text, rule?.weekdays?.join() ?? `${rule?.day_of_month}st`, reminder.at && shown(reminder.at), rule?.time, !!reminder.isUnsure];
    assert.deepEqual(found, [text, days, first, first.slice(6), false], typed);
  }
});

test('/remind sets nothing by itself for a repetition that it understands in part', () => {
  for (const typed of ['run every other Monday', 'drink every 2 hours', 'pay every month on the 32nd', 'run every Monday until May', 'run every day except Sunday',
    'every day except Sunday run', 'run every Monday at 25:00', 'every Monday and every Friday run', 'pay every year']) {
    const { isRepeated, rule, isUnsure } = reminderIn(typed, NOW, 'en');
    assert.ok(isRepeated && (!rule || isUnsure), typed);
  }
});

test('the rule follows its message, even if the answer was lost in a reload', async () => {
  const shelf = new Shelf();
  const first = await Session.open(shelf);
  first.client.say('#geral', 'bom dia', undefined, [], false, { at, repeat: MONDAYS });
  assert.deepEqual([first.open('schedule')[0].repeat, first.open('repeat')], [undefined, []]);
  const second = await Session.open(shelf);
  await second.answer('receipt', { found: 101 });
  assert.deepEqual(second.open('repeat').map(({ target, rule }) => [target, rule]), [[101, MONDAYS]]);
});

test('a refused rule is reported', async () => {
  const session = await Session.open();
  const notices = [];
  session.client.notice = (text) => notices.push(text(en));
  session.client.say('#geral', 'bom dia', undefined, [], false, { at, repeat: MONDAYS });
  await session.answer('schedule', { ...STORED, index: 101 });
  await session.answer('repeat', { event: 'answer', outcome: 'refused', reason: 'cannot_repeat' });
  assert.deepEqual(notices, [`${en.repeats.notSet} ${en.errors.cannot_repeat}`]);
});

test('a reminder keeps its rule when it is snoozed, and loses it only on request', async () => {
  const session = await Session.open();
  const { saved } = session.client;
  const change = async (keys) => {
    saved.change({ id: '#geral', index: 50 }, keys, () => {});
    await session.answer('save', { ...STORED, index: 101 });
    const sent = session.open('repeat').length ? await session.answer('repeat', { ...STORED, index: 102 }) : {};
    return [sent.target, sent.rule, saved.of(50).repeats];
  };
  assert.deepEqual(await change({ remind_at: at, repeat: MONDAYS }), [50, MONDAYS, MONDAYS]);
  assert.deepEqual(await change({ remind_at: at }), [undefined, undefined, MONDAYS]);
  assert.deepEqual(await change({ remind_at: at, repeat: null }), [50, null, undefined]);
});
