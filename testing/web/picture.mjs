/** Takes the screenshots of the READMEs and the manual, in one language. `testing/web/run picture` starts it for each. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { ACTIVITY, CLUSTER } from '../../crates/web-app/page/route.js';
import * as chat from './chat.mjs';
import { revive, stageFailover } from './outages.mjs';
import { enter, go, join, request, settled } from './people.mjs';
import { act, address, browser, gone, message, PANEL, react, reply } from './stage.mjs';

const locale = process.env.PICTURE_LOCALE;
/** @param {string} english @param {string} portuguese @returns {string} */
const local = (english, portuguese) => (locale === 'en' ? english : portuguese);

/** The time of the log's beginning in the picture. Each entry comes a minute after the one before. */
const BEGIN = new Date('2026-12-21T08:50:00-03:00').getTime();
const HERE = local('science fair', 'feira de ciências');
const NEWS = local('announcements', 'avisos');
const COFFEE = local('coffee', 'café');
const GARDEN = local('garden', 'horta comunitária');
const OFFER = local('I can bring four. They fit in my sister’s car.', 'Eu levo quatro. Cabem no carro da minha irmã.');
const QUESTION = local('do volcanoes need power?', 'um vulcão precisa de tomada?');
/** Who says what where. A name behind an at sign is somebody's, in private. */
const SAID = [
  ['Rui', NEWS, local('The library closes early on Wednesday.', 'A biblioteca fecha mais cedo na quarta.')],
  ['Caio', '@Marina', local('Have you seen my green notebook?', 'Você viu meu caderno verde?')],
  ['Rui', COFFEE, local('I just made a fresh pot. ☕', 'Acabei de passar um. ☕')],
  ['Léa', COFFEE, local('On my way!', 'Já vou!')],
  ['Caio', HERE, local('Good morning! Who is bringing tables on Saturday?', 'Bom dia! Quem leva as mesas no sábado?')],
  ['Léa', HERE, OFFER],
  ['Marina', HERE, local('Great! Then we only need **power** for the volcano.', 'Ótimo! Então só faltam as **tomadas** para o vulcão.')],
  ['Caio', HERE, `@Marina, ${QUESTION} 😄`],
  ['Marina', HERE, local('Its sensor does. The program already counts eruptions:', 'O sensor dele precisa. O programa já conta as erupções:')],
  ['Marina', HERE, local('```python\nif temperature > 60:\n    eruptions += 1\n```', '```python\nif temperatura > 60:\n    erupções += 1\n```')],
  ['Léa', GARDEN, local('@Marina, can you water the tomatoes today?', '@Marina, você rega os tomates hoje?')],
  ['Léa', '@Marina', local('I brought the volcano book you asked for', 'Trouxe o livro que você pediu')],
  ['Léa', HERE, local('The schedule is at https://fair.example.org/schedule', 'O roteiro está em https://feira.exemplo.org/roteiro')],
];
const REPLIES = [
  ['Rui', local('I have a 20-metre extension lead.', 'Tenho uma extensão de 20 metros.')],
  ['Léa', local('Does it reach the courtyard?', 'Ela chega até o pátio?')],
  ['Rui', local('Yes, with some to spare.', 'Chega, e ainda sobra.')],
];

/** Saves a screenshot with 256 colours, because the repository keeps every version of it. @param {object} page @param {string} name */
async function save(page, name) {
  const input = await page.screenshot({ animations: 'disabled' });
  writeFileSync(`docs/pictures/${name}.png`, execFileSync('pngquant', ['--nofs', '--strip', '--speed=1', '-'], { input }));
}

/** Takes the further pictures of docs/chatting.md. @param {object} page */
async function illustrateGuide(page) {
  await page.setViewportSize({ width: 1200, height: 640 });
  await go(page, ACTIVITY);
  await page.click('papo-activity .origin:has-text("garden")');
  await page.waitForSelector(message('tomatoes', PANEL));
  await page.mouse.move(0, 0);
  await save(page, 'activity');

  await page.setViewportSize({ width: 960, height: 660 });
  await join(page, HERE);
  await act(page, message('only need'), 'more');
  await page.waitForSelector('.popup [data-action=pin]');
  await save(page, 'menu');
  await page.keyboard.press('Escape');
  await gone(page, '.popup');

  await page.mouse.move(0, 0);
  await page.keyboard.press('Control+g');
  await page.fill('papo-search [name=query]', 'volcano');
  await page.keyboard.press('Enter');
  await page.waitForSelector('papo-search mark');
  await save(page, 'search');
}

