/** A model of what a servidor does with the messages of one channel, for tests of the page's logic. */

export const CHANNEL = 'geral';

/** @param {number} seed @returns {(n: number) => number} a function that draws from 0 to n - 1 */
export function randomOf(seed) {
  let state = seed * 7919 + 1;
  return (n) => (state = (state * 48271) % 2147483647) % n;
}

/** @param {string | null} text @returns {object[] | undefined} */
const treeOf = (text) => (text ? [{ type: 'paragraph', children: [text] }] : undefined);
/** @param {string} text @returns {string[] | undefined} */
const mentionsOf = (text) => text.match(/(?<=@)\w+/g) ?? undefined;

export class Servidor {
  /** The operations, each with its `index`. @type {object[]} */
  log = [];

  /** @param {object} operation @returns {number} its index */
  append(operation) {
    const index = this.log.length + 1;
    return this.log.push({ from: 'bia', ...operation, index, timestamp: new Date(index * 1000).toISOString() });
  }

  /** The messages as they were at an index, including deleted ones. @param {number} upto @returns {object[]} */
  stateAt(upto = this.log.length) {
    const all = new Map();
    for (const { service, index, from, timestamp, text, reply_to, target, emoji, remove } of this.log.slice(0, upto)) {
      const message = all.get(target);
      if (!service) {
        all.set(index, { index, user: from, message: text, timestamp, link: `link ${index}`, reactions: {}, reply_to, mentions: mentionsOf(text) });
      } else if (service === 'edit') Object.assign(message, { message: text, edited: timestamp, mentions: mentionsOf(text) });
      else if (service === 'delete') Object.assign(message, { message: null, reactions: {}, edited: undefined, mentions: undefined, pinned: undefined });
      else if (service === 'pin') message.pinned = !remove || undefined;
      else if (service === 'react') {
        const names = new Set(message.reactions[emoji]);
        names[remove ? 'delete' : 'add'](from);
        if (names.size) message.reactions[emoji] = [...names];
        else delete message.reactions[emoji];
      }
    }
    const messages = [...all.values()];
    const repliesOf = (root) => messages.filter(({ reply_to, message }) => reply_to === root && message !== null).length;
    return messages.map((message) => ({ ...message, replies: repliesOf(message.index), tree: treeOf(message.message) }));
  }

  /** The answer to `messages` of a servidor that has applied the log up to `index`. @param {object} request @param {number} index @returns {object} */
  messages({ thread, pinned, before = Infinity, after, around, limit }, index = this.log.length) {
    const state = this.stateAt(index);
    const all = state.filter((one) => (pinned ? one.pinned : (one.message !== null || one.replies > 0) && one.reply_to === thread));
    const countBefore = (bound) => all.filter((message) => message.index < bound).length;
    let [start, end] = [Math.max(0, countBefore(before) - limit), countBefore(before)];
    if (after !== undefined) [start, end] = [countBefore(after + 1), countBefore(after + 1) + limit];
    if (around !== undefined) [start, end] = [Math.max(0, countBefore(around) - (limit >> 1) - 1), countBefore(around) + (limit >> 1) + 1];
    const [messages, older, newer] = [all.slice(start, end), start > 0, end < all.length];

    const first = after !== undefined ? after + 1 : older ? messages[0].index : 0;
    const last = before < Infinity ? before - 1 : newer ? messages.at(-1).index : index;
    const subjects = this.log.slice(0, index).filter(({ service }) => service === 'subject');
    const events = subjects.map(({ index, timestamp, service, from, text }) =>
      ({ index, timestamp, service, by: from, subject: index === subjects.at(-1).index ? text : undefined }));
    const root = state.find((message) => message.index === thread);
    const page = { index, messages, root, older, newer, events: events.filter((event) => event.index >= first && event.index <= last) };
    return JSON.parse(JSON.stringify(page));
  }

  /** An operation as it reaches a page now. Texts that were replaced or deleted since are erased. @param {number} index @returns {object} */
  event(index) {
    const { text: written, ...operation } = this.log[index - 1];
    const { service, target = index } = operation;
    const erases = (later) => (service === 'subject' ? later.service === service : ['edit', 'delete'].includes(later.service) && later.target === target);
    const text = this.log.slice(index).some(erases) ? null : written;
    const said = { tree: treeOf(text), mentions: written && mentionsOf(written) };
    const keys = {
      undefined: { event: 'message', text, link: `link ${index}`, ...said },
      edit: { message: text, ...said },
      subject: { subject: text },
      delete: { thread: this.log[target - 1].reply_to },
    }[service];
    return JSON.parse(JSON.stringify({ event: 'happened', channel: CHANNEL, ...operation, ...keys }));
  }

  /** Appends a random operation that a servidor would accept. @param {(n: number) => number} random */
  appendAny(random) {
    const pick = (items) => items[random(items.length)];
    const from = pick(['ana', 'bia', 'caio']);
    const text = `${pick(['oi', '@ana', '@bia'])} ${this.log.length}`;
    const state = this.stateAt();
    const living = state.filter(({ message }) => message !== null);
    const message = pick(random(2) ? living : living.slice(-3));
    // The first message and its replies are the thread that tests open.
    const root = pick(living.filter(({ reply_to }) => !reply_to).slice(0, 1 + random(3)));
    const target = message?.index;
    this.append({ from, ...pick([
      ...Array(4).fill({ text }),
      { service: 'subject', text },
      ...(root ? Array(3).fill({ text, reply_to: root.index }) : []),
      ...(message ? [
        ...Array(2).fill({ service: 'edit', target, text, from: message.user }),
        ...Array(2).fill({ service: 'delete', target }),
        ...Array(4).fill({ service: 'pin', target, remove: !random(3) }),
        ...Array(4).fill({ service: 'react', target, emoji: pick(['👍', '🎉']), remove: !random(3) }),
      ] : []),
    ]) });
  }
}
