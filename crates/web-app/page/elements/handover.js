import { h } from '../dom.js';
import { isolate } from '../logic/names.js';
import { t } from '../settings.js';

/**
 * The answer to `departure`. Without `to`, something passes to the administrators.
 * @typedef {{event: string, channels?: {channel: string, to?: string, abandoned?: boolean}[], hidden_channels?: number,
 *   hooks?: {name: string, channel: string, to?: string}[], bots?: string[], tokens?: number, bot_tokens?: string[], invitation_links?: number}} Handover
 */

/** One account may have thousands of channels or webhooks. So many of each are named. */
const MOST_NAMED = 100;

/** @param {string[]} lines @returns {string[]} */
const cut = (lines) => (lines.length > MOST_NAMED ? [...lines.slice(0, MOST_NAMED), t.about.more(lines.length - MOST_NAMED)] : lines);

/**
 * Lists what ends, and what passes to whom, when an account is deactivated.
 * @param {import('../logic/people.js').People} people @param {string} user @param {Handover} handover @returns {HTMLElement}
 */
export function drawHandover(people, user, { channels = [], hidden_channels, hooks = [], bots = [], tokens, bot_tokens = [], invitation_links }) {
  const texts = t.accounts.handover;
  const heir = (/** @type {string | undefined} */ to) => (to ? people.inFull(to) : texts.admins);
  const lines = [
    people.get(user)?.admin && texts.role,
    ...cut(channels.map(({ channel, to, abandoned }) => (abandoned ? texts.abandoned(isolate(channel)) : texts.channel(isolate(channel), heir(to))))),
    hidden_channels && texts.hidden(hidden_channels),
    ...cut(hooks.map(({ name, channel, to }) => texts.hook(isolate(name), isolate(channel), heir(to)))),
    ...bots.map((bot) => texts.bot(people.inFull(bot))),
    ...bot_tokens.map((bot) => texts.botToken(people.inFull(bot))),
    tokens && texts.tokens(tokens),
    invitation_links && texts.links(invitation_links),
  ].filter(Boolean);
  return lines.length ? h('ul', { class: 'handover' }, lines.map((line) => h('li', null, line))) : h('p', { class: 'hint' }, texts.nothing);
}
