/** The arguments of Slack's everyday commands. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { botCommandIn, commandIn, SHARED_WORDS, WORDS } from '../../crates/web-app/page/logic/commands.js';
import { begunIn } from '../../crates/web-app/page/logic/completion.js';
import { catalogOf } from '../../crates/web-app/page/logic/emoji.js';
import { reactionIn, withEmoji } from '../../crates/web-app/page/logic/typed/emoji.js';
import { reminderIn } from '../../crates/web-app/page/logic/typed/reminder.js';
import { endOf, momentOf } from '../../crates/web-app/page/logic/typed/times.js';
import { randomTexts } from './random-texts.mjs';
import { LANGUAGES } from './texts.mjs';

process.env.TZ = 'America/New_York';
/** A Wednesday. The clocks change on the next Sunday. */
const NOW = new Date(2027, 2, 10, 10);
const CATALOG = catalogOf([['🌴', 'palm tree', '', ['palm_tree'], []], ['👍', 'thumbs up', '', ['+1'], ['👍🏻', '👍🏽']]]);
const shown = (time) => time?.toLocaleString('sv').slice(0, 16).replace('2027-', '');

test('each suggested word has its command, and a bot may have any of them', () => {
  for (const [kind, [word]] of Object.values(LANGUAGES).flatMap((t) => Object.entries(t.everyday.commands))) assert.equal(commandIn(word).kind, kind, word);
  for (const name of Object.values(SHARED_WORDS).join(' ').split(' ')) assert.equal(botCommandIn(`/${name.toUpperCase()} a`)?.name, name);
  for (const text of ['/join a', '/remind me\n/msg ana secret']) assert.equal(botCommandIn(text), undefined, text);
  assert.equal(commandIn('/ remind me to resign').kind, 'unknown');
});

test('the help lists every command, and its examples work', () => {
  const kinds = new Set(Object.keys({ ...WORDS, ...SHARED_WORDS }).filter((kind) => kind !== 'secret'));
  for (const t of Object.values(LANGUAGES)) {
    const listed = [...Object.values({ ...t.writing.commands, ...t.everyday.commands }), t.keys.close];
    assert.deepEqual(new Set(listed.map(([word]) => commandIn(word).kind)), kinds);
    for (const [example] of Object.values(t.keys.examples)) assert.ok(kinds.has(commandIn(example).kind), example);
    for (const [first, hint] of Object.values(t.keys.times)) {
      for (const time of [first, ...hint.match(/[“„«].*?[”“»]/g).map((quoted) => quoted.slice(1, -1).trim())]) assert.ok(momentOf(time, NOW, t.locale), time);
    }
  }
});

test('moments are understood in both languages', () => {
  const moments = {
    '03-10 10:20': ['in 20 minutes', 'in 20m', 'In twenty mins.', 'daqui a 20 min', 'at 10:20'],
    '03-10 11:30': ['in 1h30', 'in 1.5 hours', 'in an hour and a half', 'em 1,5 horas', 'em uma hora e meia', 'in 1 hour and 30 minutes'],
    '03-10 12:00': ['at noon', '12pm', 'ao meio-dia'],
    '03-10 15:00': ['at 3', '3 p.m.', '15:00', 'às 15h', 'às 3 da tarde', 'this afternoon', 'hoje à tarde', 'this Wednesday at 3pm'],
    '03-10 19:00': ['at 7', 'tonight', 'tonight at 7', 'at 7 tonight', 'hoje à noite'],
    '03-11 00:00': ['at midnight', 'at 12am', 'at 12 tonight', 'à meia-noite'],
    '03-11 09:00': ['tomorrow', 'at 9am', 'at 09:00', 'às 9h', 'amanhã de manhã', 'tomorrow morning', 'at 9 tomorrow', 'na quinta-feira'],
    '03-12 16:30': ['on Friday at 4:30pm', '4:30 fri', 'depois de amanhã às 16h30', 'in 2 days at 16:30', 'sexta que vem, 16h30'],
    '03-15 09:00': ['next week', 'next Monday', 'na próxima segunda', 'on March 15th', '15 de março', 'on 3/15', '2027-03-15'],
    '03-17 09:00': ['on Wednesday', 'Wednesday at 9'],
    '03-17 15:00': ['next Wednesday at 3pm'],
    '2028-02-29 09:00': ['Feb 29', 'on February 29, 2028'],
  };
  for (const [moment, texts] of Object.entries(moments)) for (const text of texts) assert.equal(shown(momentOf(text, NOW, 'en-US')), moment, text);
  assert.deepEqual(['en-US', 'en-GB', 'pt-BR'].map((locale) => shown(momentOf('5/4', NOW, locale))), ['05-04 09:00', '04-05 09:00', '04-05 09:00']);
  for (const text of ['', '12', '1.20', '2h', 'at 25:00', 'at 9:75', '13am', 'April 31', 'in 0 minutes', 'in -5m', 'in 999999 weeks', 'in 2 months', 'night']) {
    assert.equal(momentOf(text, NOW, 'en-US'), undefined, text);
  }
});

test('“this” with the name of today means what “today” means', () => {
  const friday = new Date(2027, 2, 12, 10);
  const moments = {
    '03-12 19:00': ['today at 7', 'this friday at 7', 'at 7 this Friday', 'on this Friday at 7', 'esta sexta às 7', 'nesta sexta-feira às 7', 'nessa sexta às 7'],
    '03-12 11:00': ['this friday at 11', 'friday at 11', 'na sexta às 11'],
    '03-19 07:00': ['friday at 7', 'next friday at 7', 'this friday at 7am'],
  };
  for (const [moment, texts] of Object.entries(moments)) for (const text of texts) assert.equal(shown(momentOf(text, friday, 'en-US')), moment, text);
});

