/** Takes the picture of the page that the READMEs show. `testing/web/run picture` starts it. */
import { test } from 'node:test';
import { enter, go, join, request, settled } from './people.mjs';
import { act, address, browser, message, PANEL, react, reply } from './stage.mjs';

const PICTURE = 'docs/page.png';
/** The time of the log's beginning in the picture. Each entry comes a minute after the one before. */
const BEGIN = new Date('2026-12-21T08:50:00-03:00').getTime();
const HERE = 'feira de ciências';
/** Who says what where. A name behind an at sign is somebody's, in private. */
const SAID = [
  ['Rui', 'avisos', 'A biblioteca fecha mais cedo na quarta.'],
  ['Caio', '@Marina', 'Você viu meu caderno verde?'],
  ['Rui', 'café', 'Acabei de passar um. ☕'],
  ['Léa', 'café', 'Já vou!'],
  ['Caio', HERE, 'Bom dia! Quem leva as mesas no sábado?'],
  ['Léa', HERE, 'Eu levo quatro. Cabem no carro da minha irmã.'],
  ['Marina', HERE, 'Ótimo! Então só faltam as **tomadas** para o vulcão.'],
  ['Caio', HERE, '@Marina, um vulcão precisa de tomada? 😄'],
  ['Marina', HERE, 'O sensor dele precisa. O programa já conta as erupções:'],
  ['Marina', HERE, '```\nenquanto temperatura > 60:\n    erupções += 1\n```'],
  ['Léa', 'horta comunitária', '@Marina, você rega os tomates hoje?'],
  ['Léa', '@Marina', 'Trouxe o livro que você pediu'],
  ['Léa', HERE, 'O roteiro está em https://feira.exemplo.org/roteiro'],
];

test('the picture of the READMEs is taken', async () => {
  const people = {};
  for (const name of ['Marina', 'Caio', 'Léa', 'Rui']) {
    people[name] = await enter(browser, address, name, { timezoneId: 'America/Sao_Paulo', viewport: { width: 1280, height: 780 } });
  }
  const { Marina, ...others } = people;
  for (const channel of ['avisos', 'café', HERE, 'horta comunitária']) {
    await request(Marina, [{ service: 'channel', channel }]);
    await join(Marina, channel);
  }
  await request(Marina, [{ service: 'channel', channel: 'surpresa da Léa', private: true }]);
  await request(Marina, [{ service: 'subject', channel: HERE, subject: 'Sábado, às 9h, no pátio' }]);
  for (const page of Object.values(others)) await join(page, HERE);
  await go(Marina, '#/');
  for (const [name, place, message] of SAID) {
    const isPrivate = place[0] === '@';
    await request(people[name], [isPrivate ? { service: 'message', dst: place.slice(1), message } : { service: 'publish', channel: place, message }]);
  }

  const { Caio, Léa, Rui } = others;
  for (const page of [Caio, Rui]) await react(page, message('Eu levo quatro'), 'obrigado', '🙏');
  await react(Léa, message('um vulcão precisa'), 'volcano', '🌋');
  for (const [page, text] of [[Rui, 'Tenho uma extensão de 20 metros.'], [Léa, 'Ela chega até o pátio?'], [Rui, 'Chega, e ainda sobra.']]) {
    if (!(await page.isVisible(PANEL))) await act(page, message('só faltam'), 'reply');
    await reply(page, text);
    await page.waitForSelector(message(text, PANEL));
  }
  await react(Léa, message('ainda sobra', PANEL), 'joinha', '👍');

  // The same times in every picture. Events keep theirs, or the page would take the chat for restored.
  await Marina.clock.setFixedTime(BEGIN + 120 * 60_000);
  await Marina.routeWebSocket(/\/chat$/, (page) => {
    const retime = (_, value) => (value?.timestamp && !value.event ? { ...value, timestamp: new Date(BEGIN + value.index * 60_000).toISOString() } : value);
    page.connectToServer().onMessage((text) => page.send(JSON.stringify(JSON.parse(text, retime))));
  });
  await Marina.click('.question button:not(.primary)');
  await Marina.reload();
  await join(Marina, HERE);
  await settled(Marina, 'O roteiro');
  await Marina.click('.replies');
  await Marina.waitForSelector(`${PANEL} .reaction`);
  await Marina.locator('.log').first().evaluate((log) => (log.scrollTop = log.scrollHeight));
  await Marina.mouse.move(0, 0);
  await Caio.fill('textarea', 'Perfeito');
  for (const shown of ['.typing:has-text("Caio")', 'papo-sidebar [data-icon=lock]', 'papo-sidebar .online']) await Marina.waitForSelector(shown);
  await Marina.screenshot({ path: PICTURE });
});
