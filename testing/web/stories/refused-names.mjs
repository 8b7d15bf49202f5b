/** Why a name cannot be had. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, LANGUAGES } from '../people.mjs';
import { address, arrive, ask, meet, openDetails } from '../stage.mjs';

/** @param {object} page @param {string} input @param {string} name @param {string} reason */
async function isRefused(page, input, name, reason) {
  await page.fill(input, name);
  await page.press(input, 'Enter');
  await eventually(async () => assert.equal(await page.textContent(`form:has(${input}) .error`), reason));
}

test('the refusal of a name says what has it or what is wrong with it, but nothing about a private channel', async (context) => {
  const t = LANGUAGES.en;
  const { takenBy, errors } = t.names;
  const [page, other] = [await arrive(context, 'Nomina', { locale: 'en' }), await arrive(context, 'Onoma')];
  await meet('naming', page);
  for (const [service, keys] of [
    ['channel', { channel: 'first-name' }], ['rename', { channel: 'first-name', title: 'second-name' }],
    ['channel', { channel: 'shelved' }], ['archive', { channel: 'shelved' }],
    ['channel', { channel: 'unseen', private: true }], ['archive', { channel: 'unseen' }],
    ['hook', { channel: 'second-name', name: 'Pager' }], ['handle', { channel: 'second-name', handle: 'namers' }],
  ]) await ask(other, service, keys);

  await openDetails(page, 'settings');
  const hookName = '[name^=hook-]';
  await isRefused(page, hookName, 'ONOMA', takenBy.person);
  await isRefused(page, hookName, 'namers', takenBy.handle);
  await isRefused(page, hookName, 'a:b', errors.name_colon);
  await page.click('[name=edit-handle]');
  await isRefused(page, '[name=handle]', 'pager', takenBy.webhook);
  await page.keyboard.press('Escape');
  await page.click('[name=rename]');
  for (const [name, reason] of [
    ['Second-Name', takenBy.channel], ['shelved', takenBy.archived_channel], ['unseen', t.errorText({ reason: 'channel_exists' })],
    ['x'.repeat(70), errors.name_too_long], ['servers', errors.name_reserved], ['first-name', takenBy.renamed_channel],
  ]) await isRefused(page, '[name=title]', name, reason);
  await inspect(page, 'refused-name');

  const { token } = await ask(page, 'token', { name: 'naming' });
  const headers = { authorization: `Bearer ${token}`, 'accept-language': 'pt', 'content-type': 'application/json' };
  const create = (channel) => fetch(`${address}/api/v1/channel`, { method: 'POST', headers, body: JSON.stringify({ channel }) })
    .then((response) => response.json());
  const [shelved, unseen] = [await create('shelved'), await create('unseen')];
  assert.deepEqual([shelved.reason, shelved.taken_by], ['channel_exists', 'archived_channel']);
  assert.equal(shelved.description, 'Este nome é de um canal arquivado.');
  assert.deepEqual([unseen.reason, unseen.taken_by], ['channel_exists', undefined]);
});
