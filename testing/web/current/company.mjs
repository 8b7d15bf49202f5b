/** A small company in a chat of its own, and all that may change there. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';

const password = 'uma senha comprida';
/** The people who change. Those who watch are ana, an administrator, bia, a member, and gil, a guest. */
const COLLEAGUES = ['caio', 'dora', 'edu'];
/** Edu shares no channel with bia or gil. */
const MEMBERS = { geral: ['ana', 'bia', 'gil', 'caio', 'dora'], cofre: ['ana', 'bia', 'caio'], obras: ['dora', 'edu'] };

export class Company {
  /** The cookie of each account. @type {Map<string, string>} */
  cookies = new Map();
  /** The first message of a thread in `geral`. */
  thread = 0;
  /** The channel of bia's group. */
  group = '';

  #sessions = new Map();
  #count = 0;
  /** A search leaves out what is written after it, so only the first messages have the word that is searched for. */
  #word = 'plano';

  /** @param {string} address @param {(n: number) => number} random */
  constructor(address, random) {
    Object.assign(this, { address, random });
  }

  pick(items) {
    return items[this.random(items.length)];
  }

  /** Repeats a request while the gateway limits it or the chat is busy. */
  async #post(path, body, headers) {
    const options = { method: 'POST', body: JSON.stringify(body), headers: { 'content-type': 'application/json', ...headers } };
    for (const deadline = Date.now() + 60_000; ; await pause(200)) {
      const response = await fetch(`${this.address}/${path}`, options);
      const answer = await response.json();
      if (![429, 503].includes(response.status) || Date.now() > deadline) return { response, answer };
    }
  }

  /** Returns the answer, or nothing if the chat refuses what earlier changes have made impossible. */
  async attempt(user, service, keys) {
    const headers = { 'authorization': `Bearer ${this.#sessions.get(user)}`, 'idempotency-key': randomUUID() };
    const { response, answer } = await this.#post(`api/v1/${service}`, keys ?? {}, headers);
    const isUnderstood = !['bad_request', 'unknown_service'].includes(answer.reason);
    assert.ok(response.status < 500 && isUnderstood, `${service}: ${JSON.stringify(answer)}`);
    return response.ok ? answer : undefined;
  }

  async ask(user, service, keys) {
    return await this.attempt(user, service, keys) ?? assert.fail(`${user} was refused ${service} ${JSON.stringify(keys)}`);
  }

  async #register(user, given) {
    const invitation = given ?? (await this.ask('chefe', 'invitation', { for: user })).invitation;
    const { response, answer } = await this.#post('session', { user, password, invitation, register: true, request_id: randomUUID() });
    assert.ok(response.ok, JSON.stringify(answer));
    this.cookies.set(user, response.headers.get('set-cookie').split(';')[0]);
    await this.#logIn(user);
  }

  async #logIn(user) {
    this.#sessions.set(user, (await this.#post('api/v1/login', { user, password })).answer.session);
  }

  /** @param {string} invitation that of the first administrator, who makes most changes */
  async found(invitation) {
    await this.#register('chefe', invitation);
    await this.ask('chefe', 'setup', { invitation });
    for (const user of ['ana', 'bia', 'gil', ...COLLEAGUES]) await this.#register(user);
    await this.ask('chefe', 'role', { user: 'ana', admin: true });
    for (const channel of Object.keys(MEMBERS)) await this.#create(channel, channel === 'cofre');
    await this.ask('chefe', 'guest', { user: 'gil' });
    await this.attempt('chefe', 'invite', { channel: 'geral', user: 'gil' });
    this.group = (await this.ask('bia', 'group', { users: COLLEAGUES })).channel;
    this.thread = (await this.ask('bia', 'publish', { channel: 'geral', message: 'Qual é o plano?' })).index;
    for (const user of COLLEAGUES) await this.#introduce(user);
    this.#word = 'prazo';
  }

  async #create(channel, isPrivate) {
    await this.ask('chefe', 'channel', { channel, private: isPrivate });
    await this.attempt('chefe', 'join', { channel });
    for (const user of MEMBERS[channel]) await this.attempt('chefe', 'invite', { channel, user });
    await this.ask('chefe', 'publish', { channel, message: `O ${this.#word} ${++this.#count} é de @dora e @edu, em #obras` });
  }

  /** Leaves somebody's name wherever a message can have one. */
  async #introduce(user) {
    const message = `@bia, o ${this.#word} ${++this.#count}`;
    await this.attempt(user, 'profile', { display_name: `Colega ${this.#count}` });
    for (const [channel, members] of Object.entries(MEMBERS)) {
      if (!members.includes(user)) continue;
      await this.attempt(user, 'join', { channel });
      const target = (await this.attempt(user, 'publish', { channel, message }))?.index;
      if (!target) continue;
      await this.attempt(user, 'pin', { target });
      await this.attempt('bia', 'save', { target });
    }
    await this.attempt(user, 'publish', { channel: 'geral', message, reply_to: this.thread });
    await this.attempt(user, 'react', { target: this.thread, emoji: '👍' });
    await this.attempt(user, 'publish', { channel: this.group, message });
    await this.attempt(user, 'message', { dst: 'bia', message });
  }

  /** Each kind of change, by its name. @returns {Record<string, () => Promise<unknown>>} */
  get changes() {
    const person = () => this.pick(COLLEAGUES);
    const channel = () => this.pick(Object.keys(MEMBERS));
    const flip = () => !this.random(2);
    const order = (service, keys) => this.attempt('chefe', service, keys);
    const either = async (service, opposite, keys) => await order(service, keys) ?? order(opposite, keys);
    return {
      'display name': () => this.attempt(person(), 'profile', { display_name: `Nome ${++this.#count}` }),
      'status': () => this.attempt(person(), 'set_status', { text: `Ocupado ${++this.#count}` }),
      'deactivation': () => order('deactivate', { user: person() }),
      'reactivation': async () => {
        for (const user of COLLEAGUES) if (await order('reactivate', { user })) await this.#logIn(user);
      },
      'deleted account': () => order('forget', { user: person() }),
      'reused name': async () => {
        const user = person();
        await order('forget', { user });
        await this.#register(user);
        await this.#introduce(user);
      },
      'role': () => order('role', { user: this.pick(['bia', person()]), admin: flip() }),
      'guest': () => order('guest', { user: person(), remove: !this.random(3) }),
      'channel’s name': () => order('rename', { channel: channel(), title: `sala-${++this.#count}` }),
      'subject': () => order('subject', { channel: channel(), subject: `Assunto ${++this.#count}` }),
      'archive': () => either('archive', 'unarchive', { channel: this.pick(['cofre', 'obras']) }),
      'announcements': () => order('announcements', { channel: channel(), remove: !this.random(3) }),
      'owner': () => order('transfer', { channel: 'geral', user: person() }),
      'new channel': () => order('channel', { channel: `novo-${++this.#count}` }),
      'reused channel': async () => {
        const name = this.pick(['cofre', 'obras']);
        await this.ask('chefe', 'delete_channel', { channel: name });
        await this.#create(name, name === 'cofre' && flip());
      },
      'join': () => this.attempt(person(), 'join', { channel: channel() }),
      'leave': () => this.attempt(person(), 'leave', { channel: this.pick([channel(), this.group]) }),
      'removal': () => order('remove', { channel: channel(), user: person() }),
      'default channel': () => order('default_channel', { channel: 'geral', remove: !this.random(3) }),
      'handle': () => order('handle', { channel: 'geral', handle: `equipe${++this.#count}` }),
      'team’s name': () => order('team_name', { name: `Firma ${++this.#count}` }),
      'registration': () => order('admission', { registration: this.pick(['open', 'open', 'invite']) }),
      'passwords': () => order('password_rules', { guarded: !this.random(3) }),
      'retention': () => order('retention', { days: 100 + ++this.#count, ...(flip() ? { whole_chat: true } : { channel: channel() }) }),
      'invitation': () => order('invitation_link', { uses: ++this.#count }),
      'bot': () => order('bot', { name: `robo${++this.#count}` }),
      'favourite': () => this.attempt('bia', 'arrange', { channel: 'cofre', favourite: true }),
      'muting': () => this.attempt('bia', 'notify', { with: person(), level: 'none' }),
    };
  }
}
