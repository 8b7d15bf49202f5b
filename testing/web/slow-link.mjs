/** A TCP proxy that behaves like a slow network. A browser's own throttling delays neither handshakes nor every WebSocket frame. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

/** The bytes that pass at once. */
const SLICE = 8192;

/**
 * Starts the proxy. All connections share its rate, and each begins with a round trip for TCP's handshake. It has no loss and no slow start.
 * @param {string} target @param {{roundTrip: number, bitsPerSecond: number}} network the round trip is in milliseconds
 * @returns {Promise<{address: string, traffic: {requests: string[], bytes: number}, bytesUntil: (time: number) => number, reset: () => void,
 *   close: () => void}>}
 */
export async function slowLink(target, { roundTrip, bitsPerSecond }) {
  const { hostname, port } = new URL(target);
  const traffic = { requests: [], bytes: 0 };
  /** When each slice has reached the browser, and its size. */
  let arrivals = [];
  const sockets = new Set();
  const [up, down] = [{ freeAt: 0 }, { freeAt: 0 }];

  /** @param {object} from @param {object} to @param {{freeAt: number}} line @param {number} [openAt] when the handshake ends */
  const relay = (from, to, line, openAt = 0) => {
    let queue = Promise.resolve();
    const deliver = (bytes, action) => {
      line.freeAt = Math.max(line.freeAt, performance.now()) + bytes * 8000 / bitsPerSecond;
      const due = Math.max(line.freeAt, openAt) + roundTrip / 2;
      queue = queue.then(() => due > performance.now() && pause(due - performance.now())).then(action);
    };
    sockets.add(from.setNoDelay());
    from.on('data', (data) => {
      for (let at = 0; at < data.length; at += SLICE) {
        const slice = data.subarray(at, at + SLICE);
        deliver(slice.length, () => {
          if (line === down) arrivals.push([Date.now(), slice.length]);
          to.write(slice);
        });
      }
    });
    from.on('error', () => {}).on('close', () => deliver(0, () => to.end()));
  };

  const server = createServer((browser) => {
    const gateway = connect(port, hostname);
    relay(browser, gateway, up, performance.now() + roundTrip);
    relay(gateway, browser, down);
    browser.on('data', (data) => traffic.requests.push(...data.toString('latin1').match(/(?<=^[A-Z]+ )\S+(?= HTTP\/1\.1\r)/) ?? []));
    gateway.on('data', ({ length }) => (traffic.bytes += length));
  });
  await once(server.listen(0, hostname), 'listening');

  /** Ends all connections, and counts from zero. */
  const reset = () => {
    for (const socket of sockets) socket.destroy();
    sockets.clear();
    Object.assign(traffic, { requests: [], bytes: 0 });
    arrivals = [];
  };
  const bytesUntil = (time) => arrivals.reduce((sum, [at, bytes]) => (at <= time ? sum + bytes : sum), 0);
  const close = () => {
    server.close();
    reset();
  };
  return { address: `http://${hostname}:${server.address().port}`, traffic, bytesUntil, reset, close };
}
