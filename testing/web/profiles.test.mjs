import assert from 'node:assert/strict';
import { test } from 'node:test';
import { peopleFinder } from '../../crates/web-app/page/logic/finder/people.js';
import { addressOfPhone, saveProfile } from '../../crates/web-app/page/logic/profiles.js';
import { Session } from './session.mjs';

const PEOPLE = [
  { user: 'ana' },
  { user: 'bia', display_name: 'Bia Souza', profile: { title: 'Engenheira de dados', department: 'Finanças', phone: '+55 (11) 5555-0100' } },
  { user: 'caio', profile: { title: 'Dados' } },
  { user: 'soldados' },
];

/** @param {boolean} [isLarge] */
async function open(isLarge) {
  const page = await Session.open();
  await page.answer('features', { cluster_version: 6, services: ['profile_field'] });
  await page.answer('people', isLarge ? { people: [], next: 7, index: 100 } : { people: PEOPLE, index: 100 });
  if (isLarge) await page.answer('find_people', { people: PEOPLE.slice(0, 2), accounts: 10_000, index: 100 });
  return page;
}

test('people are found by their profiles, after all who fit by name', async () => {
  const { client } = await open();
  const found = (typed, scope = { byProfile: true, similar: true }) => peopleFinder(client, scope).find(typed).items.map(({ user }) => user).join(' ');
  const examples = {
    dados: 'soldados caio bia', financas: 'bia', 'souza engenheira': 'bia', 'caio financas': '', fianncas: 'bia',
    1155550100: 'bia', '55-50 1': 'bia', 'x 555501': '', '5 0 ': 'bia', '1 5 5 5 5 5 9': '', '': 'ana bia caio soldados',
  };
  for (const [typed, users] of Object.entries(examples)) assert.equal(found(typed), users, typed);
  assert.equal(found('dados', {}), 'soldados');
});

test('a large chat is asked to search the profiles only for the lists that want them', async () => {
  const page = await open(true);
  for (const scope of [{ byProfile: true }, {}]) peopleFinder(page.client, scope).find('dados');
  assert.deepEqual(page.open('find_people').map(({ by_profile }) => by_profile), [true, undefined]);
});

test('a link dials only the first number of a text', () => {
  const examples = {
    '+55 (11) 5555-0100': 'tel:+551155550100', '(+55) 11 5555–0100': 'tel:+551155550100', '030/555 01 00': 'tel:0305550100',
    '+49 (0)30 5550100': 'tel:+49305550100', '555-0100 ext. 12': 'tel:5550100', '+1 555 0100 / +1 555 0101': 'tel:+15550100',
    'javascript:alert(1)': undefined, '*21*5550100#': undefined, 'ask me': undefined,
  };
  for (const [phone, address] of Object.entries(examples)) assert.equal(addressOfPhone(phone), address, phone);
});

test('only changed fields are written, and an empty one is removed', async () => {
  const writes = [];
  const connection = { ask: async (_, keys) => (keys.value === 'refused' ? Promise.reject(new Error()) : writes.push(JSON.stringify(keys))) };
  const client = { user: 'ana', connection, people: { fetch() {} } };
  const shown = { title: 'Chefe', phone: '100' };
  await assert.rejects(saveProfile(client, 'ana', shown, { title: '', department: 'refused', phone: '100' }));
  await saveProfile(client, 'bia', shown, { title: '', department: ' Vendas ', phone: '100 ' });
  assert.deepEqual(writes, ['{"field":"title","value":""}', '{"user":"bia","field":"department","value":"Vendas"}']);
});

test('the device keeps no profile', async () => {
  const [small, large] = [(await open()).client.people, (await open(true)).client.people];
  for (const saved of [small.save(), large.saveSome(['bia'])]) {
    assert.match(JSON.stringify(saved), /Bia Souza/);
    assert.doesNotMatch(JSON.stringify(saved), /profile/);
  }
  assert.ok(small.get('bia').profile && large.get('bia').profile);
});
