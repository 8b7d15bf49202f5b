import { alarm } from './alarm.js';
import { Arrangement, byConversation } from './arrangement.js';
import { Keywords } from './keywords.js';
import { isReminder, isRoom, placeOf } from './store.js';
import { throttle } from './throttle.js';
import { isCounted } from './unread.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./store.js').Conversation} Conversation */
/** @typedef {'all' | 'mentions' | 'none'} Level */
/** Monday is day 1. @typedef {{time_zone: string, days: number[], start: string, end: string}} WorkingHours */
/**
 * @typedef {{conversations: {channel?: string, with?: string, level: Level}[], paused: boolean, paused_until?: string,
 *   working_hours?: WorkingHours, off_hours?: boolean, hours_change_at?: string, default_level?: Level, keywords?: string[],
 *   any_hour?: {channel?: string, with?: string}[], forbids_notify_anyway?: boolean}} Known
 */

/** The minimum time between two requests, in milliseconds. */
const PAUSE = 300;
/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 10_000;
/** The hour at which a pause "until tomorrow morning" ends. */
const MORNING = 8;
/** Before this hour, "tomorrow" is the day that has just begun. */
const DAWN = 5;

/** @param {Date} now @returns {number} */
export function secondsUntilMorning(now) {
  const morning = new Date(now.getFullYear(), now.getMonth(), now.getDate() + (now.getHours() < DAWN ? 0 : 1), MORNING);
  return Math.ceil((morning.getTime() - now.getTime()) / 1000);
}

/** What the account wants to be notified of, and how it arranges its conversations. All its devices share this. */
export class Preferences {
  /** Whether the chat has answered on this connection. */
  isCurrent = false;

  #refresh = throttle(() => this.#fetch(), PAUSE);
  #redrawAt = alarm(() => this.#client.changed());
  #refreshAt = alarm(() => this.#refresh());
  /** @type {Known} */
  #known;
  /** @type {Map<Conversation, {level: Level}>} */
  #levels;
  /** @type {Map<Conversation, object>} */
  #anyHour;
  /** The latest change of the keywords, whether it succeeds or not. @type {Promise<unknown>} */
  #keywordChange = Promise.resolve();
  #client;

