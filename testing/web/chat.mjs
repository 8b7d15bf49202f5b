/**
 * The chat that the page is tried on: the one that `scripts/with-local` has started, a second gateway, and a balancer in front of both, as
 * a Service is on Kubernetes.
 */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

const [, , host, broker, proxy, , servidor] = process.argv;
const { PAPO_KEYS, INTEROP_ELECTION, CARGO_TARGET_DIR = 'target' } = process.env;
const keys = dirname(PAPO_KEYS);
export const program = (name) => join(CARGO_TARGET_DIR, 'debug', name);
/** How a terminal client finds the chat. */
export const clientOptions = [`--broker=${host}:${broker}`, `--proxy=${host}:${proxy}`];

/** What `papo local` has started listens four ports above the lowest, and its broker two. */
const first = Number(broker) + 2;
let second;
let gateway;
let turn = 0;

const balancer = createServer((browser) => reach(browser, [first, second], turn++));

/** Where browsers find the chat. */
export async function start() {
  second = await freePort();
  startSecond();
  return `http://${host}:${await listen(balancer)}`;
}

export function stop() {
  balancer.close();
  gateway?.kill();
}
process.once('exit', stop);
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

/** What can be killed. Each is started again: the second gateway by this test, everything else by `papo local`. */
export const faults = {
  'a gateway': () => process.kill(processOf(`--listen=${host}:${first}`), 'SIGKILL'),
  'the other gateway': () => gateway.once('exit', startSecond).kill('SIGKILL'),
  'the coordinator': () => execFileSync('sh', ['-c', INTEROP_ELECTION]),
};

/** Runs a command of `papo` as an operator. @param {...string} words @returns {string} */
export const operate = (...words) =>
  execFileSync(program('papo'), [...words, `--from=${host}:${servidor}`, `--keys=${keys}/operators.yaml`], { encoding: 'utf8', stdio: 'pipe' }).trim();

/** An invitation that makes somebody an administrator. */
export const inviteAdmin = () => operate('invite', '--admin');

/** Adds messages with the times that they name. @param {{user: string, channel: string, message: string, timestamp: string}[]} messages */
export async function importMessages(messages) {
  const folder = mkdtempSync(join(keys, '../import-'));
  writeFileSync(join(folder, 'messages.jsonl'), messages.map((message) => `${JSON.stringify(message)}\n`).join(''));
  await promisify(execFile)(program('papo'), ['import', folder, '--in-flight=1', `--broker=${host}:${broker}`, `--keys=${keys}/operators.yaml`]);
}

/** All that has taken effect in the chat, in the order of its log, as a backup has it. @returns {Promise<object[]>} */
export async function exportRecords() {
  const folder = mkdtempSync(join(keys, '../export-'));
  await promisify(execFile)(program('papo'), ['export', folder, '--no-files', `--broker=${host}:${broker}`, `--keys=${keys}/operators.yaml`]);
  const read = (name) => readFileSync(join(folder, `${name}.jsonl`), 'utf8').split('\n').filter(Boolean).map((line) => JSON.parse(line));
  const messages = read('messages').map((message) => ({ service: message.dst ? 'message' : 'publish', ...message }));
  const all = [...messages, ...read('others'), ...read('rest')].flatMap(({ also = [], ...record }) => [...also, record]);
  rmSync(folder, { recursive: true });
  return all.filter(({ service }) => service).sort((a, b) => a.index - b.index);
}

/** Connects a browser with a gateway; with the next one if that is gone. */
function reach(browser, gateways, at, attempts = gateways.length) {
  const way = connect(gateways[at % gateways.length], host);
  const end = () => [browser, way].forEach((socket) => socket.destroy());
  browser.once('error', end);
  way.once('connect', () => {
    way.removeAllListeners('error').once('error', end);
    // As in real balancers. Nagle's algorithm would hold small frames back for 40 ms.
    for (const socket of [browser, way]) socket.setNoDelay();
    browser.pipe(way).pipe(browser);
  });
  way.once('error', () => (attempts > 1 ? reach(browser, gateways, at + 1, attempts - 1) : end()));
}

function startSecond() {
  gateway = startGateway('gateway-2', second);
}

/** @param {string} name @returns {string} the file that a program of this name logs to */
export const logOf = (name) => join(keys, `../logs/${name}.log`);

/** Starts a further gateway. @param {string} name @param {number} port @param {Record<string, string>} [variables] */
export function startGateway(name, port, variables) {
  const options = [...clientOptions, `--listen=${host}:${port}`, '--registration=open', `--keys=${keys}/gateways.yaml`];
  const log = openSync(logOf(name), 'a');
  return spawn(program('papo'), ['gateway', ...options], { stdio: ['ignore', log, log], env: { ...process.env, ...variables } });
}

export const freePort = () => listen(createServer(), (server) => server.close());

function processOf(argument) {
  return Number(readdirSync('/proc').find((id) => {
    try {
      return /^\d+$/.test(id) && readFileSync(`/proc/${id}/cmdline`, 'utf8').split('\0').includes(argument);
    } catch {
      // It has ended since.
      return false;
    }
  }));
}

/** Listens on a free port, and tells which. */
const listen = (server, use = () => {}) => new Promise((done, fail) => {
  server.once('error', fail).listen(0, host, () => {
    done(server.address().port);
    use(server);
  });
});
