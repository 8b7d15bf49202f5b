import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Client } from '../../crates/web-app/page/logic/client.js';
import { Session } from './session.mjs';
import { Clock, Gateway, Shelf } from './stand-ins.mjs';

/** Two tabs of one browser: each hears what the other stores. */
function openTabs() {
  const shelf = new Shelf();
  const tabs = [1, 2].map(() => {
    const gateway = new Gateway();
    const client = new Client({ user: 'ana', admin: false, connect: gateway.connect, shelf });
    client.connection.start();
    gateway.accept();
    return { gateway, client };
  });
  return { shelf, tabs };
}

test('a tab that hears what another has read does not answer', () => {
  const clock = new Clock();
  const { shelf, tabs: [one, two] } = openTabs();
  clock.tick(1000);
  one.gateway.tell({ event: 'progress', positions: 'of one' });
  clock.tick(1000);
  two.client.merge(one.client.drawer.get('state'));
  const before = shelf.getItem('papo:ana:state');
  clock.tick(1000);
  assert.equal(shelf.getItem('papo:ana:state'), before);
});

test('nothing is left when the session ends because another tab has logged out', () => {
  const clock = new Clock();
  const { shelf, tabs: [one, two] } = openTabs();
  one.client.forget();
  two.client.end();
  clock.tick(1000);
  assert.equal(shelf.length, 0);
});

test('a shown channel that was left while the page was offline gets its details again, and so can be joined', async () => {
  const session = await Session.open();
  const { client, gateway } = session;
  client.show('#geral');
  while (session.open('about').length) await session.answer('about', { channel: 'geral', users: ['ana'] });
  gateway.tell({ event: 'login', user: 'ana' }, { event: 'caught_up', index: 101 });
  await session.answer('about', { channel: 'geral', users: [] });
  const { joined, about } = client.store.get('#geral');
  assert.deepEqual([joined, about.users], [false, []]);
});
