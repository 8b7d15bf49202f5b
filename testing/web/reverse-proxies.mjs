/** Runs configurations of nginx and Caddy that were written for a real host, on free ports of this machine. */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createHash, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { freePort, logOf } from './chat.mjs';

export const NAME = 'chat.example.org';

/** Beside the chat's data, so it is removed with them. */
export const folder = mkdtempSync(join(dirname(logOf('')), '../proxies-'));
const [chain, key] = ['fullchain.pem', 'privkey.pem'].map((file) => join(folder, file));
const subject = ['-subj', `/CN=${NAME}`, '-addext', `subjectAltName=DNS:${NAME}`];
const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', key];
execFileSync('openssl', ['req', '-x509', ...newKey, ...subject, '-out', chain], { stdio: 'pipe' });
const publicKey = new X509Certificate(readFileSync(chain)).publicKey.export({ type: 'spki', format: 'der' });

/** Makes Chromium trust the certificate, and find no other host. */
export const CHROMIUM_OPTIONS = [
  `--ignore-certificate-errors-spki-list=${createHash('sha256').update(publicKey).digest('base64')}`,
  `--host-resolver-rules=MAP ${NAME} 127.0.0.1, MAP * ~NOTFOUND`,
  '--no-proxy-server',
];

/** Makes a request as a script would. @param {string} url @param {...string} options @returns {string} the response's body */
export function curl(url, ...options) {
  const here = ['--cacert', chain, '--connect-to', '::127.0.0.1:', '--noproxy', '*'];
  return execFileSync('curl', ['--silent', '--show-error', '--fail', ...here, ...options, url], { encoding: 'utf8' });
}

/** Waits until a child process listens. @param {import('node:child_process').ChildProcess} child @param {number} port */
export async function listening(child, port) {
  for (const deadline = Date.now() + 60_000; ; await pause(50)) {
    assert.ok(child.exitCode === null && Date.now() < deadline, `${child.spawnfile} does not listen`);
    const socket = connect(port, '127.0.0.1');
    if (await once(socket, 'connect').catch(() => null)) return socket.destroy();
  }
}

/** Ends a child process. @param {import('node:child_process').ChildProcess} child */
export async function end(child) {
  if (child.kill()) await once(child, 'exit');
}

/** Runs a program until the test ends. @param {object} context @param {string[]} command @param {number} port */
async function run(context, [program, ...options], port) {
  const log = openSync(logOf(program), 'a');
  const env = { PATH: process.env.PATH, HOME: folder };
  const child = spawn(program, options, { stdio: ['ignore', log, log], env });
  context.after(() => end(child));
  await listening(child, port);
}

/** @param {object} context @param {string} servers @returns {Promise<string>} the origin for browsers */
export async function nginx(context, servers) {
  const ports = { 80: await freePort(), 443: await freePort() };
  const local = servers.replace(/listen (80|443)/g, (_, port) => `listen 127.0.0.1:${ports[port]}`).replace(/\/etc\/ssl\/papo|\/var\/log\/nginx/g, folder);
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${folder}/${kind};`);
  const file = join(folder, 'nginx.conf');
  writeFileSync(file, `daemon off; master_process off; pid ${folder}/nginx.pid; error_log stderr; events {}
    http { access_log ${folder}/access.log; ${paths.join(' ')} ${local} }`);
  await run(context, ['nginx', '-e', 'stderr', '-c', file], ports[443]);
  return `https://${NAME}:${ports[443]}`;
}

/** @param {object} context @param {string} site @returns {Promise<string>} the origin for browsers */
export async function caddy(context, site) {
  const port = await freePort();
  const origin = `https://${NAME}:${port}`;
  const offline = ['admin off', 'auto_https off', 'skip_install_trust', 'ocsp_stapling off', 'grace_period 1s'];
  const file = join(folder, 'Caddyfile');
  assert.ok(site.startsWith(`${NAME} {`));
  writeFileSync(file, `{\n${offline.join('\n')}\n}\n${site.replace(`${NAME} {`, `${origin} {\nbind 127.0.0.1\ntls ${chain} ${key}`)}`);
  await run(context, ['caddy', 'run', '--adapter=caddyfile', `--config=${file}`], port);
  return origin;
}
