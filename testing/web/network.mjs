/** A TCP relay between browsers and a gateway, which fails as networks do. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

/**
 * @typedef {object} Network
 * @property {string} address where browsers find the gateway
 * @property {() => void} cut ends all connections, and refuses new ones
 * @property {() => void} change leaves the open connections silent for good, while new ones work, as after a change of networks
 * @property {() => void} silence leaves the open connections silent, and new ones too, as in a tunnel
 * @property {(options?: {revives?: boolean}) => void} restore lets new connections work. With `revives`, the silent ones go on where they stopped
 * @property {(target: string) => void} leadTo sends new connections to another gateway
 * @property {() => number} webSockets how many have been requested so far
 * @property {() => void} close
 */

/** Starts a relay on a free port. @param {string} target the gateway's address @returns {Promise<Network>} */
export async function network(target) {
  /** Each connection, with what it holds back while it is silent. @type {Set<{ends: object[], held?: (() => void)[]}>} */
  const connections = new Set();
  let condition = 'working';
  let webSockets = 0;

  const server = createServer((browser) => {
    if (condition === 'cut') return browser.destroy();
    const { hostname, port } = new URL(target);
    const gateway = connect(port, hostname);
    const connection = { ends: [browser, gateway], held: condition === 'silent' ? [] : undefined };
    const pass = (action) => (connection.held ? connection.held.push(action) : action());
    connections.add(connection);
    for (const [from, to] of [[browser, gateway], [gateway, browser]]) {
      from.setNoDelay();
      from.on('error', () => {});
      from.on('data', (data) => pass(() => to.write(data)));
      from.on('close', () => pass(() => to.end()));
    }
    browser.on('data', (data) => (webSockets += /^upgrade: websocket/im.test(data.toString('latin1'))));
    browser.on('close', () => pass(() => connections.delete(connection)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');

  const cut = () => {
    condition = 'cut';
    for (const { ends } of connections) ends.forEach((end) => end.destroy());
    connections.clear();
  };
  const change = () => {
    condition = 'working';
    for (const connection of connections) connection.held ??= [];
  };
  const silence = () => {
    change();
    condition = 'silent';
  };
  const restore = ({ revives = false } = {}) => {
    condition = 'working';
    if (!revives) return;
    for (const connection of connections) {
      const { held = [] } = connection;
      connection.held = undefined;
      for (const action of held) action();
    }
  };
  const close = () => {
    server.close();
    cut();
  };
  const address = `http://127.0.0.1:${server.address().port}`;
  return { address, cut, change, silence, restore, leadTo: (other) => (target = other), webSockets: () => webSockets, close };
}
