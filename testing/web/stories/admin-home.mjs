/** The administration: its sections, their addresses, and who gets in. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, go, request } from '../people.mjs';
import { arrive, arriveAsAdmin, gone, SCREENS } from '../stage.mjs';

const ADMIN = '#/administracao';
/** Each section, and what it shows once it has loaded. The stories of setup and health look at the other three. */
const SECTIONS = {
  pessoas: '[name=manage]',
  canais: '[data-channel]',
  programas: '[data-hook]',
  seguranca: 'papo-admin:has([name=factor-required]) [name=passwords-off]',
  armazenamento: 'papo-admin:has([name=retention]) .storage-total',
  auditoria: '.audit li',
};

for (const screen of SCREENS) {
  const { isMobile } = screen;
  const [boss, member, bot, channel] = ['chefe', 'membro', 'robo', 'sala'].map((name) => `${name}-adm-${screen.locale}`.toLowerCase());

  test(`the administration has one home (${screen.locale})`, async (context) => {
    const admin = await arriveAsAdmin(context, boss, screen);
    const other = await arrive(context, member, screen);
    await request(admin, [{ service: 'channel', channel }, { service: 'bot', name: bot }]);
    await request(admin, [{ service: 'hook', channel, name: `${bot}-hook` }]);

    await go(admin, ADMIN);
    if (isMobile) await inspect(admin, 'admin-list');
    for (const [path, loaded] of Object.entries(SECTIONS)) {
      await admin.press(`[data-section=${path}]`, 'Enter');
      await admin.waitForSelector(loaded);
      await inspect(admin, `admin-${path}-${screen.locale}`);
      if (isMobile) await admin.click('.admin-section .back');
      else await admin.waitForSelector(`[data-section=${path}][aria-current]:focus`);
    }

    for (const [old, path] of [['#/auditoria', 'auditoria'], ['#/servidores', 'saude'], ['#/convites', 'convites']]) {
      await go(admin, old);
      await admin.waitForURL(({ hash }) => hash === `${ADMIN}/${path}`);
    }

    for (const isOff of [true, false]) {
      await go(admin, `${ADMIN}/seguranca`);
      await admin.click(`[name=device-copies]${isOff ? ':checked' : ':not(:checked)'}`);
      await other.waitForFunction((isOff) => document.querySelector('papo-chat').client.team.areCopiesOff === isOff, isOff);
      await go(admin, `${ADMIN}/canais`);
      await gone(admin, '[name=device-copies]');
    }

    const toggle = `[data-channel="${channel}"] [role=switch]`;
    await admin.click(toggle);
    await admin.click('[data-filter=default]');
    await admin.click(`${toggle}[aria-checked=true]`);
    await gone(admin, toggle);

    await go(admin, `${ADMIN}/programas`);
    await admin.click(`[data-bot="${bot}"] button`);
    await admin.waitForSelector('dialog [data-creates=token]');
    await inspect(admin, `admin-bot-${screen.locale}`);

    await request(other, [{ service: 'channel', channel: `${channel}-2` }]);
    await request(other, [{ service: 'hook', channel: `${channel}-2`, name: `${bot}-later` }]);
    await admin.waitForSelector(`[data-hook="${bot}-later"]`);

    await go(admin, `${ADMIN}/pessoas`);
    await admin.click('[data-filter=bots]');
    await admin.waitForSelector(`[data-user="${bot}"]`);
    await gone(admin, `[data-user="${member}"]`);
    const count = await admin.textContent('[data-filter=bots] .count');
    assert.equal(await admin.locator('[data-user]').count(), Number(count));

    await go(other, `${ADMIN}/pessoas`);
    assert.equal(await other.locator('papo-admin').count(), 0);
    chat.operate('role', member, 'admin');
    await other.fill('papo-admin [name=filter]', bot);
    await other.click(`[data-user="${bot}"] [name=manage]`);
    await inspect(other, `admin-manage-${screen.locale}`);
    chat.operate('role', member, 'member');
    await gone(other, 'papo-admin, dialog');
    await eventually(() => assert.match(new URL(other.url()).hash, /^(#\/)?$/));
  });
}
