/** Administrators watch the cluster fail and recover. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { crash, revive, stageFailover } from '../outages.mjs';
import { go, LANGUAGES, say, settled } from '../people.mjs';
import { arrive, arriveAsAdmin, gone, meet, SCREENS } from '../stage.mjs';

const HEALTH = '#/servidores';
const MARK = 'papo-health-mark a';
const { problems, flaws, notes } = LANGUAGES.en.health;

test('the picture shows a failover, the catching up and a lost majority, and the mark follows an administrator', async (context) => {
  context.after(revive);
  const texts = LANGUAGES.en.health;
  const helena = await arriveAsAdmin(context, 'Helena', { locale: 'en' });
  const hugo = await arrive(context, 'Hugo', { locale: 'en' });
  await meet('on call', helena, hugo);
  await go(helena, HEALTH);
  await helena.waitForSelector('.health-verdict[data-health=good]');
  await helena.waitForSelector(`.health-verdict .title:has-text("${texts.caveats.unprotected}")`);
  await inspect(helena, 'health-well');

  const lost = await stageFailover(helena);
  // The winner may hand over to a higher rank at once.
  await helena.waitForSelector(`.health-elections .failover:nth-child(-n+2):has-text("was elected after ${lost} was lost")`);
  await say(hugo, 'Still here');
  await settled(hugo, 'Still here');
  await inspect(helena, 'health-failover');
  await go(helena, '#/c/on%20call');
  await helena.waitForSelector(`${MARK}:has-text("${lost} does not answer")`);
  assert.equal(await hugo.locator(MARK).count(), 0);

  await helena.click(MARK);
  revive();
  await helena.waitForSelector(`[data-servidor="${lost}"] .health-return:has-text("caught up on")`);
  await helena.waitForSelector('.health-verdict[data-health=good]');
  await inspect(helena, 'health-returned');
  await go(helena, '#/c/on%20call');
  await gone(helena, MARK);

  await go(helena, HEALTH);
  crash('servidor-2');
  crash('servidor-3');
  await helena.waitForSelector(`papo-cluster:has([data-kind=no_coordinator]) .health-verdict:has-text("${texts.answering(1, 3)}")`);
  await helena.waitForSelector('[data-servidor=servidor-1][data-condition=waiting]');
  await inspect(helena, 'health-no-majority');
  crash('servidor-1');
  await helena.waitForSelector('[data-kind=no_answer]');
  assert.equal(await helena.locator('.health-node[data-condition=silent]').count(), 3);
  await inspect(helena, 'health-down');
  revive();
  await helena.waitForSelector('.health-verdict[data-health=good]');
});

/** Makes seven servidores and every kind of problem out of a real report. @param {object} report */
function troubled(report) {
  const model = report.servidores.find(({ name }) => name === report.coordinator);
  const follower = (rank, keys) => ({ ...model, name: `far-${rank}`, rank, role: 'follower', ...keys });
  const place = 's3://a-bucket-with-a-rather-long-name/of/the/chat';
  const facts = {
    servidor: 'far-7', other: 'far-4', reason: 'connection refused', gateway: 'web-1:8080', count: 1, files: ['00000000000000ab'],
    silent_ms: 90_000, ahead_ms: 10_800_000, step_ms: 432_000_000, until: '2030-01-02T12:00:00.000000Z', entries: [5071], occasions: 3,
  };
  return {
    ...report,
    notes: Object.keys(notes).map((kind) => ({ kind, ...facts })),
    servidores: [
      model,
      follower(4),
      follower(5, { role: 'learner', applied: 30_000, behind: 90_000, catch_up_to: 120_000, catch_up_seconds: 130 }),
      { name: 'far-6', rank: 6, answered: false },
      follower(7, { clock_offset_ns: -42e9 }),
      follower(8),
      follower(9),
    ],
    archives: [
      { place, flaw: 'silent', behind_ms: 90_000, verified: '' },
      { place: '/mnt/other-disk/papo', behind_ms: 400, verified: new Date().toISOString() },
    ],
    needs_operator: [
      ...Object.keys(problems).map((kind) => ({ kind, ...facts })),
      ...Object.keys(flaws).map((flaw) => ({ kind: 'archive', flaw, place, reason: 'access denied.', silent_ms: 90_000, behind_ms: 90_000 })),
      { kind: 'of_a_later_release', text: 'Something new is wrong: read the manual.' },
    ],
  };
}

for (const screen of SCREENS) {
  test(`the picture has room for seven servidores, and words for every problem: ${screen.locale}`, async (context) => {
    const page = await arriveAsAdmin(context, `Heitor ${screen.locale}`, screen);
    await go(page, HEALTH);
    await page.waitForSelector('.health-verdict.has-caveat ~ .health-notes [data-kind=unprotected]');
    await inspect(page, `health-unprotected-${screen.locale}`);
    await page.routeWebSocket('**/chat', (socket) => socket.connectToServer().onMessage((text) => {
      const event = JSON.parse(text);
      socket.send(event.event === 'cluster' && event.coordinator ? JSON.stringify(troubled(event)) : text);
    }));
    await page.reload();
    await page.waitForSelector('[data-servidor=far-5][data-condition=catching-up] progress');
    const sentences = await page.locator('.health-problems li, .health-notes li').allTextContents();
    const known = Object.keys(problems).length + Object.keys(flaws).length + Object.keys(notes).length;
    assert.equal(new Set(sentences).size, known + 1, 'each known problem has its own sentence, and so has that of a later release');
    assert.deepEqual(sentences.filter((sentence) => !/^[^`]+: [^`]+\.$/.test(sentence) || sentence.includes('undefined')), []);
    assert.equal(await page.locator('.health-node').count(), 7);
    await inspect(page, `health-troubled-${screen.locale}`);
  });
}
