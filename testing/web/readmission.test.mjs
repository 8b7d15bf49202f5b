import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Store } from '../../crates/web-app/page/logic/store.js';

test('a channel that was refused is fetched again once its user is back, though the page never heard them leave', async () => {
  for (const event of [{ event: 'joined' }, { event: 'happened', service: 'invite', user: 'ana', index: 5 }]) {
    const store = new Store({ user: 'ana', ask: () => Promise.reject(Object.assign(new Error('refused'), { reason: 'no_such_channel' })) });
    store.apply({ event: 'joined', channel: 'cofre' });
    store.show('#cofre');
    const { feed } = store.get('#cofre');
    await feed.open();
    assert.equal(feed.loaded, 'failed');
    store.apply({ ...event, channel: 'cofre' });
    assert.equal(feed.loaded, 'no');
  }
});
