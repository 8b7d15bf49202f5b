import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { inviteAdmin } from '../chat.mjs';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { go, join, PHONE, say } from '../people.mjs';
import { arrive, comeBack, conclude, gone, message, openDetails } from '../stage.mjs';

/** The people whom a question lists. @param {object} page @returns {Promise<string[]>} */
const previewed = (page) => page.$$eval('.tie-preview [data-user]', (all) => all.map(({ dataset }) => dataset.user));

test('a user group is tied to a private channel, brings its people, and takes them away again', async (context) => {
  const admin = await Account.registerWith({ user: 'Síndica', invitation: inviteAdmin() });
  const [lead] = await Promise.all(['Vigilante', 'Timoneiro', 'Novato', 'Hóspede'].map((user) => Account.register(user)));
  const member = await arrive(context, 'Gaivota', PHONE);
  const [channel, group] = ['farol', `scim-${randomBytes(16).toString('hex')}`];
  await lead.ask('channel', { channel, private: true });
  await lead.ask('invite', { channel, user: 'Hóspede' });
  await admin.ask('guest', { user: 'Hóspede' });
  await admin.ask('user_group', { id: group, name: 'Plantão noturno' });
  for (const user of ['Vigilante', 'Timoneiro', 'Gaivota']) await admin.ask('group_member', { group, user });

  const owner = await comeBack(context, lead.user, { locale: 'en' });
  await join(owner, channel);
  await say(owner, 'Before the tie');
  await openDetails(owner, 'members');
  await owner.click('[name=tie]');
  await owner.fill('.picker input', 'nobody');
  await owner.click('[role=option]:has-text("“nobody”"):has-text("Company directory")');
  await owner.waitForSelector('.notice:has-text("no user group with that name")');
  await owner.click('[name=tie]');
  await owner.fill('.picker input', 'plantao');
  await owner.waitForSelector('[role=option][aria-selected=true]:has-text("Company directory · 3 people")');
  await inspectInBothSizes(owner, 'ties-picker');
  await owner.keyboard.press('Enter');
  await owner.waitForSelector('dialog:has(h3:text("2 people enter now")) .warning:has-text("whole history"):has-text("Administrators")');
  assert.deepEqual(await previewed(owner), ['Gaivota', 'Timoneiro']);
  await inspectInBothSizes(owner, 'ties-question');
  await conclude(owner);
  await owner.waitForSelector('papo-members:has([data-group="Plantão noturno"]) [data-user=Timoneiro]');
  await inspectInBothSizes(owner, 'ties-members');

  await go(member, '#/');
  await member.tap(`papo-sidebar a[title=${channel}]`);
  await member.waitForSelector(message('Before the tie'));
  await member.waitForSelector('.event:text-is("Vigilante vinculou o grupo de usuários “Plantão noturno” ao canal")');
  await openDetails(member, 'members');
  await member.waitForSelector('papo-ties [data-group="Plantão noturno"]');
  assert.equal(await member.$('papo-ties button'), null);
  await admin.ask('group_member', { group, user: 'Novato' });
  await member.waitForSelector('papo-members:has([data-group]:has-text("4 pessoas")) [data-user=Novato]');
  await inspect(member, 'ties-of-a-member');
  await admin.ask('group_member', { group, user: 'Timoneiro', remove: true });
  await gone(member, 'papo-members [data-user=Timoneiro]');

  const guest = await comeBack(context, 'Hóspede');
  await join(guest, channel);
  await openDetails(guest, 'members');
  await guest.waitForSelector('papo-members [data-user=Novato]');
  assert.ok(await guest.isHidden('papo-ties'));

  await owner.click('[name=untie]');
  await owner.waitForSelector('h3:text("2 people leave")');
  assert.deepEqual(await previewed(owner), ['Gaivota', 'Novato']);
  await inspectInBothSizes(owner, 'ties-untying');
  await conclude(owner);
  await gone(owner, 'papo-members :is([data-group], [data-user=Gaivota])');
  await gone(guest, 'papo-members [data-user=Novato]');
  await gone(member, `papo-sidebar a[title=${channel}]`);
  await owner.waitForSelector('.event:text-is("Vigilante untied the user group “Plantão noturno” from the channel")');

  await owner.click('[name=tie]');
  await owner.fill('.picker input', 'keepers');
  await owner.keyboard.press('Enter');
  await owner.waitForSelector('h3:text("Nobody enters now")');
  await conclude(owner);
  await owner.waitForSelector('[data-group=keepers]:has-text("Single sign-on")');

  const auditor = await comeBack(context, admin.user, { locale: 'en' });
  await go(auditor, '#/administracao/auditoria');
  await auditor.waitForSelector('.audit :text("Síndica removed Timoneiro from the user group “Plantão noturno”")');
  await inspect(auditor, 'ties-audit');
});
