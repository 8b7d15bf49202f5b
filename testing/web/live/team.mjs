/** Three people and their random operations. The first one, `ana`, has the page that is watched. */
import { Account } from './account.mjs';

/** Operations are drawn without regard to what happens at the same time, or to who is a member. */
const EXPECTED = new Set(['no_such_message', 'no_such_channel', 'not_a_member', 'denied']);

/** @param {number} seed @returns {(n: number) => number} a function that draws from 0 to n - 1 */
export function randomOf(seed) {
  let state = seed * 7919 + 1;
  return (n) => (state = (state * 48271) % 2147483647) % n;
}

export class Team {
  /** The messages that somebody has tried to delete. */
  deleted = new Set();

  /** @param {number} seed @param {(kind: string) => void} tally is told of each operation that took effect */
  static async gather(seed, tally) {
    const team = Object.assign(new Team(), { random: randomOf(seed), tally });
    const people = await Promise.all(['ana', 'bia', 'caio'].map((name) => Account.register(`${name}${seed}`)));
    const [ana, bia, caio] = people;
    const channel = (name) => ({ id: `#${name}${seed}`, channel: `${name}${seed}`, people, messages: [] });
    const [main, secret, outside] = ['geral', 'segredo', 'obras'].map(channel);
    outside.people = [bia, caio];
    const direct = [bia, caio].map((other) => ({ id: `@${other.user}`, people: [ana, other], messages: [] }));
    Object.assign(team, { ana, bia, caio, main, secret, outside, places: [main, secret, outside, ...direct] });
    for (const place of [main, secret, outside]) {
      await bia.ask('channel', { channel: place.channel, private: place === secret });
      await bia.ask('join', { channel: place.channel });
      await bia.ask('invite', { channel: place.channel, user: caio.user });
    }
    // More than a page of messages and of replies, which ana has no need to read.
    await team.flood(main, 70);
    team.longThread = (await team.post(main, bia, { message: 'um assunto longo' })).index;
    await team.flood(main, 65, { reply_to: team.longThread });
    await team.flood(main, 40);
    for (const { index } of [main.messages[0], main.messages.at(-1)]) await bia.ask('pin', { target: index });
    await ana.ask('join', { channel: main.channel });
    await bia.ask('invite', { channel: secret.channel, user: ana.user });
    return team;
  }

  pick(items) {
    return items[this.random(items.length)];
  }

  /** Mostly one of the newest messages, so that operations meet. @param {object} place @param {(message: object) => boolean} [fits] */
  message(place, fits = () => true) {
    const all = place.messages.filter((message) => !this.deleted.has(message.index) && fits(message));
    return this.pick(this.random(4) ? all.slice(-5) : all);
  }

  text() {
    const [ana, bia] = [`@${this.ana.user}`, `@${this.bia.user}`];
    return `${this.pick(['oi', 'oi', '**veja**', ana, ana, bia, '@all', `@all ${ana}`])} ${this.random(1000)}`;
  }

  /** The keys that name a conversation for one of its people. */
  keysOf({ channel, people }, who, key = 'with') {
    return channel ? { channel } : { [key]: people.find((other) => other !== who).user };
  }

  async post(place, who, keys) {
    const { index } = await who.ask(place.channel ? 'publish' : 'message', { ...this.keysOf(place, who, 'dst'), ...keys });
    const message = { index, who, thread: keys.reply_to, files: [...keys.files ?? []] };
    place.messages.push(message);
    return message;
  }

  /** Posts many messages of the others, a few at a time. */
  async flood(place, count, keys) {
    for (let n = 0; n < count; n += 5) {
      await Promise.all(Array.from({ length: 5 }, () => this.post(place, this.pick([this.bia, this.caio]), { message: this.text(), ...keys })));
    }
  }

