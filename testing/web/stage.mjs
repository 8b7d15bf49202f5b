/** The chat and the browser that all stories share, and what people do there. */
import { after, before } from 'node:test';
import * as chat from './chat.mjs';
import { act, enter, go, join, launch, logIn, open, PHONE, request, WIDE } from './people.mjs';

export { act };

export let browser, address;
before(async () => {
  address = await chat.start();
  browser = await launch();
});
after(async () => {
  await browser?.close();
  chat.stop();
});

/** A time zone in which the run begins around noon. At midnight, a new day would split the groups of messages and of joins. */
const timezoneId = `Etc/GMT${(new Date().getUTCHours() - 12).toLocaleString('en', { signDisplay: 'always' })}`;

/** Waits until a page is connected and knows the people and the services. A dialog that is opened earlier lacks some of its parts. @param {object} page */
export const informed = (page) => page.waitForFunction(() => {
  const client = document.querySelector('papo-chat')?.client;
  return client?.people.hasAnswer && client.features.isKnown;
});

/** Registers somebody in a browser that closes with the test. @param {object} context @param {string} user @param {object} [options] @param {string} [at] */
export async function arrive(context, user, options, at = address) {
  const page = await enter(browser, at, user, { timezoneId, ...options });
  context.after(() => page.context().close());
  await informed(page);
  return page;
}

/** @param {object} context @param {string} user @param {object} [options] */
export const arriveAsAdmin = (context, user, options) => arrive(context, user, options, `${address}/#convite=${chat.inviteAdmin()}`);

/** The options of a test that a short run skips. */
export const LONG = { skip: !['', '0'].includes(process.env.E2E_SHORT ?? '') && 'It is long, and E2E_SHORT is set.' };

/** The browsers in which a story is told. A short run takes only the first. */
export const SCREENS = [{ ...WIDE, locale: 'pt-BR' }, { ...PHONE, locale: 'en' }].slice(0, LONG.skip ? 1 : 2);

/** Chooses an action for somebody in the list of all people. @param {object} page @param {string} user @param {string} action */
export async function manage(page, user, action) {
  await gone(page, 'dialog');
  await page.fill('[name=filter]', user);
  await page.click(`[data-user="${user}"] [name=manage]`);
  await page.click(`dialog [name=${action}]`);
}

/** Presses the last button of a question, and waits until all dialogs have closed. @param {object} page */
export async function conclude(page) {
  await page.click('dialog.small .buttons :last-child');
  await gone(page, 'dialog.small');
}

/** Adds a name to a list by its picker. @param {object} page @param {string} name */
export async function addChip(page, name) {
  await page.click('.chosen [name=add]');
  await page.fill('.picker input', name);
  await page.click(`[role=option]:has(:text-is("${name}"))`);
}

/** Logs in on another device. @param {object} context @param {string} user @param {object} [options] @param {string} [at] */
export async function comeBack(context, user, options, at = address) {
  const page = await open(browser, at, { timezoneId, ...options });
  context.after(() => page.context().close());
  await logIn(page, user);
  await informed(page);
  return page;
}

/** The first person creates a channel, and all join it. @param {string} channel @param {...object} pages */
export async function meet(channel, ...pages) {
  await request(pages[0], [{ service: 'channel', channel }]);
  for (const page of pages) await join(page, channel);
}

/** Returns the answer to a request on a page's own connection. @param {object} page @param {string} service @param {object} [keys] */
export const ask = (page, service, keys) => page.$eval('papo-chat', ({ client }, [service, keys]) => client.connection.ask(service, keys), [service, keys]);

export const MAIN = 'papo-conversation > div';
export const PANEL = 'papo-panel';

/** The selector of a stored message, which may still lack its formatting on its author's page. @param {string} text @param {string} [pane] @returns {string} */
export const message = (text, pane = MAIN) => `${pane} article:not(.pending):has(.text:has-text("${text}"))`;

/** @param {object} page @param {string} selector @param {string} typed what finds the emoji @param {string} emoji */
export async function react(page, selector, typed, emoji) {
  await act(page, selector, 'react');
  await page.fill('dialog input', typed);
  await page.click(`dialog [role=option]:text-is("${emoji}")`);
}

/** Writes into the open thread. @param {object} page @param {string} text */
export async function reply(page, text) {
  await page.fill(`${PANEL} papo-composer textarea`, text);
  await page.click(`${PANEL} .send`);
}

/** Waits until nothing matches. @param {object} page @param {string} selector */
export const gone = (page, selector) => page.waitForSelector(selector, { state: 'detached' });

/** Chooses an item in the menu at the user's name. A phone has that menu on its Home. @param {object} page @param {string} action */
export async function chooseAtName(page, action) {
  if (!(await page.isVisible('papo-sidebar .self'))) await go(page, '#/');
  await page.click('papo-sidebar .self');
  await page.click(`.popup [data-action=${action}]`);
}

/** @param {object} page @param {'profile' | 'notifications' | 'appearance' | 'security' | 'usage'} tab */
export async function openSettings(page, tab) {
  await chooseAtName(page, 'settings');
  await page.click(`dialog [data-tab=${tab}]`);
}

/** Logs out by the user's menu. @param {object} page */
export async function logOut(page) {
  await Promise.all([page.waitForEvent('load'), chooseAtName(page, 'logout')]);
  await page.waitForSelector('papo-login');
}

/** Chooses an item in the menu at the team's name. @param {object} page @param {string} action */
export async function chooseAtTeam(page, action) {
  if (!(await page.isVisible('[name=team-menu]'))) await go(page, '#/');
  await page.click('[name=team-menu]');
  await page.click(`.popup [data-action=${action}]`);
}

/** Opens the details of the shown conversation. @param {object} page @param {'about' | 'members' | 'files' | 'settings'} tab */
export async function openDetails(page, tab) {
  await page.click('h1 [name=details]');
  await page.click(`dialog [data-tab=${tab}]`);
}

/** Presses a tool of a conversation's header, which a phone has in a menu. @param {object} page @param {string} name */
export async function useTool(page, name) {
  await page.waitForSelector('h1 [name=details]');
  const isInMenu = !(await page.isVisible(`papo-conversation header [name=${name}]`)) && await page.isVisible('[name=header-menu]');
  if (isInMenu) await page.click('[name=header-menu]');
  await page.click(isInMenu ? `.popup [data-action=${name}]` : `papo-conversation header [name=${name}]`);
}
