import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { addressesIn } from '../../crates/web-app/page/logic/mail/addresses.js';
import { randomTexts } from './random-texts.mjs';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

test('addresses are found as mail programs copy them, and a mistyped one is not dropped', () => {
  const pasted = '"Lima, Ana" <ana@example.org>; eva@example.org Bia Reis <bia@example.org>\nmailto:ana@example.org, rui.example.org';
  assert.deepEqual(addressesIn(pasted), { addresses: ['ana@example.org', 'eva@example.org', 'bia@example.org'], stray: ['rui.example.org'] });
});

test('the page finds the same address in a text as the chat does', () => {
  const { accepted } = JSON.parse(readFileSync(new URL('../../crates/protocol/tests/examples/addresses.json', import.meta.url), 'utf8'));
  for (const [text, address] of Object.entries(accepted)) {
    assert.deepEqual(addressesIn(text), { addresses: [address], stray: [] }, JSON.stringify(text));
  }
});

test('no address is cut, whatever surrounds it', () => {
  for (const text of randomTexts([' a@example.org ', '<b@example.org>', ' Bia ', ' "Lima, Ana" ', ',', ';', '\n'])) {
    assert.deepEqual(addressesIn(text).addresses, [...new Set(text.match(/.@example\.org/g))], text);
  }
});

test('the language of mails is stored if there is none, and when it changes on this device', async () => {
  const stored = async (shelf, language, state, cluster_version = 5) => {
    const session = await Session.open(shelf);
    session.client.mail.language = language;
    await session.answer('features', { cluster_version });
    await session.answer('own_mail', state);
    return session.open('mail_choices')[0]?.language;
  };
  const shelf = new Shelf();
  assert.equal(await stored(new Shelf(), 'pt', { enabled: false }), undefined);
  assert.equal(await stored(new Shelf(), 'pt', { enabled: true }), 'pt');
  assert.equal(await stored(shelf, 'pt', { enabled: true, language: 'en' }), undefined);
  assert.equal(await stored(shelf, 'en', { enabled: true, language: 'pt' }), 'en');
  assert.equal(await stored(shelf, 'de', { enabled: true, language: 'en' }), undefined, 'German waits for the upgrade');
  assert.equal(await stored(shelf, 'de', { enabled: true, language: 'en' }, 6), 'de');
});
