/** People who use the chat of `scripts/with-local` through its HTTP API. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';

const [, , host, broker] = process.argv;
/** The gateway of `papo local` listens two ports above its broker. */
export const GATEWAY = `${host}:${Number(broker) + 2}`;
const password = 'uma senha comprida';
const PIXEL = Buffer.from('iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==', 'base64');

/** The highest index in any answer. No later answer may be older. */
let seen = 0;

/** Repeats a request while the gateway limits it or the chat is busy. */
async function post(path, body, headers) {
  const options = { method: 'POST', body, headers: { 'idempotency-key': randomUUID(), ...headers } };
  for (const deadline = Date.now() + 60_000; ; await pause(200)) {
    const response = await fetch(`http://${GATEWAY}/${path}`, options);
    if (![429, 503].includes(response.status) || Date.now() > deadline) return response;
    await response.arrayBuffer();
  }
}

export class Account {
  /** Registers as a browser does, and logs in again as a second device. @param {string} user */
  static register(user) {
    return Account.registerWith({ user });
  }

  /** @param {string} token @returns {Account} */
  static ofToken(token) {
    return Object.assign(new Account(), { headers: { authorization: `Bearer ${token}` } });
  }

  /** @param {{user: string, invitation?: string}} keys @returns {Promise<Account>} */
  static async registerWith({ user, invitation }) {
    const response = await post('session', JSON.stringify({ user, password, invitation, register: true, request_id: randomUUID() }), { 'content-type': 'application/json' });
    assert.ok(response.ok, await response.text());
    const [cookie] = response.headers.get('set-cookie').split(';');
    const { session } = await (await post('api/v1/login', JSON.stringify({ user, password }))).json();
    return Object.assign(new Account(), { user, cookie, headers: { authorization: `Bearer ${session}` } });
  }

  /** Returns the raw answer. A refusal is thrown, with its `reason`. @param {string} service @param {object} [keys] */
  async ask(service, keys) {
    const response = await post(`api/v1/${service}`, JSON.stringify({ ...keys, seen }), this.headers);
    const answer = await response.json();
    if (!response.ok) throw Object.assign(new Error(`${this.user}: ${service} ${JSON.stringify([keys, answer])}`), { reason: answer.reason });
    seen = Math.max(seen, answer.index ?? 0);
    return answer;
  }

  /** @param {string} name @returns {Promise<string>} the id of a new file */
  async upload(name) {
    const response = await post(`api/v1/files?name=${name}`, name.endsWith('.png') ? PIXEL : name, this.headers);
    const answer = await response.json();
    assert.ok(response.ok, JSON.stringify(answer));
    return answer.file;
  }
}
