import { newId } from '../outbox.js';
import { DOUBTFUL, RequestError, UNDECIDED } from '../request-error.js';
import { pause, within } from '../waits.js';
import { withdrawOrFind } from '../withdrawal.js';

/** @typedef {import('./controls.js').Control} Control */
/** @typedef {{conversation: import('../store.js').Conversation, thread?: number}} Place */
/**
 * A message with controls, where it is shown, and as of which index. It has a `proof` if it is ephemeral.
 * @typedef {Place & {key: string, bot: string, target?: number, revision?: number, proof?: string}} Source
 */
/** A modal or a Home. With `revision`, an action is refused if the bot has updated it. @typedef {{key: string, bot: string, view: number, revision?: number}} ViewSource */
/** @typedef {{block_id: string, action_id: string}} ControlIds */
/**
 * `unsure`: the request has no answer, and is being withdrawn. `unsent`: that has worked. `unknown`: the chat cannot say what became of it.
 * @typedef {'sending' | 'unsure' | 'waiting' | 'slow' | 'answered' | 'expired' | 'unsent' | 'refused' | 'unknown'} State
 */
/**
 * @typedef {object} Progress
 * @property {string} bot
 * @property {string} label  The command with its slash, or what was pressed. Empty for a press that this page has not made.
 * @property {State} state
 * @property {boolean} [isFresh]  Whether it is too new for a note, which a quick bot would only make flash.
 * @property {boolean} [hasLeft]  Whether its request has been given to the connection.
 * @property {number} [index]
 * @property {string} [control]  Identifies what was pressed.
 * @property {number} [view]  The modal or Home that shows its note.
 * @property {boolean} [isQuiet]  Whether it gets no note, because its caller says what became of it.
 * @property {(index: number) => void} [onStored]
 * @property {() => void} [onEnd]
 * @property {import('../outbox.js').Failure} [failure]
 */
/** A command, a press, a shortcut or a submission. @typedef {Partial<Place> & Progress} Interaction */

/** The times until an interaction gets a note, and between two questions about it. All are in milliseconds. */
const FRESH = 400;
const POLL = 4000;
/** How long the gateway may take to name a deadline, and a bot to suggest options. */
const PATIENCE = 10_000;
/** For this long, an ephemeral message counts as the answer to a press. */
const RECENT = 30_000;
/** The most ended interactions that are remembered. */
const MOST_ENDED = 50;

/** @param {Interaction} interaction @returns {boolean} */
export const isOpen = ({ state }) => ['sending', 'unsure', 'waiting', 'slow'].includes(state);

/** @param {{key: string}} source @param {ControlIds} control @returns {string} */
const keyOf = ({ key }, { block_id, action_id }) => JSON.stringify([key, block_id, action_id]);

/** The keys by which `interact` finds a control. @param {Source | ViewSource} source @param {ControlIds & {isPress?: boolean}} control @returns {object} */
function addressOf(source, { block_id, action_id, isPress }) {
  // After an update, a button with the same ids may mean something else. Other elements bring their own values.
  const revision = isPress ? source.revision : undefined;
  if ('view' in source) return { block_id, action_id, view: source.view, revision };
  return { block_id, action_id, target: source.target, proof: source.proof, expect: { revision } };
}

/** @param {import('../texts.js').Texts} t @param {import('../people.js').People} people @param {Interaction} interaction @returns {string} */
export function describeInteraction(t, people, { state, bot, label, failure }) {
  if (state === 'answered') return '';
  const sentence = t.bots.states[state](label ? t.quoted(label) : t.bots.press, people.inSentence(bot));
  return failure ? `${sentence} ${t.errorText(failure)}` : sentence;
}

/** What the user asks of bots. A late interaction is dangerous, so each is sent once, at once, and never through the outbox. */
export class Interactions {
  /** Those that are open or have failed, the oldest first. @type {Interaction[]} */
  all = [];
  /** Counts the changes of their states. */
  version = 0;

