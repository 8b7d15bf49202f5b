/** `testing/releases/2339d91/README.md` describes what this release stored. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { indexedDbOf } from './stored-browser.mjs';
import { testStoredPage } from './stored-page.mjs';
import { stored as confirmed } from './uploading.mjs';

const { browser, stored, startWorker } = await testStoredPage('2339d91', 1);

test('the worker sends the batch that the page of 2339d91 left to it', async () => {
  const sent = [];
  class WebSocket {
    constructor() {
      queueMicrotask(() => this.onopen());
    }
    send(text) {
      const request = JSON.parse(text);
      const answer = { resume: { event: 'login', user: 'paula' }, receipt: { event: 'receipt', found: false } }[request.service];
      if (!answer) sent.push(request);
      this.onmessage({ data: JSON.stringify({ request_id: request.request_id, ...(answer ?? confirmed()) }) });
    }
    close() {}
  }
  class BroadcastChannel {
    postMessage() {}
    close() {}
  }
  // Only the pause before the first round ends, so a failure is not tried again.
  let timers = 0;
  const setTimeout = (run) => timers++ || run();
  const worker = startWorker({}, { WebSocket, BroadcastChannel, setTimeout, ...indexedDbOf(browser.indexedDB) });
  await new Promise((waitUntil) => worker.sync({ waitUntil }));
  const [first, second] = stored('outbox').sort((a, b) => a.written - b.written);
  assert.deepEqual(sent, [first.request, second.request]);
});
