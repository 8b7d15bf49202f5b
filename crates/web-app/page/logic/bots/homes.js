import { currentOf, Form } from '../blocks/form.js';
import { watcher } from './watcher.js';

/** @typedef {'home' | 'messages'} Tab */
/** @typedef {{content: import('./modal.js').Content, form: Form}} Home */

/** How long a bot may take to publish its first Home, before the page says that it has none. In milliseconds. */
const PATIENCE = 5000;

/** The Home tabs of bots. The page keeps those that it has shown, so they appear at once, with what was entered. */
export class Homes {
  /** @type {Map<string, Home>} */
  #byBot = new Map();
  /** The tab that is open in a bot's conversation. @type {{bot: string, tab: Tab, time: number, isReported?: boolean} | undefined} */
  #visit;
  #watch;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.#watch = watcher(client, () => this.#fetch(), () => !!this.shown);
  }

  /** The bot whose Home covers its messages. @returns {string | undefined} */
  get shown() {
    return this.#visit?.tab === 'home' ? this.#visit.bot : undefined;
  }

  /** @returns {boolean} */
  get isJustOpened() {
    return Date.now() - (this.#visit?.time ?? 0) < PATIENCE;
  }

  /** @param {string | undefined} bot @returns {Home | undefined} */
  of(bot = '') {
    return this.#byBot.get(bot);
  }

  /** @param {string} bot @param {Tab} tab */
  open(bot, tab) {
    this.#visit = { bot, tab, time: Date.now() };
    this.refresh();
    this.#client.changed();
  }

  leave() {
    this.#visit = undefined;
  }

  refresh() {
    if (this.#visit) this.#watch();
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear({ event, bot, problem, trigger, view }) {
    const client = this.#client;
    if (event === 'restored') this.#byBot.clear();
    if (event !== 'view' || bot !== this.shown) return;
    if (problem && !trigger && !view) client.notice((t) => t.forms.problem(client.people.inSentence(bot), problem));
    this.refresh();
  }

  /** Tells the bot of the visit, once there is a connection. Apps greet people then, so a doubtful attempt is not repeated. */
  #report() {
    const { apps, connection, interactions } = this.#client;
    const visit = this.#visit;
    if (!visit || visit.isReported || !connection.takesWrites || !apps.of(visit.bot)?.hears_opening) return;
    visit.isReported = true;
    interactions.report({ kind: 'open_home', bot: visit.bot, tab: visit.tab }).catch(() => {});
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const bot = this.shown;
    this.#report();
    if (!bot) return;
    const [content] = (await this.#client.connection.ask('views', { with: bot })).views;
    if (!content) return void this.#byBot.delete(bot);
    const known = this.of(bot);
    if (known && known.content.revision !== content.revision) known.form.update(content.layout);
    this.#byBot.set(bot, { content, form: known?.form ?? new Form(content.layout, { current: currentOf(this.#client, `@${bot}`) }) });
  }
}
