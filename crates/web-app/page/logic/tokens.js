/** Recognizes tokens in texts, and writes the addresses and commands that use them. */
import { shellWord } from './addresses.js';

/** A token or a hook, as the service `tokens` reports it. @typedef {{id: number, name: string, user: string, created: string, bot?: boolean, channel?: string}} Token */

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
