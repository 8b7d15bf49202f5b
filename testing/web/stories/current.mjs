/**
 * People, channels and settings change at random while screens are open, also without a network. Each screen must then equal that of a
 * browser which has never seen the chat. `SEEDS="7 8"` tries other stories.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { Company } from '../current/company.mjs';
import { contentOf, screensOf, show } from '../current/screens.mjs';
import { randomOf } from '../live/team.mjs';
import { network } from '../network.mjs';
import { startAtTerminal } from '../new-chat.mjs';
import { WIDE } from '../people.mjs';
import { browser, informed } from '../stage.mjs';

const SEEDS = (process.env.SEEDS ?? '1').split(' ').map(Number);
const ROUNDS = 3;
/** Less than the minute after which a page fetches its lists in any case. */
const PATIENCE = 40_000;

/** @template Item @param {Item[]} items @param {(n: number) => number} random @returns {Item[]} */
function shuffled(items, random) {
  const rest = [...items];
  return items.map(() => rest.splice(random(rest.length), 1)[0]);
}

/** Opens a browser that has nothing but somebody's session. It is so tall that no list scrolls. */
async function openAs(address, cookie, serviceWorkers) {
  const context = await browser.newContext({ locale: 'pt-BR', viewport: { ...WIDE.viewport, height: 1600 }, serviceWorkers });
  const [, name, value] = /^(.*?)=(.*)$/.exec(cookie);
  await context.addCookies([{ name, value, url: address }]);
  const page = await context.newPage();
  page.on('pageerror', (error) => assert.fail(error));
  await page.goto(`${address}/#/tokens`);
  await informed(page);
  return page;
}

/** Waits until two pages show the same twice in a row, and neither is loading. */
async function requireSame(page, fresh, label) {
  let agreed;
  for (const deadline = Date.now() + PATIENCE; ; await pause(150)) {
    const [shown, expected] = (await Promise.all([page, fresh].map(contentOf))).map((lines) => lines.join('\n'));
    if (shown === expected && shown === agreed && !shown.includes('Carregando')) return;
    agreed = shown === expected ? shown : undefined;
    if (Date.now() < deadline) continue;
    console.error(label);
    assert.equal(shown, expected);
    assert.doesNotMatch(shown, /Carregando/);
  }
}

async function play(context, seed, areCopiesOff) {
  const random = randomOf(2 * seed + Number(areCopiesOff));
  const [address, invitation] = (await startAtTerminal(context, '')).split('/#convite=');
  const company = new Company(address, random);
  await company.found(invitation);
  await company.ask('chefe', 'device_copies', { off: areCopiesOff });
  const net = await network(address);
  context.after(() => net.close());
  const viewers = await Promise.all(Object.entries(screensOf(company)).map(async ([user, screens]) => {
    const order = shuffled(screens, random);
    const page = await openAs(net.address, company.cookies.get(user), 'allow');
    context.after(() => page.context().close());
    // A page keeps the messages of conversations that it no longer shows.
    for (const screen of order.filter(({ address, open }) => address.startsWith('#/c/') && !open)) await show(page, screen);
    return { user, page, screens: order };
  }));

  const { changes } = company;
  const kinds = shuffled(Object.keys(changes), random);
  const shareOf = (items, round) => items.filter((_, n) => n % ROUNDS === round);
  for (let round = 0; round < ROUNDS; round++) {
    await Promise.all(viewers.map(({ page, screens }) => show(page, screens[round])));
    const isCut = round % 3 === 1;
    if (isCut) net.cut();
    for (const kind of shareOf(kinds, round)) await changes[kind]();
    if (isCut) net.restore();
    const story = `SEEDS=${seed}, round ${round}, ${isCut ? 'offline' : 'online'} during: ${shareOf(kinds, round).join(', ')}`;
    await Promise.all(viewers.map(async ({ user, page, screens }) => {
      const fresh = await openAs(address, company.cookies.get(user), 'block');
      try {
        for (const [n, screen] of shareOf(screens, round).entries()) {
          await Promise.all([show(fresh, screen), n > 0 && show(page, screen)]);
          await requireSame(page, fresh, `${user} at ${screen.address}, ${story}`);
        }
      } finally {
        await fresh.context().close();
      }
    }));
  }
}

for (const seed of SEEDS) {
  for (const areCopiesOff of [false, true]) {
    const name = `open screens show what new ones would, with copies on devices ${areCopiesOff ? 'off' : 'on'}: seed ${seed}`;
    test(name, (context) => play(context, seed, areCopiesOff));
  }
}
