import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { Health } from '../../crates/web-app/page/logic/health.js';
import { en } from './texts.mjs';
import { Clock } from './stand-ins.mjs';

const MISSING = { kind: 'missing', servidor: 'servidor-3' };
const report = (needs_operator, servidores = []) => ({ needs_operator, servidores, cluster_version: 5, supported_version: 5 });

/** An administrator's page. Its chat gives `chat.answer`, or nothing while that is undefined. */
function openPage(admin = true) {
  const clock = new Clock();
  const chat = { answer: report([]), asked: 0 };
  const askOnce = () => {
    chat.asked += 1;
    return new Promise((resolve) => chat.answer && resolve(chat.answer));
  };
  const features = { isKnown: true, isUpgrading: false };
  const health = new Health({ admin, features, connection: { askOnce }, changed() {} });
  const pass = async (milliseconds, check = () => {}) => {
    for (let passed = 0; passed < milliseconds; passed += 100) {
      clock.tick(100);
      await turn();
      check();
    }
  };
  health.watch(true);
  return { chat, health, pass };
}

test('a short failover sets no mark, and a problem that lasts does', async () => {
  const { chat, health, pass } = openPage();
  const hasNoMark = () => assert.deepEqual(health.problems, []);
  chat.answer = report([MISSING]);
  await pass(2000, hasNoMark);
  assert.deepEqual(health.presentProblems, [MISSING]);
  chat.answer = report([]);
  await pass(8000, hasNoMark);
  chat.answer = report([MISSING]);
  await pass(8000);
  assert.deepEqual(health.problems, [MISSING]);
  chat.answer = report([]);
  await pass(1000);
  hasNoMark();
});

test('silence is a problem, but a page without a connection claims nothing', async () => {
  const { chat, health, pass } = openPage();
  await pass(1000);
  chat.answer = undefined;
  await pass(7000);
  assert.deepEqual(health.problems, [{ kind: 'no_answer' }]);
  health.hear({ event: 'offline' });
  assert.deepEqual([health.state, health.problems], ['offline', []]);
});

test('a servidor that returns is followed until it has caught up', async () => {
  const { chat, health, pass } = openPage();
  const show = (keys) => {
    chat.answer = report([], [{ name: 'a', answered: true, role: 'follower', uptime_ms: 1, ...keys }]);
    return pass(1000);
  };
  await show({ applied: 100 });
  await show({ answered: false });
  await show({ applied: 100 });
  assert.equal(health.sightings.get('a').caughtUp, undefined, 'a late answer during an election is no absence');
  await show({ answered: false });
  await pass(4000);
  await show({ applied: 5000, catch_up_to: 20_100 });
  assert.equal(health.sightings.get('a').leftAt, 100);
  await show({ applied: 20_100 });
  assert.equal(health.sightings.get('a').caughtUp.entries, 20_000);
});

test('members never ask', async () => {
  const { chat, pass } = openPage(false);
  await pass(6000);
  assert.equal(chat.asked, 0);
});

const source = (path) => readFileSync(new URL(`../../crates/${path}`, import.meta.url), 'utf8');

/** The names in one list of `papo status --help`. */
function namesInHelp(heading) {
  const list = source('papo/src/status/help.rs').split(`\n${heading}`)[1].split('\n\n')[0];
  return list.match(/(?<=^ {2})[a-z_]+/gm).sort();
}

/** The variants of a Rust enum, as JSON spells them. */
function variants(path, name) {
  const body = source(path).split(`pub enum ${name} {`)[1].split('\n}')[0];
  return body.match(/(?<=^ {4})[A-Z]\w+/gm).map((variant) => variant.replace(/\B[A-Z]/g, '_$&').toLowerCase()).sort();
}

test('every kind and flaw in the help of `papo status` has a sentence', () => {
  assert.deepEqual([...Object.keys(en.health.problems), 'archive'].sort(), namesInHelp('Kinds of problems'));
  assert.deepEqual(Object.keys(en.health.flaws).sort(), namesInHelp('Flaws'));
});

test('the help of `papo status` lists every problem, flaw and note', () => {
  assert.deepEqual(namesInHelp('Kinds of problems'), variants('status/src/problems.rs', 'Problem'));
  assert.deepEqual(namesInHelp('Flaws'), variants('status/src/places.rs', 'Flaw'));
  assert.deepEqual(namesInHelp('Kinds of notes'), variants('status/src/notes.rs', 'Note'));
});
