/**
 * Keeps one page open for a test that runs elsewhere. Sends each line of the input as a message, and prints all confirmed messages as a
 * line of JSON whenever they change. Fails if the page has an error or is loaded again.
 */
import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { enter, join, launch, say } from './people.mjs';

const [, , address, user, channel] = process.argv;
const browser = await launch();
const page = await enter(browser, address, user);
await join(page, channel);
// It would reload into another release whenever the test pauses for long enough, and then no old page would meet new gateways.
await page.route('**/version', (route) => route.fulfill({ status: 503 }));
page.on('load', () => assert.fail('the page was loaded again'));

await page.exposeFunction('printLine', (line) => console.log(line));
await page.evaluate(() => {
  let printed;
  const print = () => {
    const line = JSON.stringify(Array.from(document.querySelectorAll('article:not(.pending) .text'), (text) => text.textContent));
    if (line !== printed) window.printLine(line);
    printed = line;
  };
  new MutationObserver(print).observe(document.body, { subtree: true, childList: true, attributes: true });
  print();
});

for await (const line of createInterface({ input: process.stdin })) await say(page, line);
await browser.close();