/** Takes the picture of a failover. @param {object} page of an administrator */
async function illustrateFailover(page) {
  await go(page, CLUSTER);
  await stageFailover(page);
  await page.mouse.move(0, 0);
  await save(page, `failover.${locale}`);
  revive();
}

/** Draws a page in the same font on every machine. Runs in the page. */
const useFont = () => addEventListener('DOMContentLoaded', () => document.documentElement.style.setProperty('font-family', 'Inter'));

test(`the pictures are taken in ${locale}`, async () => {
  const people = {};
  for (const name of ['Marina', 'Caio', 'Léa', 'Rui']) {
    const at = name === 'Marina' ? `${address}/#convite=${chat.inviteAdmin()}` : address;
    people[name] = await enter(browser, at, name, { locale, timezoneId: 'America/Sao_Paulo', viewport: { width: 1280, height: 780 } });
  }
  const { Marina, ...others } = people;
  await Marina.context().addInitScript(useFont);
  await request(Marina, [{ service: 'team_name', name: local('Hillside School', 'Escola do Morro') }]);
  for (const channel of [NEWS, COFFEE, HERE, GARDEN]) {
    await request(Marina, [{ service: 'channel', channel }]);
    await join(Marina, channel);
  }
  await request(Marina, [{ service: 'channel', channel: local('surprise for Léa', 'surpresa da Léa'), private: true }]);
  await request(Marina, [{ service: 'subject', channel: HERE, subject: local('Saturday at 9, in the courtyard', 'Sábado, às 9h, no pátio') }]);
  for (const page of Object.values(others)) await join(page, HERE);
  await go(Marina, '#/');
  for (const [name, place, message] of SAID) {
    const isPrivate = place[0] === '@';
    await request(people[name], [isPrivate ? { service: 'message', dst: place.slice(1), message } : { service: 'publish', channel: place, message }]);
  }

  const { Caio, Léa, Rui } = others;
  for (const page of [Caio, Rui]) await react(page, message(OFFER), 'pray', '🙏');
  await react(Léa, message(QUESTION), 'volcano', '🌋');
  for (const [name, text] of REPLIES) {
    const page = people[name];
    if (!(await page.isVisible(PANEL))) await act(page, message(local('only need', 'só faltam')), 'reply');
    await reply(page, text);
    await page.waitForSelector(message(text, PANEL));
  }
  await react(Léa, message(REPLIES.at(-1)[1], PANEL), 'thumbsup', '👍');

  await Marina.click('.question [name=dismiss]');
  await Marina.reload();
  await illustrateFailover(Marina);
  await go(Marina, '#/');

  // The same times in every picture. Events keep theirs, or the page would take the chat for restored.
  await Marina.clock.setFixedTime(BEGIN + 120 * 60_000);
  await Marina.routeWebSocket(/\/chat$/, (page) => {
    const retime = (_, value) => (value?.timestamp && value.index && !value.event ? { ...value, timestamp: new Date(BEGIN + value.index * 60_000).toISOString() } : value);
    page.connectToServer().onMessage((text) => page.send(JSON.stringify(JSON.parse(text, retime))));
  });
  await Marina.reload();
  await join(Marina, HERE);
  await settled(Marina, 'https://');
  await Marina.click('.replies');
  await Marina.waitForSelector(`${PANEL} .reaction`);
  await Marina.locator('.log').first().evaluate((log) => (log.scrollTop = log.scrollHeight));
  await Marina.mouse.move(0, 0);
  await Caio.fill('textarea', 'OK');
  for (const shown of ['.typing:has-text("Caio")', 'papo-sidebar [data-icon=lock]', 'papo-sidebar .online']) await Marina.waitForSelector(shown);
  await save(Marina, `page.${locale}`);
  if (locale === 'en') await illustrateGuide(Marina);
});