  /** Does one thing to the messages or markers of a conversation. @param {object} place @param {number} [thread] gets half of the replies */
  async act(place, thread) {
    const who = this.pick([...place.people, place.people.at(-1)]);
    const isRoot = (message) => !message.thread;
    const hasReplies = ({ index }) => place.messages.some((reply) => reply.thread === index && !this.deleted.has(reply.index));
    const target = this.message(place, thread && this.random(2) ? (message) => [message.index, message.thread].includes(thread) : undefined);
    const root = thread && this.random(2) ? thread : this.message(place, this.random(2) ? hasReplies : isRoot)?.index;
    const reply = this.message(place, (message) => !isRoot(message) && message.who !== this.ana);
    const remove = (message) => {
      this.deleted.add(message.index);
      return message.who.ask('delete', { target: message.index });
    };
    const read = (keys) => this.ana.ask('read', { ...this.keysOf(place, this.ana), ...keys });
    const file = async (name) => this.post(place, who, { files: [await who.upload(name)], ...(!this.random(3) && { reply_to: root }) });
    const parent = this.message(place, hasReplies);
    const withFile = this.message(place, ({ files }) => files?.length);
    const operations = [
      ['message', 8, true, () => this.post(place, who, { message: this.text() })],
      ['file', 2, true, () => file(this.pick(['foto.png', 'ata.txt']))],
      ['reply', 8, root, () => this.post(place, who, { message: this.text(), reply_to: root })],
      ['reply', 1, root, () => this.post(place, who, { message: this.text(), reply_to: root, also_to_channel: true })],
      ['edit', 5, target, () => target.who.ask('edit', { target: target.index, message: this.text() })],
      ['deletion', 3, target, () => remove(target)],
      ['deletion of a root', 1, parent, () => remove(parent)],
      ['removal of a file', 2, withFile, () => withFile.who.ask('detach', { target: withFile.index, file: withFile.files.pop() })],
      ['reaction', 4, target, () => who.ask('react', { target: target.index, emoji: this.pick(['👍', '👍🏽', '🎉']), remove: !this.random(3) })],
      ['pin', 4, target, () => who.ask('pin', { target: target.index, remove: !this.random(3) })],
      ['subject', 1, place.channel, () => this.bia.ask('subject', { channel: place.channel, subject: `assunto ${this.random(1000)}` })],
      ['marker', 2, target, () => read({ upto: target.index })],
      ['marker in a thread', 2, reply, () => read({ thread: reply.thread, upto: reply.index })],
    ];
    const [kind, , , operation] = this.pick(operations.flatMap((one) => Array(one[2] ? one[1] : 0).fill(one)));
    await this.attempt(kind, operation);
  }

  /** Ana marks a message on another device. @param {object} place */
  async mark(place) {
    const target = this.message(place)?.index;
    const [service, keys] = this.pick([['mark_unread'], ['mark_read', { earlier: !this.random(2) }], ['follow', { remove: !this.random(2) }]]);
    if (target) await this.attempt(service, () => this.ana.ask(service, { target, ...keys }));
  }

  /** Lets ana or caio leave or enter a channel. Ana joins on her page or on another device. @param {import('./tab.mjs').Tab} tab */
  async move(tab) {
    const { ana, bia, caio, main, secret, outside } = this;
    const who = this.pick([ana, ana, ana, caio]);
    const place = this.pick([main, secret, secret, outside]);
    const { channel } = place;
    const { users } = await bia.ask('about', { channel });
    const leave = () => (place === secret ? bia.ask('remove', { channel, user: who.user }) : who.ask('leave', { channel }));
    const device = who === ana && !tab.isCut && this.random(2) ? tab.client.connection : who;
    const enter = () => (place === secret ? bia.ask('invite', { channel, user: who.user }) : device.ask('join', { channel }));
    if (!users.includes(who.user)) return this.attempt('entry', enter);
    await this.attempt('departure', leave);
    if (place === outside || (place === secret && this.random(2))) return;
    for (let n = this.random(4); n > 0; n--) await this.act(place);
    await this.attempt('entry', enter);
  }

  async attempt(kind, operation) {
    try {
      await operation();
      this.tally(kind);
    } catch (error) {
      if (!EXPECTED.has(error.reason)) throw error;
    }
  }
}
