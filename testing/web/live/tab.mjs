/** The page's real logic, connected to the real gateway, with what a browser would add. */
import { on } from 'node:events';
import { createRequire } from 'node:module';
import { Client } from '../../../crates/web-app/page/logic/client.js';
import { Shelf } from '../stand-ins.mjs';
import { GATEWAY } from './account.mjs';

const WebSocket = createRequire(`${process.env.PACKAGES}/node_modules/`)('ws');

// A page has timers for as long as it lives. They must not keep the test from ending.
const { setTimeout: setTimer } = globalThis;
globalThis.setTimeout = (...rest) => setTimer(...rest).unref();

export class Tab {
  /** What the page has sent, since the test last emptied this list. */
  sent = [];
  /** All events, also those before a reload. */
  heard = [];
  isCaughtUp = false;
  isCut = false;
  #shelf = new Shelf();
  #place = [null];
  #socket;
  #account;

  /** @param {import('./account.mjs').Account} account */
  constructor(account) {
    this.#account = account;
    this.#load();
  }

  #load() {
    this.isCaughtUp = false;
    this.client = new Client({ user: this.#account.user, admin: false, connect: () => this.#connect(), shelf: this.#shelf });
    this.client.addEventListener('heard', ({ detail }) => {
      this.heard.push(detail);
      if (detail.event === 'caught_up' || detail.event === 'offline') this.isCaughtUp = detail.event === 'caught_up';
    });
    this.client.connection.start();
    this.client.show(...this.#place);
  }

  #connect() {
    if (this.isCut) {
      const refused = { close() {} };
      setImmediate(() => refused.onclose?.({ code: 1006 }));
      return refused;
    }
    const socket = this.#socket = new WebSocket(`ws://${GATEWAY}/chat`, { headers: { cookie: this.#account.cookie }, origin: `http://${GATEWAY}` });
    // As in a browser, `close` follows.
    socket.on('error', () => {});
    const send = socket.send.bind(socket);
    socket.send = (text) => {
      this.sent.push(JSON.parse(text));
      send(text);
    };
    return socket;
  }

  /** Waits for the next event of a kind. @param {string} kind */
  async next(kind) {
    for await (const [{ detail }] of on(this.client, 'heard', { signal: AbortSignal.timeout(30_000) })) {
      if (detail.event === kind) return;
    }
  }

  /** Takes the arguments of `Client.show`. */
  show(...place) {
    this.#place = place;
    this.client.show(...place);
  }

  /** Breaks the connection, and lets no new one through until `mend`. */
  cut() {
    this.isCut = true;
    this.isCaughtUp = false;
    this.#socket.terminate();
  }

  mend() {
    this.isCut = false;
    this.client.connection.start();
  }

  /** Starts again from what is stored. @param {boolean} saves whether the page gets to save its latest state first */
  reload(saves) {
    if (saves) this.client.save();
    this.client.end();
    this.#load();
  }
}
