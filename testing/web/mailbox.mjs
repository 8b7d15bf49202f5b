import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { eventually } from './people.mjs';

/** Receives a chat's mails on loopback, so that a story can open their links. It refuses addresses that begin with `nobody`. */
export class Mailbox {
  #mails = [];
  #server = createServer((socket) => this.#serve(socket));

  /** @returns {Promise<string>} the value for `PAPO_SMTP_URL` */
  async start() {
    await once(this.#server.listen(0, '127.0.0.1').unref(), 'listening');
    return `smtp://127.0.0.1:${this.#server.address().port}`;
  }

  /** Waits for a mail with such a link, and takes it out. @param {string} address @param {string} key what follows the `#` @returns {Promise<string>} */
  takeLink(address, key) {
    const link = new RegExp(`http://[^\\s"<>]+#${key}=[^\\s"<>]+`);
    return eventually(() => {
      const at = this.#mails.findIndex(({ to, text }) => to.includes(`<${address}>`) && link.test(text));
      assert.ok(at >= 0, `no mail for ${address} with #${key}`);
      return link.exec(this.#mails.splice(at, 1)[0].text)[0];
    });
  }

  #serve(socket) {
    const answer = (line) => socket.write(`${line}\r\n`);
    let to, lines;
    answer('220 ready');
    createInterface({ input: socket, crlfDelay: Infinity }).on('error', () => {}).on('line', (line) => {
      if (lines && line !== '.') return lines.push(line.replace(/^\./, ''));
      if (lines) this.#mails.push({ to, text: lines.join('\n').replaceAll('=\n', '').replaceAll('=3D', '=') });
      if (line.startsWith('RCPT')) to = line;
      lines = line === 'DATA' ? [] : undefined;
      answer(lines ? '354 go on' : line.includes('<nobody') ? '550 5.1.1 no such mailbox' : '250 ok');
    });
  }
}
