import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { freePort, startGateway } from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, PHONE, request } from '../people.mjs';
import { arrive, conclude, gone, meet, message } from '../stage.mjs';

const SITE = '<title>The &lt;b&gt;handbook</title><meta name="description" content="How we plan, review and release our work, and whom to ask about it.">';

test('a link gets a card that its author can dismiss or remove, and no browser contacts its site', async (context) => {
  const visits = [];
  const site = createServer(({ url, headers }, response) => {
    visits.push({ url, isBrowser: /Chrome/.test(headers['user-agent']) });
    response.writeHead(200, { 'content-type': 'text/html', connection: 'close' }).end(SITE);
  }).listen(0, '127.0.0.1');
  await once(site, 'listening');
  const host = `127.0.0.1:${site.address().port}`;
  const port = await freePort();
  const gateway = startGateway('gateway-previews', port, { PAPO_LINK_PREVIEWS: 'true', PAPO_LINK_PREVIEW_HOSTS: host });
  context.after(() => {
    gateway.kill();
    site.close();
  });
  await eventually(() => fetch(`http://127.0.0.1:${port}`));
  const author = await arrive(context, 'Nicanor', { locale: 'en' }, `http://127.0.0.1:${port}`);
  const reader = await arrive(context, 'Odaleia', PHONE);
  await meet('favoritos', author, reader);

  await author.type('textarea', `Bare: http://${host}/bare `);
  await author.click('[name=dismiss-preview]');
  await author.reload();
  await author.click('.send');
  await reader.waitForSelector(message('Bare'));
  await author.fill('textarea', `Read http://${host}/handbook`);
  await author.waitForSelector('.draft-preview .link-card');
  await inspect(author, 'previews-draft');
  await author.click('.send');
  const card = `${message('Read')} .link-card:has(.host:text-is("${host}")):has(a:text-is("The <b>handbook"))`;
  await reader.waitForSelector(card);
  await reader.reload();
  await reader.waitForSelector(card);
  await inspect(reader, 'previews-phone');
  assert.deepEqual([await reader.locator('.link-card').count(), await reader.locator('[name=remove-preview]').count()], [1, 0]);

  await author.click('[name=remove-preview]');
  await request(reader, Array.from({ length: 12 }, (_, n) => ({ service: 'publish', channel: 'favoritos', message: `nota ${n}${'\nlinha'.repeat(8)}` })), 1);
  await reader.waitForSelector(message('nota 0'));
  const watched = reader.locator(message('nota 6'));
  await watched.evaluate((row) => row.scrollIntoView({ block: 'center' }));
  await reader.waitForSelector('.to-newest');
  const { y } = await watched.boundingBox();
  await conclude(author);
  for (const page of [author, reader]) await gone(page, '.link-card');
  await eventually(async () => assert.ok(Math.abs((await watched.boundingBox()).y - y) < 2, 'the text has moved'));
  assert.deepEqual(visits.filter(({ url, isBrowser }) => isBrowser || !['/bare', '/handbook'].includes(url)), []);
});
