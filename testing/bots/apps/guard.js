// Fails unless the preloaded file refuses each way to Slack. guard.py does the same.

import assert from 'node:assert/strict';
import { request } from 'node:http';
import { get } from 'node:https';
import { connect } from 'node:net';
import { PassThrough } from 'node:stream';
import { connect as connectTls } from 'node:tls';

assert.throws(() => connect({ host: 'elsewhere.invalid', port: 443 }), /unguarded/);

for (const attempt of [
  () => fetch('https://slack.com/api/auth.test'),
  () => fetch('http://slack.com/api/auth.test'),
  () => get('https://hooks.slack.com/'),
  () => connect(443, 'Files.Slack.com.'),
  () => request({ host: 'proxy.invalid', path: 'https://slack.com/' }),
  () => request({ host: 'proxy.invalid', method: 'CONNECT', path: 'slack.com:443' }),
  () => connectTls({ socket: new PassThrough(), servername: 'slack.com' }),
]) {
  await assert.rejects(async () => attempt(), (error) => (error.cause ?? error).message.startsWith('Papo has refused'));
}
