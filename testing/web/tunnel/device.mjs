/** One of the person's devices: a browser with up to two tabs, behind a network of its own. */
import assert from 'node:assert/strict';
import { network } from '../network.mjs';
import { eventually, go } from '../people.mjs';
import { address, comeBack } from '../stage.mjs';
import { stored } from '../storage.mjs';

/** Without a network, a page shows what it has at once. So long it may take to draw that, in milliseconds. */
const DRAWING = 1000;

export class Device {
  /** The step at which its network has failed, while it is down. @type {number | undefined} */
  downSince;
  /** Whether its network holds back what the page sends, which may then arrive late. */
  isSilent = false;

  /** @param {object} context the test's @param {string} name @param {string} user @param {object} screen @returns {Promise<Device>} */
  static async logIn(context, name, user, screen) {
    const relay = await network(address);
    context.after(() => relay.close());
    const page = await comeBack(context, user, { ...screen, locale: 'en' }, relay.address);
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    // The page would fetch the list of emoji only some seconds later.
    await page.evaluate(async () => void (await (await fetch('emoji.json')).blob()));
    for (const file of ['./', 'emoji.json']) {
      await eventually(async () => assert.ok(await page.evaluate(async (file) => !!(await caches.match(file)), file), `${file} is on the device`));
    }
    return Object.assign(new Device(), { name, user, relay, browser: page.context() });
  }

  get tabs() {
    return this.browser.pages();
  }

  get isDown() {
    return this.downSince !== undefined;
  }

  /** @param {'cut' | 'silence'} how @param {number} step */
  disconnect(how, step) {
    this.relay[how]();
    this.downSince ??= step;
    this.isSilent = how === 'silence';
  }

  /** @param {boolean} revives whether what was held back arrives now, or stays on its way */
  reconnect(revives) {
    this.relay.restore({ revives });
    this.downSince = undefined;
    this.isSilent = false;
  }

  /** @param {string} [route] @returns {Promise<object>} */
  async openTab(route = '') {
    const page = await this.browser.newPage();
    page.on('pageerror', (error) => assert.fail(error));
    await page.goto(`${this.relay.address}/${route}`, { waitUntil: 'commit' });
    await page.waitForSelector('papo-chat');
    return page;
  }

  /** Closes a tab as soon as it would no longer warn of a loss. @param {object} page */
  async closeTab(page) {
    await page.waitForFunction(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
    await page.close();
  }

  async closeAll() {
    for (const page of this.tabs) await this.closeTab(page);
  }

  /** Whether something appears. With a network it must. @param {object} page @param {string} selector @returns {Promise<boolean>} */
  async shows(page, selector) {
    if (!this.isDown) return !!(await page.waitForSelector(selector));
    return page.waitForSelector(selector, { timeout: DRAWING }).then(() => true, () => false);
  }

  /** @returns {Promise<object[]>} the writes that wait or have failed */
  async outbox() {
    const { local } = await stored(this.tabs[0]);
    const entries = Object.entries(local).filter(([key]) => key.startsWith(`papo:${this.user}:outbox:`));
    return entries.map(([, write]) => JSON.parse(write));
  }

  /** Waits until the device has sent everything. @returns {Promise<object[]>} the writes that the chat has refused */
  async drain() {
    if (!this.tabs.length) await this.openTab();
    return eventually(async () => {
      for (const page of this.tabs) await page.keyboard.press('Shift');
      const writes = await this.outbox();
      assert.deepEqual(writes.filter(({ failure }) => !failure), [], `the ${this.name} has sent everything`);
      return writes;
    });
  }

  /** Empties the list of what was refused. */
  async discardFailures() {
    const { length } = await this.outbox();
    if (!length) return;
    const [page] = this.tabs;
    // The bar leaves out a failed message that is on the screen.
    await go(page, '#/salvas');
    await page.click('papo-unsent [name=show-waiting]');
    for (let left = length - 1; left >= 0; left--) {
      await page.click('.waiting-list [name=discard]');
      await page.waitForFunction((left) => document.querySelector('.waiting-list').children.length === left, left);
    }
    await page.keyboard.press('Escape');
  }
}
