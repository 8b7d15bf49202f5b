/** The page in browsers that differ: old ones, those of other languages, and those without a working storage or WebSocket. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Client } from '../../crates/web-app/page/logic/client.js';
import { Diagnosis } from '../../crates/web-app/page/logic/diagnosis.js';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { Clock, Gateway, Shelf } from './stand-ins.mjs';

/** @param {URL} folder @returns {[string, string][]} the page's source files, each with its text */
const sources = (folder = new URL('../../crates/web-app/page/', import.meta.url)) => readdirSync(folder, { withFileTypes: true }).flatMap((file) => {
  if (file.isDirectory()) return sources(new URL(`${file.name}/`, folder));
  return /\.(js|css|html|webmanifest)$/.test(file.name) ? [[file.name, readFileSync(new URL(file.name, folder), 'utf8')]] : [];
});

test('the page uses none of the known features that Safari 16.4 lacks', () => {
  const css = /light-dark\(|@starting-style|@scope|field-sizing|anchor-name|:popover-open|\(from |^\s*&|[{;]\s*&/m;
  const js = /(Object|Map)\.groupBy|withResolvers|AbortSignal\.any|URL\.(canParse|parse)|(show|hide|toggle)Popover|popover[tT]arget|[.']popover'?\b(?!\.js)|\bpopover:|\.(union|intersection|difference|isSubsetOf|checkVisibility)\(|requestIdleCallback|\.(keys|values|entries)\(\)\.(map|filter|find|some|toArray)\(/;
  for (const [name, text] of sources()) assert.equal((name.endsWith('.css') ? css : js).exec(text)?.[0], undefined, name);
});

test('no address of the page begins at the root, so it works under a path', () => {
  for (const [name, text] of sources()) assert.equal(/(fetch\(|replace\(|register\(|url\(|(src|href)"?[:=] ?)['"`]\//.exec(text)?.[0], undefined, name);
});

const refuse = () => {
  throw new Error('refused');
};

test('what a storage refuses is kept until the page closes', () => {
  const full = new Shelf();
  full.setItem('papo:ana:draft:#a', '"old"');
  full.setItem = refuse;
  for (const shelf of [full, Object.defineProperty({ getItem: refuse, setItem: refuse, removeItem: refuse }, 'length', { get: refuse })]) {
    new Drawer('ana', shelf).set('draft:#a', 'new');
    const drawer = new Drawer('ana', shelf);
    assert.deepEqual([drawer.get('draft:#a'), drawer.keys(), drawer.hasUnsavedText, drawer.isComplete], ['new', ['draft:#a'], true, false]);
    drawer.clear();
    assert.deepEqual([drawer.get('draft:#a'), drawer.keys(), drawer.hasUnsavedText], [undefined, [], false]);
  }
});

test('damaged values in the storage are ignored', () => {
  const clock = new Clock();
  const damaged = ['{', 'null', '5', '"x"', '[null]', '{}', '{"conversations":null}', '{"conversations":{"#a":null}}', '{"conversations":{"#a":{"joined":true,"group":1}}}',
    '{"features":{}}', '{"people":[1]}',
    '{"request":{"service":"publish","request_id":"b","channel":"a","message":"x"},"written":1}', '{"request":{},"written":1}', '{"request":{"service":"publish","request_id":"a","channel":"a","message":1},"written":1}'];
  for (const value of damaged) {
    const [shelf, gateway] = [new Shelf(), new Gateway()];
    for (const key of ['state', 'outbox:a']) shelf.setItem(`papo:ana:${key}`, value);
    const client = new Client({ user: 'ana', admin: false, connect: gateway.connect, shelf });
    client.connection.start();
    gateway.accept();
    client.say('#geral', 'oi');
    clock.tick(1000);
    assert.deepEqual(gateway.requests.flatMap(({ message }) => message ?? []), ['oi'], value);
    client.end();
  }
});

test('chats under different paths share no storage, and the one at the root keeps the keys of earlier releases', () => {
  const shelf = new Shelf();
  shelf.setItem('papo:ana:draft:#a', '"root"');
  const root = new Drawer('ana', shelf);
  const team = new Drawer('ana', Object.assign(shelf, { scope: '/team/' }));
  assert.equal(team.get('draft:#a'), undefined);
  team.set('draft:#a', 'team');
  team.clear();
  assert.equal(root.get('draft:#a'), 'root');
});

test('a cause is named for WebSockets that do not open, but not for a gateway that has just come back', async () => {
  const causesAfter = async (steps) => {
    const causes = [];
    let answer;
    const diagnosis = new Diagnosis(async () => answer, (cause) => causes.push(cause));
    for (answer of steps) await (answer === 'open' ? diagnosis.opened() : diagnosis.failed());
    return causes;
  };
  const reachable = 'websocket_required';
  assert.deepEqual(await causesAfter([reachable, reachable, reachable]), [reachable]);
  assert.deepEqual(await causesAfter(['foreign_origin', 'foreign_origin']), ['foreign_origin']);
  assert.deepEqual(await causesAfter(['offline', 'unavailable']), ['offline']);
  assert.deepEqual(await causesAfter(['offline', reachable, 'open', reachable]), []);
});
