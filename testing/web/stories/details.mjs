/** The menu at one's name, the settings, and the details of a conversation. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { download, noise, photo, pick } from '../attaching.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, go, LANGUAGES, logOutBy, request, say, settled } from '../people.mjs';
import { arrive, arriveAsAdmin, conclude, gone, meet, SCREENS } from '../stage.mjs';

/** @param {object} page @param {string} action */
async function chooseAtName(page, action) {
  await page.click('.self:visible');
  await page.click(`.popup [data-action=${action}]`);
}

/** Presses a tool of the header, which a phone has in a menu. @param {object} page @param {string} name @param {boolean} [isPhone] */
async function useTool(page, name, isPhone) {
  if (isPhone) await page.click('[name=header-menu]');
  await page.click(isPhone ? `.popup [data-action=${name}]` : `.header-tools [name=${name}]`);
}

/** @param {object} page @param {string} selector @param {string} attribute */
const valuesOf = (page, selector, attribute) => page.$$eval(selector, (all, name) => all.map((one) => one.getAttribute(name)), attribute);

for (const screen of SCREENS) {
  const { locale, isMobile } = screen;
  const t = LANGUAGES[locale];

  test(`the menu at one's name pauses, opens the settings and logs out (${locale})`, async (context) => {
    const page = await arriveAsAdmin(context, `selma-${locale}`, screen);
    await go(page, '#/');
    await page.click('.self:visible');
    assert.deepEqual(await valuesOf(page, '.popup [data-action]', 'data-action'), ['status', 'pause', 'settings', ...(isMobile ? [] : ['help']), 'logout']);
    await inspect(page, `self-menu-${locale}`);
    await page.click('[data-action=pause]');
    await page.click('[data-action=hour]');
    await page.waitForFunction(() => document.querySelector('papo-chat').client.preferences.isPaused);

    await chooseAtName(page, 'settings');
    await inspect(page, `settings-profile-${locale}`);
    await page.click('[data-tab=notifications]');
    await page.click('papo-pause [name=resume]');
    await page.waitForSelector('papo-pause [name=half-hour]:focus');
    await inspect(page, `settings-notifications-${locale}`);
    await page.click('[data-tab=appearance]');
    await inspect(page, `settings-appearance-${locale}`);
    await page.click('[data-tab=security]');
    await page.waitForSelector('[name=factor-on]');
    assert.equal(await page.$('[name=factor-required], [name=retention]'), null, 'the rules of the chat are in the administration');
    await inspect(page, `settings-security-${locale}`);

    await page.click('[name=change-password]');
    await page.fill('[name=current-password]', 'not the password');
    await page.fill('[name=new-password]', 'outra senha comprida');
    await page.keyboard.press('Enter');
    await page.waitForSelector(`.error:text-is("${t.settings.wrongPassword}")`);
    await page.fill('[name=current-password]', 'uma senha comprida');
    await conclude(page);
    await page.keyboard.press('Escape');
    await page.click('.self:visible');
    await logOutBy(page, '[data-action=logout]');
  });

  test(`a channel's name opens its members, files and settings (${locale})`, async (context) => {
    const channel = `harbour-${locale}`;
    const dora = await arrive(context, `dora-${locale}`, screen);
    const edu = await arrive(context, `edu-${locale}`);
    await meet(channel, dora);
    await pick(dora, { 'dock.jpg': await photo(dora, 600, 400), 'plan.zip': noise(2000) });
    await say(dora, 'the plans');
    await settled(dora, 'the plans');
    if (isMobile) assert.equal(await dora.locator('.conversation-header .icon-button:visible:not(.back)').count(), 2);

    await useTool(dora, 'notifications', isMobile);
    await dora.check('.popup [name=level][value=none]');
    await dora.waitForSelector('[name=notifications] [data-icon=bellOff]', { state: 'attached' });
    await inspect(dora, `bell-${locale}`);
    await dora.keyboard.press('Escape');

    await dora.click('h1 [name=details]');
    await dora.click('[name=edit-subject]');
    await dora.fill('[name=subject]', 'Ships and tides: https://example.org/tides');
    await conclude(dora);
    await dora.waitForSelector('papo-about a[href="https://example.org/tides"]');
    await inspect(dora, `details-about-${locale}`);

    await dora.click('[data-tab=members]');
    await dora.click('[name=add-member]');
    await dora.fill('[name=invite]', `edu-${locale}`);
    await conclude(dora);
    await dora.waitForSelector(`papo-members [data-user="edu-${locale}"]`);
    await inspect(dora, `details-members-${locale}`);
    await dora.fill('papo-members [name=filter]', 'EDU');
    assert.deepEqual(await valuesOf(dora, 'papo-members [data-user]', 'data-user'), [`edu-${locale}`]);

    await dora.click('[data-tab=settings]');
    await dora.waitForSelector('[name=level][value=none]:checked');
    await dora.click('[name=rename]');
    await dora.fill('[name=title]', `port ${locale}`);
    await conclude(dora);
    await dora.waitForSelector(`.details h2:has-text("#"):has-text("port ${locale}")`);
    await inspect(dora, `details-settings-${locale}`);

    await dora.click('[data-tab=files]');
    assert.deepEqual((await download(dora, 'papo-files a[download]')).bytes, noise(2000));
    await inspect(dora, `details-files-${locale}`);
    await dora.click('papo-files button.list-row');
    await dora.waitForSelector('.viewer .picture[data-state=shown]');
    const target = await dora.$eval('papo-files', ({ entries }) => entries[0].index);
    await request(dora, [{ service: 'delete', channel, target }]);
    await gone(dora, '.viewer');
    await dora.waitForSelector(`papo-files :text-is("${t.details.noFiles}")`);
    await inspect(dora, `details-no-files-${locale}`);

    await go(edu, `#/c/${channel}`);
    await pick(edu, { 'tides.zip': noise(100) });
    await say(edu, 'the tides');
    await dora.waitForSelector('papo-files .list-row:has-text("tides.zip")');

    await edu.click('h1 [name=details]');
    await edu.click('[data-tab=settings]');
    await eventually(async () => assert.deepEqual(await valuesOf(edu, 'papo-conversation-settings button', 'name'), ['leave']));
    await edu.click('[name=leave]');
    await conclude(edu);
    await gone(edu, '.details');
    await gone(dora, 'papo-members [data-user]');

    await go(dora, `#/p/edu-${locale}`);
    await dora.click('h1 [name=details]');
    assert.deepEqual(await valuesOf(dora, '[data-tab]', 'data-tab'), ['about', 'files', 'settings']);
    await inspect(dora, `details-private-${locale}`);
  });
}
