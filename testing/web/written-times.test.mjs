/** The times and the links in the texts of apps. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutArchivePath } from '../../crates/web-app/page/logic/bots/archive-links.js';
import { wordsForTime } from '../../crates/web-app/page/logic/bots/written-times.js';

process.env.TZ = 'America/Sao_Paulo';
/** Still the 14th in that zone. */
const TIME = new Date('2020-06-15T01:30:05Z');
const words = (format, now, locale = 'pt-BR') => wordsForTime(TIME, format, locale, new Date(now));

test('each token has the zone and the language of the reader', () => {
  for (const [format, expected] of [
    ['{date_num} às {time}', '2020-06-14 às 22:30'],
    ['{date_slash} {time_secs}', '14/06/2020 22:30:05'],
    ['{date}', '14 de junho de 2020'],
    ['{date_long_full}', '14 de junho de 2020'],
    ['{date_short_pretty}', '14 de jun. de 2020'],
    ['{date_long}', 'domingo, 14 de junho de 2020'],
    ['{day_divider_pretty}', 'domingo, 14 de junho de 2020'],
    ['{ago}', 'há 2 anos'],
  ]) assert.equal(words(format, '2022-07-01T12:00Z'), expected);
});

test('a near time has shorter words', () => {
  assert.equal(words('{date_pretty}, {ago}', '2020-06-15T01:35Z', 'en'), 'today, 5 minutes ago');
  assert.equal(words('{date_long_pretty}, {ago}', '2020-06-15T03:30Z', 'en'), 'yesterday, 2 hours ago');
  assert.equal(words('{date_short_pretty}, {ago}', '2020-06-14T01:00Z', 'en'), 'tomorrow, in 1 day');
  assert.equal(words('{date_pretty}, {ago}', '2020-06-20T12:00Z', 'en'), 'June 14, 5 days ago');
  assert.equal(words('{ago}', TIME), 'agora');
});

test('a link with an id of this chat opens in the page, and one to Slack stays', () => {
  const page = 'https://chat.example/papo/';
  for (const site of [page, 'https://acme.slack.com/']) {
    assert.equal(withoutArchivePath(`${site}archives/C1234567890A/p15?thread_ts=1.2`, page), `${page}#/m/C1234567890A/p15`);
  }
  for (const address of ['https://acme.slack.com/archives/C0123456789/p15', 'https://other.example/archives/C1234567890A']) {
    assert.equal(withoutArchivePath(address, page), address);
  }
});
