import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { PHONE, require, WIDE } from './people.mjs';

const { LONG_TEXTS, SCREENSHOTS } = process.env;
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

/** Runs in the page. Axe takes many turns, and may stumble over what is redrawn meanwhile, so it then looks again. */
export async function findViolations() {
  for (let left = 4; ; left--) {
    // Colours that are fading in have too little contrast.
    for (const animation of document.getAnimations()) if (animation.effect.getComputedTiming().endTime < Infinity) animation.finish();
    let hasChanged = false;
    const observer = new MutationObserver(() => (hasChanged = true));
    observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    const found = await window.axe.run().then(({ violations }) => violations.map(({ id, nodes }) => `${id}: ${nodes[0].target}`), (error) => [`${error}`]);
    observer.disconnect();
    if (!found.length || !hasChanged || !left) return found;
  }
}

/** Runs in the page. The texts that run out of their control or the screen, or have a word that is split over two lines. */
export function findCutTexts() {
  const splitsWord = ({ childNodes }) => [...childNodes].filter((node) => node instanceof Text).some((node) =>
    [...node.data.matchAll(/\p{L}{2,}/gu)].some(({ 0: word, index }) => {
      const range = new Range();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      return new Set([...range.getClientRects()].map(({ top }) => top)).size > 1;
    }));
  const isCut = (element) => {
    const { left, right, width } = element.getBoundingClientRect();
    if (width <= 1 || !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return false;
    const runsOut = element.clientWidth > 0 && element.scrollWidth > element.clientWidth + 1 && getComputedStyle(element).textOverflow !== 'ellipsis';
    return runsOut || left < -1 || right > innerWidth + 1 || splitsWord(element);
  };
  const candidates = document.querySelectorAll(':is(a, button, dt, h1, h2, h3, label, legend, p, select, span, summary):not(:is(code, pre, .text) *, [aria-hidden=true], .portrait)');
  return [...candidates].filter((element) => element.innerText?.trim() && isCut(element)).map(({ innerText }) => innerText);
}

/** Fails if axe finds anything, in light or dark, or if the page is wider than the screen. @param {object} page @param {string} name */
export async function inspect(page, name) {
  if (LONG_TEXTS) for (const text of await page.evaluate(findCutTexts)) console.log(`${name} cuts off: ${JSON.stringify(text)}`);
  // The debugger may run what the content security policy forbids.
  const debug = await page.context().newCDPSession(page);
  await debug.send('Runtime.evaluate', { expression: axe });
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    if (SCREENSHOTS) await page.screenshot({ path: `${SCREENSHOTS}/${name}-${colorScheme}.png` });
    const { result } = await debug.send('Runtime.evaluate', { expression: `(${findViolations})()`, awaitPromise: true, returnByValue: true });
    assert.deepEqual(result.value, [], `${name}, ${colorScheme}`);
  }
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is too wide`);
}

/** Fails if the notice in a dialog covers that dialog's header. @param {object} page */
export async function assertTitleIsFree(page) {
  const [notice, header] = await page.$eval('dialog:has(> .notice)', (dialog) =>
    ['.notice', 'header'].map((selector) => dialog.querySelector(selector).getBoundingClientRect().toJSON()));
  assert.ok(notice.bottom <= header.top || notice.top >= header.bottom, 'the notice covers the title');
}

/** Also looks at a wide screen as a phone would show it. @param {object} page @param {string} name */
export async function inspectInBothSizes(page, name) {
  await page.setViewportSize(PHONE.viewport);
  await inspect(page, `${name}-phone`);
  await page.setViewportSize(WIDE.viewport);
  await inspect(page, name);
}
