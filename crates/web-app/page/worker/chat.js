/** The worker's own connection to the chat. */
import { scope } from './scope.js';

/** Fails with the `reason` and `description` of the chat. @typedef {(service: string, keys?: object) => Promise<any>} Ask */

/** How long one attempt waits for the chat, in milliseconds. */
const PATIENCE = 20_000;

/**
 * Runs a task with a WebSocket, since the HTTP API takes no cookie. Does nothing if somebody else has logged in.
 * @param {string} user @param {(ask: Ask) => Promise<void>} task @returns {Promise<void>}
 */
export function withChat(user, task) {
  const socket = new WebSocket(`${scope.replace(/^http/, 'ws')}chat`);
  /** @type {Map<string, (answer: any) => void>} */
  const asked = new Map();
  /** @type {Ask} */
  const ask = (service, keys) => new Promise((resolve, reject) => {
    const request = { service, request_id: crypto.randomUUID(), ...keys };
    asked.set(request.request_id, (answer) => {
      const { event, outcome, reason, description } = answer;
      if (event === 'error' || (event === 'answer' && outcome !== 'stored')) reject(Object.assign(new Error(reason), { reason, description }));
      else resolve(answer);
    });
    socket.send(JSON.stringify(request));
  });
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('the chat did not answer')), PATIENCE);
    socket.onclose = () => reject(new Error('the connection was closed'));
    socket.onopen = () => socket.send(JSON.stringify({ service: 'resume' }));
    socket.onmessage = ({ data }) => {
      const event = JSON.parse(data);
      if (event.event === 'login') (event.user === user ? task(ask) : Promise.resolve()).then(resolve, reject);
      else if (event.event !== 'message' && event.event !== 'happened') asked.get(event.request_id)?.(event);
    };
  }).finally(() => socket.close());
}