  /** What signals have said, by index. A signal may overtake the answer that names the index. @type {Map<number, State>} */
  #ended = new Map();
  /** @type {Source & {time: number} | undefined} */
  #lastPress;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /**
   * Runs a command. Throws if it is refused, or there is no connection.
   * @param {Place} place @param {import('./commands.js').BotCommand} command @param {string} text @returns {Promise<boolean>} whether it was stored
   */
  async run({ conversation, thread }, { name, bot }, text) {
    const interaction = this.#add({ conversation, thread, bot, label: `/${name}` });
    const keys = { [conversation.isChannel ? 'channel' : 'dst']: conversation.name, name, text: text || undefined, thread };
    await this.#send(interaction, 'run_command', keys).catch((failure) => {
      this.dismiss([interaction]);
      throw failure;
    });
    return !!interaction.index;
  }

  /** @param {Source} source @param {Control} control @param {{label: string, value: string}} [option] @returns {Promise<boolean>} whether the bot took it */
  async press(source, control, option) {
    if (this.isPending(source, control)) return false;
    const { conversation, thread, bot, target, revision, proof } = source;
    const interaction = this.#add({ conversation, thread, bot, label: (option ?? control).label, control: keyOf(source, control) });
    this.#lastPress = { ...source, time: Date.now() };
    const keys = { target, proof, action_id: control.action_id, block_id: control.block_id || undefined, option: option?.value || undefined };
    return this.#complete(interaction, 'press', { ...keys, expect: { revision } });
  }

  /**
   * Sends the action of an element of a layout, with the values of all its elements.
   * @param {Source | ViewSource} source @param {ControlIds & {label: string, values: object, isPress?: boolean, isQuiet?: boolean}} action
   * @returns {Promise<boolean>} whether the bot took it
   */
  act(source, action) {
    const place = 'view' in source ? { view: source.view } : { conversation: source.conversation, thread: source.thread };
    const interaction = this.#add(action.isQuiet
      ? { bot: source.bot, label: '', isQuiet: true } : { ...place, bot: source.bot, label: action.label, control: keyOf(source, action) });
    if ('conversation' in source) this.#lastPress = { ...source, time: Date.now() };
    return this.#complete(interaction, 'interact', { kind: 'action', ...addressOf(source, action), values: JSON.stringify(action.values) });
  }

  /**
   * Asks a bot for the options of a menu. Throws if it does not answer soon.
   * @param {Source | ViewSource} source @param {ControlIds & {query: string}} question @returns {Promise<any[]>}
   */
  async suggest(source, question) {
    const interaction = this.#add({ bot: source.bot, label: '', isQuiet: true });
    const keys = { kind: 'suggest', ...addressOf(source, question), text: question.query || undefined };
    const isAnswered = await within(this.#complete(interaction, 'interact', keys), PATIENCE);
    if (!isAnswered) {
      this.#set(interaction, 'expired');
      throw interaction.failure ?? new RequestError({ reason: 'unavailable' });
    }
    const { options = [] } = await this.#client.connection.askOnce('interaction_state', { interaction: interaction.index });
    return options;
  }

  /** Sends any other `interact`, and follows it. @param {Omit<Interaction, 'state'>} about @param {object} keys @returns {Interaction} */
  start(about, keys) {
    const interaction = this.#add(about);
    this.#complete(interaction, 'interact', keys);
    return interaction;
  }

  /** Sends an `interact` that needs no answer of the bot. Throws unless it is known to be stored. @param {object} keys @returns {Promise<void>} */
  async report(keys) {
    const deadline = await this.#askDeadline();
    await this.#client.connection.askOnce('interact', { ...keys, deadline });
  }

  /** @param {{key: string}} source @param {ControlIds} control @returns {boolean} */
  isPending(source, control) {
    return this.all.some((one) => isOpen(one) && one.control === keyOf(source, control));
  }

  /** Where the user has just pressed a control of a bot. @param {Place['conversation']} conversation @param {string} bot @returns {Place | undefined} */
  recentPress(conversation, bot) {
    const press = this.#lastPress;
    return press?.conversation === conversation && press.bot === bot && Date.now() - press.time < RECENT ? press : undefined;
  }

  /** Keeps an interaction from being sent, unless it has left. @param {Interaction} interaction */
  cancel(interaction) {
    if (!interaction.hasLeft) this.#set(interaction, 'unsent');
  }

  /** @param {Interaction[]} interactions */
  dismiss(interactions) {
    this.all = this.all.filter((one) => !interactions.includes(one));
    this.#client.changed();
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear(event) {
    if (event.event === 'restored') {
      this.#ended.clear();
      for (const one of this.all) this.#set(Object.assign(one, { index: undefined, thread: undefined }), 'unknown');
    }
    const { interaction: index, state, bot, command, thread } = event;
    if (event.event !== 'interaction' || (state !== 'answered' && state !== 'expired') || this.#ended.has(index)) return;
    this.#ended = new Map([...this.#ended].slice(1 - MOST_ENDED)).set(index, state);
    const { store } = this.#client;
    const own = this.all.find((one) => one.index === index);
    if (own) this.#set(own, state);
    else if (state === 'expired' && (event.kind ?? 'action') === 'action') {
      // The user has made it before a reload, or on another device.
      const conversation = store.get(store.idOf(event) ?? `@${bot}`);
      this.#set(this.#add({ conversation, thread, bot, index, label: command ? `/${command}` : '' }), state);
    }
  }

  /** A new attempt replaces the note about a failed one. @param {Omit<Interaction, 'state'>} keys @returns {Interaction} */
  #add(keys) {
    /** @type {Interaction} */
    const interaction = { ...keys, state: 'sending', isFresh: true };
    const isRepeated = (/** @type {Interaction} */ one) => one.conversation === keys.conversation && one.label === keys.label && one.control === keys.control;
    this.all.push(interaction);
    this.version += 1;
    this.dismiss(this.all.filter((one) => !isOpen(one)).filter((one, n, { length }) => isRepeated(one) || n < length - MOST_ENDED));
    setTimeout(() => {
      interaction.isFresh = false;
      this.#client.changed();
    }, FRESH);
    return interaction;
  }

  /** Changes the state, unless the interaction has ended. @param {Interaction} interaction @param {State} state */
  #set(interaction, state) {
    if (!isOpen(interaction) || interaction.state === state) return;
    const client = this.#client;
    interaction.state = state;
    this.version += 1;
    const hasEnded = !isOpen(interaction);
    // A shortcut may have no place for a note, and would seem to do nothing.
    const isNews = hasEnded || (state === 'slow' && (!interaction.conversation || !!client.homes.shown));
    if (state === 'answered' || (hasEnded && interaction.isQuiet)) this.dismiss([interaction]);
    else if (isNews && !interaction.isQuiet && !this.#isInSight(interaction)) client.notice((t) => describeInteraction(t, client.people, interaction));
    if (hasEnded) interaction.onEnd?.();
    client.modals.refresh();
    if (hasEnded) client.homes.refresh();
    client.changed();
  }

  /** @param {Interaction} interaction @returns {boolean} */
  #isInSight({ conversation, thread, view }) {
    const { store: { shown, panel }, homes, modals } = this.#client;
    const cover = modals.shown ?? homes.of(homes.shown);
    if (cover || homes.shown) return !!view && view === cover?.content.view;
    return conversation?.id === shown && (!panel || (!!panel.thread && panel.thread === thread));
  }

  /** Sends an interaction, and waits for its end. @param {Interaction} interaction @param {string} service @param {Record<string, any>} keys @returns {Promise<boolean>} */
  #complete(interaction, service, keys) {
    const send = () => this.#send(interaction, service, keys);
    // The chat also refuses a request without a revision, if an update of its view comes in the same moment.
    const repeat = (/** @type {RequestError} */ failure) => (failure.reason === 'view_changed' && !keys.revision ? send() : Promise.reject(failure));
    return new Promise((resolve) => {
      interaction.onEnd = () => resolve(interaction.state === 'answered');
      send().catch(repeat).catch((failure) => this.#set(Object.assign(interaction, { failure }), 'refused'));
    });
  }

  /** @param {Interaction} interaction @param {string} service @param {object} keys @returns {Promise<void>} */
  async #send(interaction, service, keys) {
    const { connection } = this.#client;
    connection.check();
    const deadline = await this.#askDeadline();
    if (!isOpen(interaction)) return;
    interaction.hasLeft = true;
    const [request_id, after] = [newId(), connection.index];
    try {
      this.#follow(interaction, (await connection.askOnce(service, { ...keys, request_id, deadline })).index, POLL);
    } catch (/** @type {any} */ failure) {
      if (!DOUBTFUL.includes(failure.reason)) throw failure;
      this.#set(interaction, 'unsure');
      const { found, spent } = await withdrawOrFind(connection, request_id, after, () => isOpen(interaction));
      if (found) this.#follow(interaction, found, 0);
      else this.#set(interaction, spent ? 'unsent' : 'unknown');
    }
  }

  /** Returns the time after which the gateway refuses the request. Fails if the connection is silent. @returns {Promise<number>} */
  async #askDeadline() {
    const { connection } = this.#client;
    // Timers stand still while a device sleeps.
    const end = Date.now() + PATIENCE;
    const answer = connection.takesWrites && await within(connection.askOnce('deadline', {}), PATIENCE);
    if (!answer || Date.now() > end) throw new RequestError({ reason: 'offline' });
    return answer.deadline;
  }

  /**
   * Asks about a stored interaction until it has ended, because the signal may be lost.
   * @param {Interaction} interaction @param {number} index @param {number} delay before the first question @returns {Promise<void>}
   */
  async #follow(interaction, index, delay) {
    if (!isOpen(interaction)) return;
    this.dismiss(this.all.filter((one) => one.index === index));
    interaction.index = index;
    interaction.onStored?.(index);
    this.#client.modals.expect(index);
    this.#set(interaction, this.#ended.get(index) ?? 'waiting');
    for (await pause(delay); isOpen(interaction); await pause(POLL)) {
      const { state, reason } = await this.#client.connection.ask('interaction_state', { interaction: index }).catch((failure) => failure);
      if (state === 'answered' || state === 'expired') this.#set(interaction, state);
      else if (!UNDECIDED.has(reason)) this.#set(interaction, state === 'waiting' ? 'slow' : 'unknown');
    }
  }
}
