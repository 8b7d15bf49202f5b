/** The user groups that are tied to a channel, above its members. */
import { button, h } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { Ties } from '../../logic/user-groups/ties.js';
import { section } from '../../parts/forms.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { channelNote, teamFileTag } from '../team-file.js';
import { View } from '../view.js';
import { describeGroup, pickUserGroup } from './picker.js';
import { askToTie, askToUntie } from './questions.js';

/** @typedef {import('../../logic/user-groups/ties.js').Tie} Tie */

const texts = t.userGroups;

export class TieList extends View {
  #channel;
  #ties;
  /** Whether a question is open, or waits for its preview. */
  #isAsking = false;

  /** @param {import('../../logic/client.js').Client} client @param {import('../../logic/store.js').Conversation} channel */
  constructor(client, channel) {
    super();
    this.client = client;
    this.#channel = channel;
    this.#ties = new Ties(client, channel);
    this.className = 'section';
  }

  build() {
    this.keepCurrent(this.#ties.refresh, ['start', 'ties']);
  }

  render() {
    const { client } = this;
    const [channel, ties] = [this.#channel, this.#ties];
    const pickGroup = () => pickUserGroup(client, ties, (name) => this.#ask(() => askToTie(client, channel, ties, name)));
    const action = ties.offersTying && button(texts.tieGroup, pickGroup, '', { name: 'tie', 'aria-haspopup': 'dialog' });
    const list = ties.all.length > 0 && h('ul', { class: 'row-list' }, ties.all.map((tie) => this.#drawTie(tie)));
    const note = channelNote(channel, 'members');
    this.hidden = !action && !list && !note;
    return [(action || list) && section({ title: texts.title, hint: list ? texts.hint : texts.none, action, level: 'h3' }, list), note];
  }

  /** @param {Tie} tie @returns {HTMLElement} */
  #drawTie(tie) {
    const options = { name: 'untie', 'aria-label': texts.untieNamed(isolate(tie.group)), 'aria-haspopup': 'dialog' };
    const untie = this.#ties.offersUntying && button(texts.untie, () => this.#ask(() => this.#untie(tie)), '', options);
    const look = { title: tie.group, tags: teamFileTag(tie.declared), detail: describeGroup(tie) };
    return h('li', { 'data-group': tie.group }, row({ ...look, symbol: 'people' }, { title: tie.group }), untie);
  }

  /** @param {Tie} tie @returns {Promise<void>} */
  async #untie(tie) {
    if (!(await askToUntie(this.client, this.#channel, this.#ties, tie))) return;
    // The button that had the focus is gone, or unties another group now.
    /** @type {HTMLElement | null} */ (this.closest('[role=tabpanel]'))?.focus({ preventScroll: true });
  }

  /** @param {() => Promise<unknown>} question */
  #ask(question) {
    if (this.#isAsking) return;
    this.#isAsking = true;
    this.client.attempt(question().finally(() => (this.#isAsking = false)));
  }
}

customElements.define('papo-ties', TieList);
