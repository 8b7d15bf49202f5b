/** The page's logic for guests, roles and the audit trail. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { AuditTrail } from '../../crates/web-app/page/logic/audit.js';
import { en } from './texts.mjs';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const rights = (may) => ({ index: 100, messages: [], older: false, newer: false, may });

/** Shows a public channel to ana. @param {object} ana her entry among the people @param {Shelf} [shelf] */
async function open(ana, shelf) {
  const page = await Session.open(shelf);
  await page.answer('people', { people: [{ user: 'ana', ...ana }, { user: 'bia' }] });
  await page.report({ index: 100, conversations: [] });
  await page.answer('about', { users: ['ana', 'bia'], private: false });
  page.client.show('#geral');
  await page.answer('messages', rights({ others: ['reply'], departed: ['delete'] }));
  await page.wait(1000);
  return page;
}

test('somebody who leaves the sight of a guest is not taken for deleted, and neither is a channel', async () => {
  const page = await open({ guest: true });
  const { client, gateway } = page;
  const channel = client.store.get('#geral');
  gateway.tell({ event: 'member_left', channel: 'geral', user: 'bia' });
  await page.answer('people', { people: [{ user: 'ana', guest: true }] });
  assert.equal(client.may(channel, 'delete', { index: 7, from: 'bia' }), false);
  gateway.tell({ event: 'left', channel: 'geral' });
  await page.answer('messages', { event: 'answer', outcome: 'refused', reason: 'no_such_channel' });
  assert.deepEqual(channel.ending, { reason: 'unknown' });
});

test('a new role brings new rights, and other changes of the people fetch none', async () => {
  const page = await open({});
  for (const change of [{ display_name: 'Ana' }, { admin: true }]) {
    assert.deepEqual(page.open('messages'), []);
    page.gateway.tell({ event: 'person', user: 'ana' });
    await page.answer('people', { people: [{ user: 'ana', ...change }] });
    await page.wait(1000);
  }
  await page.answer('messages', rights({ here: ['post'] }));
  assert.ok(page.client.may(page.client.store.get('#geral'), 'post'));
});

test('the browser stores no e-mail address', async () => {
  const shelf = new Shelf();
  await open({ email: 'ana@example.org' }, shelf);
  assert.deepEqual(JSON.parse(shelf.getItem('papo:ana:state')).people, [{ user: 'ana' }, { user: 'bia' }]);
});

test('the audit trail goes on through empty pages, and resumes where it has failed', async () => {
  const answers = [{ events: [], next: 90 }, { events: [{ index: 80 }], next: 70 }, undefined, { events: [{ index: 5 }] }];
  const asked = [];
  const ask = async (_, { before, actor }) => asked.push([before, actor]) && (answers.shift() ?? Promise.reject({ reason: 'unavailable' }));
  const trail = new AuditTrail({ ask, changed() {} }, { actor: 'ana' });
  await Promise.all([trail.more(), trail.more()]);
  assert.deepEqual([trail.failure, trail.hasMore], [{ reason: 'unavailable' }, true]);
  await trail.more();
  assert.deepEqual([trail.events, trail.failure, trail.hasMore], [[{ index: 80 }, { index: 5 }], undefined, false]);
  assert.deepEqual(asked, [undefined, 90, 70, 70].map((before) => [before, 'ana']));
});

test('every action of the audit trail has a sentence', () => {
  const source = readFileSync(new URL('../../crates/protocol/src/consequences/audit.rs', import.meta.url), 'utf8');
  const variants = /enum AuditAction \{([^}]*)/.exec(source)[1].match(/(?<=^ +)\w+(?=,$)/gm);
  assert.deepEqual(Object.keys(en.audit.actions).sort(), variants.map((name) => name.replace(/\B[A-Z]/g, '_$&').toLowerCase()).sort());
  assert.deepEqual(Object.keys(en.audit.events), Object.keys(en.audit.actions));
});
