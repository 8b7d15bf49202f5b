/** The first run, in a chat of its own: from the link that `papo local` prints at a terminal to a colleague's first message. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { LOWEST, startAtTerminal, visit } from '../new-chat.mjs';
import { enter, eventually, go, logIn, PHONE, say } from '../people.mjs';
import { ask, browser, message } from '../stage.mjs';

const LOGO = Buffer.from('iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==', 'base64');

test('the printed link leads, through interruptions, to a named team and a colleague’s first message', async (context) => {
  const link = await startAtTerminal(context, '--registration invite');
  const { origin } = new URL(link);
  const stranger = await visit(context, origin, { ...PHONE, locale: 'pt-BR' });
  await stranger.waitForSelector('.with-command:has-text("papo setup")');
  await inspect(stranger, 'setup-empty-chat');
  await stranger.goto(link);
  await stranger.waitForSelector('.setup-progress');

  // The connection is lost between the account and the role.
  const first = await visit(context, link, { locale: 'en', serviceWorkers: 'block' });
  await first.fill('[name=user]', 'Ana');
  await first.fill('[name=password]', 'uma senha comprida');
  await inspectInBothSizes(first, 'setup-account');
  await first.route('**/session/setup', (route) => route.abort(), { times: 1 });
  await first.keyboard.press('Enter');
  await first.waitForSelector('[name=become-admin] ~ .error:not(:empty)');
  await first.reload();
  await first.click('[name=become-admin]');

  await first.waitForSelector('[name=team-name]');
  await first.reload();
  await first.waitForSelector('[name=team-name]:focus');
  assert.equal(await first.locator('[name=guard]').count(), 0, 'a new chat has the rules for passwords already');
  await first.keyboard.type('Obras Lima');
  await inspectInBothSizes(first, 'setup-team');
  await first.keyboard.press('Enter');

  assert.match(await first.textContent('.share-command'), new RegExp(`local .*--ports ${LOWEST} .* --web 0\\.0\\.0\\.0:${LOWEST + 4}$`));
  assert.ok(!(await first.isVisible('.copy')), 'a link that only this computer can open is offered');
  const invitation = await first.inputValue('[name=invitation]');
  await inspectInBothSizes(first, 'setup-invite');
  await first.reload();
  await first.fill('[name=host]', 'chat.office.test');
  await first.waitForSelector(`.refused-name:has-text("http://chat.office.test:${LOWEST + 4}")`);
  await inspectInBothSizes(first, 'setup-refused-name');
  await first.fill('[name=host]', '192.0.2.7');
  assert.equal(await first.locator('.refused-name, .caveat:has-text("Registration")').count(), 0);
  await first.waitForSelector('.copy');
  assert.equal(await first.inputValue('[name=invitation]'), invitation.replace('127.0.0.1', '192.0.2.7'));
  await first.click('[name=finish]');
  await first.waitForSelector('papo-conversation h1:has-text("general")');

  await stranger.reload();
  await stranger.waitForSelector('[name=leave-setup]');
  await inspect(stranger, 'setup-ended');
  await stranger.goto(invitation);
  await stranger.waitForSelector('h1:has-text("Obras Lima")');
  await inspect(stranger, 'setup-invited');
  await logIn(stranger, 'Bia');
  await say(stranger, 'Bom dia!');
  await first.waitForSelector(message('Bom dia!'));

  await go(stranger, '#/');
  await go(first, '#/administracao');
  await first.fill('[name=team-name]', 'Lima & Filhas');
  await first.keyboard.press('Enter');
  await stranger.waitForSelector('[name=team-menu]:has-text("Lima & Filhas")');
  const [chooser] = await Promise.all([first.waitForEvent('filechooser'), first.click('[name=choose-picture]')]);
  await chooser.setFiles({ name: 'logo.png', mimeType: 'image/png', buffer: LOGO });
  await stranger.waitForSelector('[name=team-menu] .picture[data-state=shown]');
  await inspect(first, 'setup-admin-team');
  await go(first, '#/convites');
  await first.waitForSelector('.links .usage:has-text("Used once")');
  await inspect(first, 'setup-admin-invitations');
});

for (const locale of ['en', 'pt-BR']) {
  test(`the setup closes the chat, and its administrator lets in clients without a key and newcomers: ${locale}`, async (context) => {
    const link = await startAtTerminal(context, '');
    const { origin } = new URL(link);
    const ana = await visit(context, link, { locale });
    await ana.fill('[name=user]', 'Ana');
    await ana.fill('[name=password]', 'uma senha comprida');
    await ana.keyboard.press('Enter');
    await ana.fill('[name=team-name]', 'Obras Lima');
    await ana.check('[name=keyless]');
    await inspectInBothSizes(ana, `setup-keyless-${locale}`);
    await ana.press('[name=team-name]', 'Enter');
    await ana.click('[name=finish]');
    await ana.waitForSelector('papo-conversation');
    const hasRules = (expected) => eventually(async () => {
      const { open, keyless } = await ask(ana, 'admission_rules');
      assert.deepEqual({ open, keyless }, expected);
    });
    await hasRules({ open: false, keyless: true });

    await go(ana, '#/administracao/seguranca');
    await ana.waitForSelector('[name=registration][value=auto]:checked');
    await inspectInBothSizes(ana, `admission-${locale}`);
    await ana.click('[name=keyless]');
    await hasRules({ open: false, keyless: false });
    await ana.click('[name=registration][value=open]');
    await ana.press('dialog', 'Escape');
    await ana.waitForSelector('[name=registration][value=auto]:checked');
    await ana.click('[name=registration][value=open]');
    await ana.click('dialog .danger');
    await hasRules({ open: true, keyless: false });
    const bia = await enter(browser, origin, 'Bia', { locale });
    await bia.context().close();
  });
}
