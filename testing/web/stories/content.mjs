/** How code, tables and long messages are shown and copied. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, PHONE, request, say } from '../people.mjs';
import { act, arrive, meet, message, openDetails, react } from '../stage.mjs';

const EN = { locale: 'en', permissions: ['clipboard-read', 'clipboard-write'] };

/** @param {object} page @param {string} text */
const hasCopied = (page, text) => eventually(async () => assert.equal((await page.evaluate(() => navigator.clipboard.readText())).trimEnd(), text));

test('code has colours, and its button copies it exactly, also without the clipboard of TLS', async (context) => {
  const page = await arrive(context, 'Coder', EN);
  await meet('snippets', page);
  const [code, config] = ['\t// 😀 <b>\n\treturn "a"', '# see #snippets, @coder\nhosts:\n  - *alpha*'];
  await say(page, `\`\`\`go\n${code}\n\`\`\``);
  await page.waitForSelector('[data-token]');
  assert.deepEqual(await page.locator('[data-token]').allTextContents(), ['// 😀 <b>', 'return', '"a"']);
  await page.click('.code-block button');
  await hasCopied(page, code);

  await page.evaluate(() => (navigator.clipboard.writeText = undefined));
  await say(page, config);
  await page.click(`${message('hosts')} .code-block button`);
  await hasCopied(page, config);
  await act(page, message('return'), 'copy');
  await hasCopied(page, `\`\`\`go\n${code}\n\`\`\``);
  await inspect(page, 'code');
});

test('a copied selection has the marks of lists, tasks, headings and quotations, and the cells of a table', async (context) => {
  const page = await arrive(context, 'Copier', EN);
  await meet('copies', page);
  for (const [text, last] of [['- [x] room\n- [ ] food\n  - soup', '.task.done'], ['3. three\n7. seven', 'ol'],
    ['## Plan\n\n> first\n> second', 'blockquote'], ['Item\t\tCount\n*Pen*\tred\t2', 'table']]) {
    await say(page, text);
    await page.locator(`article:not(.pending) .text:has(${last})`).evaluate((element) => {
      document.activeElement.blur();
      getSelection().selectAllChildren(element);
    });
    const shown = await page.locator('.text').last().textContent();
    await page.keyboard.press('Control+C');
    await hasCopied(page, text);
    assert.equal(await page.locator('.text').last().textContent(), shown);
  }
  await inspect(page, 'tasks');
});

test('a wide table scrolls on a phone, and a subject has links', async (context) => {
  const page = await arrive(context, 'Tabler', { ...EN, ...PHONE });
  await meet('tables', page);
  await say(page, `||p99|\n|-|-:|\n|@Tabler|7|${'a cell too many|'.repeat(5)}`);
  await page.waitForSelector('td mark');
  assert.equal(await page.locator('tbody td').count(), 7);
  assert.equal(await page.$eval('.text th', (cell) => getComputedStyle(cell).textAlign), 'end');
  assert.ok(await page.$eval('.cells', ({ scrollWidth, clientWidth }) => scrollWidth > clientWidth));
  await inspect(page, 'table');

  await page.setViewportSize({ width: 1280, height: 800 });
  await request(page, [{ service: 'subject', channel: 'tables', subject: 'Board: https://example.org/b' }]);
  await openDetails(page, 'about');
  for (const place of ['header', '.event', 'dialog']) await page.waitForSelector(`${place} a[href="https://example.org/b"]`);
});

test('a long message is folded until it is pressed or the focus enters it, and a reaction changes nothing', async (context) => {
  const page = await arrive(context, 'Folder', EN);
  await meet('logs', page);
  const isCut = () => page.$eval('.clip', ({ scrollHeight, clientHeight }) => scrollHeight > clientHeight);
  await say(page, `${'job\n'.repeat(40)}https://example.org/end`);
  await page.waitForSelector(`${message('job')} .clip a`);
  assert.ok(await isCut());
  await inspect(page, 'folded');
  await page.click('.unfold');
  await react(page, message('job'), 'pizza', '🍕');
  await page.waitForSelector('.reaction');
  assert.ok(!(await isCut()));
  await page.press('.unfold', 'Enter');
  assert.ok(await isCut());
  await page.keyboard.press('Shift+Tab');
  await page.waitForSelector('.unfold[aria-expanded=true]');
});
