import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { operate } from '../chat.mjs';
import { inspectInBothSizes } from '../inspect.mjs';
import { go, join } from '../people.mjs';
import { arriveAsAdmin, gone, openDetails } from '../stage.mjs';

/** The note in the section of a control. @param {string} name @returns {string} */
const noteAt = (name) => `section:has(> .caption [name=${name}]) > .team-file`;

test('the page says what the team file manages, for as long as the file has it', async (context) => {
  const folder = mkdtempSync(`${tmpdir()}/papo-team-`);
  const apply = (team) => {
    // JSON is YAML too.
    writeFileSync(`${folder}/team.yaml`, JSON.stringify(team));
    operate('apply', `${folder}/team.yaml`);
  };
  const token = (prefix) => {
    writeFileSync(`${folder}/${prefix}`, `${prefix}_${randomBytes(20).toString('hex')}`);
    return { file: `${folder}/${prefix}` };
  };
  context.after(() => rmSync(folder, { recursive: true }));
  const admin = await arriveAsAdmin(context, 'Maquinista', { locale: 'en' });
  const channel = 'caldeira';
  const rest = {
    groups: { foguistas: ['Maquinista'] }, bots: { apito: { channels: [channel], token: token('papo') } }, webhooks: { manometro: { channel, token: token('hook') } },
  };
  const settings = { private: true, handle: 'vapor', owner: 'Maquinista', groups: ['foguistas'], retention_days: 900 };
  apply({ ...rest, channels: { [channel]: { ...settings, subject: 'Pressure' } } });

  await join(admin, channel);
  await admin.waitForSelector('.event:text-is("An operator changed the subject to “Pressure”")');
  await admin.waitForSelector('.event:text-is("An operator handed the channel over to Maquinista")');
  await openDetails(admin, 'about');
  await admin.waitForSelector(noteAt('edit-subject'));
  await inspectInBothSizes(admin, 'team-file-about');
  await admin.click('[name=edit-subject]');
  await admin.waitForSelector('dialog.small .team-file:has-text("undoes a change")');
  await inspectInBothSizes(admin, 'team-file-subject');
  await admin.keyboard.press('Escape');
  apply({ ...rest, channels: { [channel]: settings } });
  await gone(admin, noteAt('edit-subject'));

  await admin.click('dialog [data-tab=members]');
  await admin.waitForSelector('[data-group=foguistas] .team-file-tag');
  await inspectInBothSizes(admin, 'team-file-members');
  await admin.click('[name=untie]');
  await admin.waitForSelector('dialog.small .warning:has-text("ties it again")');
  await admin.keyboard.press('Escape');

  await admin.click('dialog [data-tab=settings]');
  for (const name of ['edit-handle', 'transfer', 'retention']) await admin.waitForSelector(noteAt(name));
  assert.equal(await admin.$(noteAt('rename')), null);
  await inspectInBothSizes(admin, 'team-file-settings');
  await admin.click('[name=hook-settings]');
  await admin.waitForSelector('dialog.small .team-file:has-text("this webhook")');
  await admin.keyboard.press('Escape');
  await admin.click('papo-hooks li:has(.team-file-tag) [name=revoke]');
  await admin.waitForSelector('dialog.small:has-text("a new token")');
  await inspectInBothSizes(admin, 'team-file-revoking');
  await admin.keyboard.press('Escape');
  await gone(admin, 'dialog.small');
  await admin.keyboard.press('Escape');
  await gone(admin, 'dialog');

  await go(admin, '#/administracao/programas');
  await admin.waitForSelector('[data-hook=manometro] .team-file-tag');
  await inspectInBothSizes(admin, 'team-file-programs');
});
