/** Recognizes tokens in texts, and writes the addresses and commands that use them. */
import { shellWord } from './addresses.js';

/** `expect_every` is in seconds. @typedef {{notify?: string[], expect_every?: number, language: string, silent?: boolean}} HookSettings */
/**
 * A token or a hook, as the service `tokens` reports it.
 * @typedef {{id: number, name: string, user: string, created: string, bot?: boolean, channel?: string, settings?: HookSettings,
 *   declared?: boolean}} Token
 */

/** The seconds of each unit for the pause between a hook's calls, the largest first. @type {Record<string, number>} */
export const PAUSE_UNITS = { day: 86_400, hour: 3600, minute: 60, second: 1 };

/** A pause in the largest unit that leaves no rest. @param {number} seconds @returns {{count: number, unit: string}} */
export function splitPause(seconds) {
  const [unit, size] = Object.entries(PAUSE_UNITS).find(([, one]) => seconds % one === 0) ?? ['second', 1];
  return { count: seconds / size, unit };
}

/** Whether a text contains the token of an account or a hook. @param {string} text @returns {boolean} */
export const holdsToken = (text) => /(papo|hook)\\?_[\da-f]{40}/i.test(text);

/** @param {string} page the page's address, which may have a path @param {string} token @returns {string} */
export const addressOfHook = (page, token) => new URL(`hooks/${token}`, page).href;

/** @param {string} page @returns {string} */
export const addressOfMcp = (page) => new URL('mcp', page).href;

/** The variables that point a Slack program at this chat. @param {string} page @param {string} token @returns {string[]} */
export const slackVariables = (page, token) => [`SLACK_BOT_TOKEN=xoxb-${token}`, `SLACK_APP_TOKEN=xapp-${token}`, `SLACK_API_URL=${new URL('api/', page).href}`];

/** A command that posts to a hook. @param {string} address @param {string} text @returns {string} */
export const curlForHook = (address, text) => `curl -d ${shellWord(JSON.stringify({ text }))} ${shellWord(address)}`;

/** A command that sends a private message. @param {string} page @param {string} token @param {{dst: string, message: string}} keys @returns {string} */
export const curlForToken = (page, token, keys) =>
  `curl ${shellWord(new URL('api/v1/message', page).href)} -H 'Authorization: Bearer ${token}' -d ${shellWord(JSON.stringify(keys))}`;
