/** A page without a browser that uploads files. */
import { PART } from '../../crates/web-app/page/logic/files/transfer.js';
import { en } from './texts.mjs';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

export const ID = '#geral';
export const ROOM = { max_file_size: 100 << 20, account_quota: 1 << 30, account_used: 0, chat_used: 0 };
export const stored = (keys) => ({ event: 'answer', outcome: 'stored', index: 101, ...keys });
export const refused = (reason) => ({ event: 'answer', outcome: 'refused', reason });
export const fileOf = (name, size, keys) => ({ name, size, slice: (from, to) => ({ arrayBuffer: async () => new ArrayBuffer(Math.min(to, size) - from) }), ...keys });

/** A page whose parts are answered when the test says so. */
export async function open(shelf = new Shelf(), tools = {}) {
  const parts = [];
  const put = (id, offset, { byteLength }, signal, sent) => new Promise((answer) => parts.push({ id, offset, byteLength, signal, sent, answer }));
  const page = await Session.open(shelf, { ...tools, put, prepare: async (file) => ({ name: file.name, blob: file, location: 'none', ...file.prepared }) });
  const { client } = page;
  const { uploads } = client;
  const notices = [];
  client.addEventListener('notice', ({ detail }) => notices.push(detail(en)));
  return Object.assign(page, {
    parts, uploads, notices,
    failures: (all = uploads.inDraft()) => all.map((upload) => uploads.failureOf(upload)?.reason),
    send: (text) => client.say(ID, text, undefined, uploads.inDraft(ID)),
    async begin(file, id) {
      uploads.add(ID, [file]);
      await page.answer('storage', ROOM);
      return page.answer('upload', stored({ file: id }));
    },
    /** Answers the oldest part, by default with success. */
    async part(status = 200, body) {
      const { id, offset, byteLength, answer } = parts.shift();
      answer({ status, body: status === 200 ? { received: offset + byteLength } : body });
      await page.wait(0);
      return [id, offset / PART];
    },
    /** Lets time pass on a WebSocket that lives. */
    async idle(ms) {
      for (let left = ms; left > 0; left -= 500) {
        page.gateway.tell({ event: 'ping' });
        await page.wait(500);
      }
    },
    async finish(id) {
      while (parts[0]?.id === id) await page.part();
      await page.answer('file', { id, name: 'a', size: 1 });
    },
  });
}
