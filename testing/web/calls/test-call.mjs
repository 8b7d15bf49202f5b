/** The test call of administrators. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { go, logIn } from '../people.mjs';
import { arriveAsAdmin, assertNoThirdParty, chat } from './stage.mjs';
import { released } from './steps.mjs';

/** @param {import('./stage.mjs').Page} admin @returns {Promise<string[]>} the checks that fail */
async function makeTestCall(admin) {
  await go(admin, '#/administracao/chamadas');
  await admin.click('papo-call-test [name=test-call]');
  await admin.waitForSelector('papo-call-test:is([data-outcome=passed], [data-outcome=failed])');
  return admin.$$eval('papo-call-test [data-result=failed]', (checks) => checks.map(({ dataset }) => dataset.check));
}

test('the test call passes', async (context) => {
  const admin = await arriveAsAdmin(context, 'alice');
  assert.deepEqual(await makeTestCall(admin), [], await admin.innerText('papo-call-test'));
  await admin.waitForSelector('[data-check=media][data-result=passed]');
  await released(admin);
  await assertNoThirdParty(admin);
});

// Only the local chat has a network that a story may change.
if (chat.withClosedPort) {
  test('the test call names the address and the port that are closed', async (context) => {
    const admin = await arriveAsAdmin(context, 'bruno');
    await chat.withClosedPort(async () => assert.deepEqual(await makeTestCall(admin), ['media']));
    const explanation = await admin.innerText('[data-check=media]');
    assert.ok(explanation.includes('127.0.0.1') && explanation.includes(`${chat.MEDIA_PORT}`), explanation);
    await released(admin);
  });

  test('the test call names missing HTTPS', async (context) => {
    const admin = await arriveAsAdmin(context, 'celia');
    // Browsers trust plain HTTP only under the names of loopback.
    await admin.goto(chat.address.replace('127.0.0.1', 'chat.lan'));
    await logIn(admin, 'celia');
    assert.ok((await makeTestCall(admin)).includes('https'));
    assert.match(await admin.innerText('[data-check=https]'), /HTTPS/);
  });
}
