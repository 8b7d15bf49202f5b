import { test } from 'node:test';
import { freePort, startGateway } from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { enter, eventually, go, LANGUAGES, PHONE, say, settled } from '../people.mjs';
import { address, browser, informed } from '../stage.mjs';

test('a page that a full gateway turns away says why, and gets in when there is room', async (context) => {
  const port = await freePort();
  // So little memory leaves only the fewest places, which are eight.
  const gateway = startGateway('gateway-small', port, { PAPO_MEMORY_LIMIT: '20MiB' });
  context.after(() => gateway.kill());
  const small = `http://${new URL(address).hostname}:${port}`;
  await eventually(() => fetch(small));
  const first = await enter(browser, small, 'Zeca', PHONE);
  context.after(() => first.context().close());
  await informed(first);
  await first.evaluate(async () => {
    window.others = [];
    // The probe of the login form may still hold a place, so a refused connection is tried again.
    while (window.others.length < 7) {
      const socket = new WebSocket(`ws://${location.host}/chat`);
      if (!(await new Promise((done) => Object.assign(socket, { onopen: () => done(true), onclose: () => done(false) })))) continue;
      socket.send(JSON.stringify({ service: 'resume' }));
      window.others.push(socket);
    }
  });

  const late = await first.context().newPage();
  await late.goto(small);
  await late.waitForSelector(`.connection:has-text("${LANGUAGES['pt-BR'].status.gateway_full}")`);
  await go(late, '#/p/Zeca');
  await say(late, 'Cheguei por último');
  await inspect(late, 'crowded');
  await first.evaluate(() => window.others.pop().close());
  await settled(late, 'Cheguei por último');
});
