/** The page in other languages than English and Portuguese. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { findCutTexts, inspectInBothSizes } from '../inspect.mjs';
import { LANGUAGES, open, PHONE, say, settled, WIDE } from '../people.mjs';
import { address, arrive, arriveAsAdmin, browser, LONG, meet, openSettings } from '../stage.mjs';
import { tour } from '../tour.mjs';

const { de, en, es, fr } = LANGUAGES;

const speaks = (page, language) => page.waitForSelector(`html[lang="${language}"]:not(:has(.splash))`);

test('the page follows the browser until somebody chooses, and loads one language', async (context) => {
  // An empty chat has no form for logging in.
  await arrive(context, 'Primeira');
  const page = await open(browser, 'about:blank', { locale: 'es-MX' });
  context.after(() => page.context().close());
  const loaded = [];
  page.on('request', (request) => loaded.push(...request.url().match(/texts-[a-z]+/) ?? []));
  await page.goto(address);
  await page.waitForSelector(`[type=submit]:text-is("${es.login.enter}")`);
  assert.deepEqual(loaded, ['texts-es']);
  assert.deepEqual(await page.locator('.languages button').allTextContents(), ['Deutsch', 'English', 'Français', 'Português']);
  await inspectInBothSizes(page, 'languages-login');

  await page.click('.languages [lang=fr]');
  await speaks(page, 'fr');
  await page.goto('about:blank');
  await page.goto(address);
  await page.waitForSelector(`[type=submit]:text-is("${fr.login.enter}")`);
});

test('a language that Papo lacks gets English, and the settings change it', async (context) => {
  const page = await open(browser, address, { locale: 'ja' });
  context.after(() => page.context().close());
  await page.waitForSelector(`[type=submit]:text-is("${en.login.enter}")`);

  const reader = await arrive(context, 'Liesel', { locale: 'en' });
  await meet('sprachen', reader);
  await say(reader, 'Hallo');
  await settled(reader, 'Hallo');
  await openSettings(reader, 'appearance');
  await reader.selectOption('[name=language]', 'de');
  await speaks(reader, 'de');
  await reader.waitForSelector(`papo-timeline :text-is("${de.timeline.today}")`);
  assert.match(await reader.textContent('article:has-text("Hallo") time'), /^\d\d?:\d\d$/);
});

for (const locale of ['de', 'es', 'fr']) {
  test(`no screen cuts a text off: ${locale}`, locale === 'de' ? {} : LONG, async (context) => {
    const page = await arriveAsAdmin(context, `Leitora ${locale}`, { locale, reducedMotion: 'reduce' });
    const catalogue = readFileSync(`crates/texts/languages/${locale}.ftl`, 'utf8');
    // Other stories leave very long names in the chat.
    const isOwnText = (text) => (text.match(/\S{7,}/g) ?? []).every((word) => catalogue.includes(word));
    const cut = [];
    const look = async (name) => {
      for (const { viewport } of [PHONE, WIDE]) {
        await page.setViewportSize(viewport);
        if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/${locale}-${name.replaceAll(/\W/g, '')}-${viewport.width}.png` });
        cut.push(...(await page.evaluate(findCutTexts)).filter(isOwnText).map((text) => `${name} at ${viewport.width}: ${text}`));
      }
    };

    await meet(`telas-${locale}`, page);
    await say(page, 'Hallo');
    await settled(page, 'Hallo');
    await tour(page, look);
    assert.deepEqual(cut, []);
  });
}
