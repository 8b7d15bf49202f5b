/** The chat and the browser that all stories share, and what people do there. */
import { after, before } from 'node:test';
import * as chat from './chat.mjs';
import { enter, join, launch, logIn, open, request } from './people.mjs';

export let browser, address;
before(async () => {
  address = await chat.start();
  browser = await launch();
});
after(async () => {
  await browser?.close();
  chat.stop();
});

/** Registers somebody in a browser that closes with the test. @param {object} context @param {string} user @param {object} [options] */
export async function arrive(context, user, options) {
  const page = await enter(browser, address, user, options);
  context.after(() => page.context().close());
  return page;
}

/** Logs in on another device. @param {object} context @param {string} user @param {object} [options] @param {string} [at] */
export async function comeBack(context, user, options, at = address) {
  const page = await open(browser, at, options);
  context.after(() => page.context().close());
  await logIn(page, user);
  return page;
}

/** The first person creates a channel, and all join it. @param {string} channel @param {...object} pages */
export async function meet(channel, ...pages) {
  await request(pages[0], [{ service: 'channel', channel }]);
  for (const page of pages) await join(page, channel);
}

export const MAIN = 'papo-conversation > div';
export const PANEL = 'papo-panel';

/** The selector of a stored message. @param {string} text @param {string} [pane] @returns {string} */
export const message = (text, pane = MAIN) => `${pane} article:not(.pending):has(.text:has-text("${text}"))`;

/** Presses a button of a message's toolbar. @param {object} page @param {string} selector @param {string} action */
export async function act(page, selector, action) {
  const isPhone = await page.evaluate(() => matchMedia('(pointer: coarse)').matches);
  await page[isPhone ? 'tap' : 'hover'](selector, { position: { x: 6, y: 12 } });
  await page[isPhone ? 'tap' : 'click'](`${selector} .actions [data-action=${action}]`);
}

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
