import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { eventually, go, PHONE } from '../people.mjs';
import { arrive, arriveAsAdmin, ask, gone, manage, meet, openDetails, openSettings } from '../stage.mjs';

const TITLE = 'Cartógrafa <b>sênior</b>';

test('a profile is edited, finds its person, and is hidden from guests', async (context) => {
  const admin = await arriveAsAdmin(context, 'Rosalva', { locale: 'en' });
  const [person, visitor] = [await arrive(context, 'Zenaide', PHONE), await arrive(context, 'Visitante', { locale: 'en' })];
  await Account.register('Cartola');
  await meet('mapas', admin, person, visitor);

  await openSettings(person, 'profile');
  await person.fill('[name=profile-title]', TITLE);
  await person.fill('[name=profile-phone]', '+55 (11) 5555-0142 ramal 7');
  await person.keyboard.press('Enter');
  await person.waitForSelector('papo-own-profile [role=status]:text("Salvo")');
  await inspect(person, 'profile-own-phone');

  await go(admin, '#/administracao/pessoas');
  await manage(admin, 'Zenaide', 'editProfile');
  assert.equal(await admin.inputValue('[name=profile-title]'), TITLE);
  await admin.fill('[name=profile-department]', 'Expedições');
  await inspectInBothSizes(admin, 'profile-of-another');
  await admin.keyboard.press('Enter');
  await gone(admin, 'dialog');
  await admin.waitForSelector('[data-user=Zenaide]:has-text("Expedições")');

  await go(admin, '#/pessoas');
  await admin.fill('[name=filter]', '55550142');
  await gone(admin, '[data-user=Cartola]');
  await admin.click('[data-user=Zenaide] button');
  assert.equal(await admin.textContent('papo-person [data-fact=title] bdi'), TITLE);
  assert.equal(await admin.getAttribute('papo-person [data-fact=phone] a', 'href'), 'tel:+551155550142');
  await inspect(admin, 'profile-card');
  await admin.keyboard.press('Escape');

  // The page searches a small chat itself, and must agree with the servidor.
  for (const [query, users] of Object.entries({ carto: ['Cartola', 'Zenaide'], 'zenaide exped': ['Zenaide'], '11 555-501': ['Zenaide'] })) {
    assert.deepEqual((await ask(admin, 'find_people', { query, by_profile: true })).people.map(({ user }) => user), users, query);
    await admin.fill('[name=filter]', query);
    await eventually(async () => assert.deepEqual(await admin.$$eval('papo-people-list [data-user]', (all) => all.map(({ dataset }) => dataset.user)), users));
  }

  await admin.keyboard.press('Control+k');
  await admin.fill('.picker input', 'carto');
  const offered = () => admin.$$eval('.picker [role=option]:is([data-kind=person], [data-kind=online]) .name', (all) => all.map(({ textContent }) => textContent));
  await eventually(async () => assert.deepEqual((await offered()).slice(0, 2), ['Cartola', 'Zenaide']));
  await inspectInBothSizes(admin, 'profile-switcher');
  await admin.keyboard.press('Escape');
  await go(admin, '#/c/mapas');
  await admin.type('textarea', '@carto');
  await admin.waitForSelector('.suggestions :text("Cartola")');
  assert.equal(await admin.$('.suggestions :text("Zenaide")'), null);

  await openDetails(visitor, 'members');
  await visitor.waitForSelector('papo-members [data-user=Zenaide]:has-text("Cartógrafa")');
  await ask(admin, 'guest', { user: 'Visitante' });
  await visitor.waitForSelector('papo-members [data-user=Zenaide]:not(:has-text("Cartógrafa"))');
  await visitor.click('papo-members [data-user=Zenaide]');
  await visitor.waitForSelector('papo-person [data-fact=presence]');
  assert.equal(await visitor.$('papo-person :is([data-fact=title], [data-fact=department], [data-fact=phone])'), null);

  await person.fill('[name=profile-title]', '');
  await person.click('[name=save-profile]');
  const profile = async () => (await ask(admin, 'find_people', { users: ['Zenaide'] })).people[0].profile;
  await eventually(async () => assert.deepEqual(await profile(), { department: 'Expedições', phone: '+55 (11) 5555-0142 ramal 7' }));
});
