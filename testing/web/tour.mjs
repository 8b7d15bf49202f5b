/** A walk through all screens, and the tabs of the large dialogs. */
import * as route from '../../crates/web-app/page/route.js';
import { go, LANGUAGES } from './people.mjs';
import { gone, openDetails, openSettings } from './stage.mjs';

/** @param {object} page an administrator's, which shows a channel @param {(name: string) => Promise<void>} look is called at each screen */
export async function tour(page, look) {
  const lookAtTabs = async (dialog) => {
    for (const tab of await page.$$eval('dialog [data-tab]', (all) => all.map(({ dataset }) => dataset.tab))) {
      await page.click(`dialog [data-tab=${tab}]`);
      await look(`${dialog}-${tab}`);
    }
  };
  const close = async () => {
    await page.keyboard.press('Escape');
    await gone(page, 'dialog');
  };

  await look('channel');
  await openDetails(page, 'about');
  await lookAtTabs('details');
  await close();
  await openSettings(page, 'profile');
  await lookAtTabs('settings');
  await close();
  for (const [name, keys] of [['switcher', 'Control+k'], ['help', 'Control+/']]) {
    await page.keyboard.press(keys);
    await page.waitForSelector('dialog');
    await look(name);
    await close();
  }

  await go(page, route.ADMIN);
  await page.waitForSelector('papo-admin nav a');
  const sections = await page.$$eval('papo-admin nav a', (all) => all.map((link) => link.getAttribute('href')));
  const { loading } = LANGUAGES[await page.getAttribute('html', 'lang')];
  const routes = Object.values(route).filter((value) => typeof value === 'string' && value !== route.SETUP);
  for (const hash of [...routes, route.addressOfSearch('date'), ...sections]) {
    await go(page, hash);
    await gone(page, `.content > .welcome:text-is("${loading}")`);
    await page.waitForSelector('.content > *');
    await look(hash);
  }
}