test('a comma or a point before three digits groups thousands, in both languages', () => {
  const delays = {
    60_000: ['in 1,000 minutes', 'in 1.000 minutes', 'em 1.000 minutos', 'daqui a 1,000 min', 'in 1000m'],
    60_030: ['in 1,000.5 minutes', 'em 1.000,5 minutos', 'in 1,000 minutes and 30 seconds'],
    1_000_000: ['in 1,000,000 seconds', 'em 1.000.000 segundos'],
    450: ['in 0.125 hours', 'em 0,125 horas', 'in 7.50 minutes'],
  };
  for (const [seconds, texts] of Object.entries(delays)) {
    for (const text of texts) assert.equal((momentOf(text, NOW, 'en') - NOW) / 1000, Number(seconds), text);
  }
  assert.equal(shown(endOf('por 1.000 minutos', NOW, 'pt-BR')), '03-11 02:40');
  assert.equal(shown(reminderIn('to stretch in 1,000 minutes', NOW, 'en').at), '03-11 02:40');
  for (const text of ['in 1,00,000 minutes', 'in 1,000,5 minutes']) assert.equal(momentOf(text, NOW, 'en'), undefined, text);
});

test('a pause or a status lasts for a while, or until a moment', () => {
  const ends = {
    '03-10 10:30': ['30m', 'for 30 minutes', 'half an hour', 'por meia hora'],
    '03-10 12:00': ['2h', 'until noon', 'until 12', 'até 12h', 'até as 12h', 'até o meio-dia'],
    '03-11 09:00': ['until tomorrow', 'tomorrow morning', 'até amanhã'],
  };
  for (const [end, texts] of Object.entries(ends)) for (const text of texts) assert.equal(shown(endOf(text, NOW, 'en')), end, text);
  assert.equal(shown(endOf('until 6', new Date(2027, 2, 10, 22), 'en')), '03-11 06:00');
  for (const text of ['', 'for lunch', 'for Monday', 'until further notice']) assert.equal(endOf(text, NOW, 'en'), undefined, text);
});

test('a reminder has its time before, after or around its text', () => {
  for (const [typed, text, at] of [
    ['to call Ana in 20 minutes', 'call Ana', '03-10 10:20'],
    ['in 20 minutes to book room 12', 'book room 12', '03-10 10:20'],
    ['to plan movie night tomorrow', 'plan movie night', '03-11 09:00'],
    ['tomorrow to plan movie night', 'plan movie night', '03-11 09:00'],
    ['to log in in an hour', 'log in', '03-10 11:00'],
    ['tomorrow to call Ana at 3pm', 'call Ana', '03-11 15:00'],
    ['to plan Monday\nand Friday in 1h', 'plan Monday\nand Friday', '03-10 11:00'],
    ['to “water it every day at 5” tomorrow', 'water it every day at 5', '03-11 09:00'],
    ['to read "Dom Casmurro" on Friday', 'read "Dom Casmurro"', '03-12 09:00'],
    ['de ligar para a Ana amanhã às 15h', 'ligar para a Ana', '03-11 15:00'],
  ]) {
    const reminder = reminderIn(typed, NOW, 'en');
    assert.deepEqual([reminder.text, shown(reminder.at)], [text, at], typed);
  }
});

test('a time that is understood only in part sets no reminder', () => {
  const texts = ['call Ana', 'pay on the 5th at 3pm', 'pay on April 31 at 3pm', 'pay at 25:00 tomorrow', 'pay next month at 9', 'pay 2 days before Friday',
    'at 3pm prepare for Monday', 'pagar dia 5 às 15h'];
  for (const text of texts) assert.deepEqual(reminderIn(text, NOW, 'en'), { text });
  for (const text of ['stand up every Monday at 9am', 'drink at 3pm everyday', 'regar todos os dias às 9h']) assert.ok(reminderIn(text, NOW, 'en').isRepeated, text);
});

test('only a plus sign with one emoji is a reaction', () => {
  for (const emoji of [':eyes:', ':+1::skin-tone-4:', ':ありがとう:', '👀', '👩🏽‍💻', '🇧🇷', '1️⃣', '❤️']) assert.equal(reactionIn(`+${emoji} `), emoji);
  for (const text of ['+1', '+', '+:)', '+ 👀', '+👀👀', '+:eyes: nice', 'a +:eyes:', '+55 11']) assert.equal(reactionIn(text), undefined, text);
  assert.equal(withEmoji(':palm_tree: :+1::skin-tone-4: :ours: 10:30:00', CATALOG), '🌴 👍🏽 :ours: 10:30:00');
  assert.deepEqual([begunIn('+:ey'), begunIn('a+:ey')], [[':', 'ey'], []]);
});

test('no text breaks the parsers, and a reminder has only words that were typed', () => {
  const pieces = ['in ', 'at ', 'to ', 'às ', 'until ', 'tomorrow ', 'may ', 'sexta ', 'tonight ', '2', '0', '31 ', '999999', 'h ', 'm ', 'w ', 'pm ', 'Ana ', '👀',
    '\ud83d', 'constructor ', ...'+:/.,-" \n'];
  let understood = 0;
  for (const [n, long] of randomTexts(pieces).entries()) {
    const typed = long.slice(0, n % 40);
    const { text, at } = reminderIn(typed, NOW, 'en');
    assert.ok(typed.includes(text), typed);
    for (const time of [at, endOf(typed, NOW, 'pt-BR')]) assert.ok(!time || time.getFullYear() < 2200, typed);
    assert.ok([undefined, typed.trimEnd()].includes(reactionIn(`+${typed}`)), typed);
    assert.equal(withEmoji(typed, CATALOG), typed);
    if (at) understood++;
  }
  assert.ok(understood > 50, `only ${understood} had a time`);
});