  /** @param {import('./client.js').Client} client which has its `drawer` and `store` already */
  constructor(client) {
    this.#client = client;
    this.#known = client.drawer.get('preferences') ?? { conversations: [], paused: false };
    this.#levels = byConversation(client.store, this.#known.conversations);
    this.#anyHour = byConversation(client.store, this.#known.any_hour ?? []);
    this.keywords = new Keywords(this.#known.keywords);
    /** @type {Arrangement} */
    this.arrangement = new Arrangement(client);
  }

  /** @param {ChatEvent} event @returns {void} */
  hear({ event }) {
    if (event === 'offline' || event === 'lost') this.isCurrent = false;
    if (event === 'connected' && !this.#client.connection.isReturning) this.refresh();
  }

  /** Fetches the preferences soon. @returns {void} */
  refresh() {
    this.#refresh();
    this.arrangement.refresh();
  }

  /** @param {Conversation} conversation @returns {Level} */
  levelOf(conversation) {
    return this.choiceOf(conversation) ?? this.defaultOf(conversation);
  }

  /** Undefined while the conversation follows its default. @param {Conversation} conversation @returns {Level | undefined} */
  choiceOf(conversation) {
    return this.#levels.get(conversation)?.level;
  }

  /** @param {Conversation} conversation @returns {Level} */
  defaultOf(conversation) {
    return isRoom(conversation) ? this.channelDefault : 'all';
  }

  /** @returns {Level} */
  get channelDefault() {
    return this.#known.default_level ?? 'mentions';
  }

  /** Whether the user can change a conversation's default, so that choosing the same level differs from following it. @param {Conversation} conversation @returns {boolean} */
  canChangeDefault(conversation) {
    return isRoom(conversation);
  }

  /** @returns {boolean} */
  get isPaused() {
    return this.#known.paused && (this.pausedUntil?.getTime() ?? Infinity) > Date.now();
  }

  /** Undefined if a pause lasts until the user resumes. @returns {Date | undefined} */
  get pausedUntil() {
    const { paused_until: until } = this.#known;
    return until ? new Date(until) : undefined;
  }

  /** @returns {WorkingHours | undefined} */
  get workingHours() {
    return this.#known.working_hours;
  }

  /** The chat says when its answer flips, so the page needs no rules of time zones. @returns {boolean} */
  get isOffHours() {
    const { off_hours = false, hours_change_at = '' } = this.#known;
    return Date.parse(hours_change_at) <= Date.now() ? !off_hours : off_hours;
  }

  /** The conversations that pass a pause and the working hours. @returns {Conversation[]} */
  get anyHourConversations() {
    return [...this.#anyHour.keys()];
  }

  /** @param {Conversation} conversation @returns {boolean} */
  ringsAtAnyHour(conversation) {
    return this.#anyHour.has(conversation);
  }

  /** @param {Conversation} conversation @returns {boolean} */
  isPausedIn(conversation) {
    return this.isPaused && !this.ringsAtAnyHour(conversation);
  }

  /** Whether a pause or the working hours keep a conversation from notifying now. @param {Conversation} conversation @returns {boolean} */
  isSilencedIn(conversation) {
    return (this.isPaused || this.isOffHours) && !this.ringsAtAnyHour(conversation);
  }

  /** @returns {boolean} */
  get allowsNotifyAnyway() {
    return !this.#known.forbids_notify_anyway;
  }

  /**
   * Whether a message notifies the user, by the same rules as the servidor's pushes.
   * @param {Conversation} conversation @param {ChatEvent} message @returns {boolean}
   */
  calls(conversation, { index, from, text, tree, mentions, mentions_all, reply_to, also_to_channel }) {
    const { user, handles } = this.#client;
    const level = this.levelOf(conversation);
    if (level === 'none' || this.isPausedIn(conversation)) return false;
    // The user has chosen a reminder's time, so working hours do not silence it.
    if (from === user) return isReminder(conversation, user, mentions);
    if (this.isSilencedIn(conversation)) return false;
    const counter = reply_to ? conversation.threads.get(reply_to) : conversation;
    if (handles.callsUser(mentions) || this.#isCountedMention(counter, index, { text, tree, mentions })) return true;
    if ((!reply_to || also_to_channel) && (level === 'all' || mentions_all)) return true;
    // A private conversation counts all replies, even if only its mentions notify.
    if (level === 'mentions' && !isRoom(conversation)) return false;
    // The servidor counts replies only in the threads that the user follows.
    const thread = conversation.threads.get(reply_to);
    return !!thread && isCounted(thread, index);
  }

  /**
   * No record says whom a keyword calls, but the counts do. They list only the newest messages.
   * @param {import('./unread.js').Counter | undefined} counter @param {number} index @param {import('./keywords.js').Message} keys
   * @returns {boolean}
   */
  #isCountedMention(counter, index, keys) {
    if (!counter) return false;
    const listed = counter.newest.find((message) => message.index === index);
    if (listed) return !!listed.mention;
    return counter.unlisted.mentions > 0 && index <= counter.unlisted.end && this.keywords.foundIn(keys, this.#client).length > 0;
  }

  /** @param {WorkingHours} [hours] without them, every hour notifies @returns {Promise<void>} */
  setWorkingHours(hours) {
    return this.#change('working_hours', hours ?? {});
  }

  /** @param {Conversation} conversation @param {boolean} isOn @returns {Promise<void>} */
  setAnyHour(conversation, isOn) {
    return this.#change('any_hour', { ...placeOf(conversation), remove: !isOn });
  }

  /** @param {boolean} allowed @returns {Promise<void>} */
  allowNotifyAnyway(allowed) {
    return this.#change('allow_notify_anyway', { allowed });
  }

  /** @param {Conversation} conversation @param {Level | 'default'} level @returns {Promise<void>} */
  setLevel(conversation, level) {
    const isUsual = level === this.defaultOf(conversation) && !this.canChangeDefault(conversation);
    return this.#change('notify', { ...placeOf(conversation), level: isUsual ? 'default' : level });
  }

  /** @param {Conversation} conversation @returns {Promise<void>} */
  unmute(conversation) {
    return this.setLevel(conversation, this.defaultOf(conversation) === 'none' ? 'mentions' : 'default');
  }

  /** @param {Level} level @returns {Promise<void>} */
  setChannelDefault(level) {
    return this.#change('notify_default', { level });
  }

  /**
   * A request replaces the whole list. So each change waits for the one before, and begins with what the chat has then.
   * @param {(present: string[]) => string[]} change @returns {Promise<void>}
   */
  changeKeywords(change) {
    const changed = this.#keywordChange.then(async () => {
      const { connection } = this.#client;
      const { keywords = [] } = await connection.beforeWrite(() => connection.ask('full_preferences'));
      await this.#change('keywords', { keywords: change(keywords) });
    });
    this.#keywordChange = changed.catch(() => undefined);
    return changed;
  }

  /** @param {number} [seconds] without them, until `resume` @returns {Promise<void>} */
  pause(seconds) {
    return this.#change('pause', { seconds });
  }

  /** @returns {Promise<void>} */
  resume() {
    return this.pause(0);
  }

  /** @param {string} service @param {object} keys @returns {Promise<void>} */
  async #change(service, keys) {
    await this.#client.connection.ask(service, keys);
    await this.#fetch();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const client = this.#client;
    try {
      const answer = await client.connection.ask('full_preferences');
      const { conversations = [], paused = false, paused_until, working_hours, off_hours, hours_change_at, default_level, keywords } = answer;
      const { any_hour, forbids_notify_anyway } = answer;
      this.#known = { conversations, paused, paused_until, working_hours, off_hours, hours_change_at, default_level, keywords, any_hour, forbids_notify_anyway };
    } catch {
      setTimeout(this.#refresh, RETRY);
      return;
    }
    this.isCurrent = true;
    client.drawer.set('preferences', this.#known);
    const { conversations, paused_until, hours_change_at } = this.#known;
    this.#levels = byConversation(client.store, conversations);
    this.#anyHour = byConversation(client.store, this.#known.any_hour ?? []);
    this.keywords = new Keywords(this.#known.keywords);
    this.#redrawAt([paused_until, hours_change_at]);
    // If this device's clock is ahead of the chat's, the answer names a time that has passed.
    this.#refreshAt([hours_change_at && new Date(Math.max(Date.parse(hours_change_at), Date.now() + RETRY)).toISOString()]);
    client.changed();
  }
}
