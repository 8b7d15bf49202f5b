import { button, h, icon, reconcile, redraw } from '../dom.js';
import { AuditTrail } from '../logic/audit.js';
import { ALL_ACCOUNTS } from '../logic/finder/people.js';
import { channelIn, isolate } from '../logic/names.js';
import { textFor } from '../logic/texts.js';
import { dayInput, field, form, timeOn } from '../parts/forms.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { endText } from './guests.js';
import { PersonInput } from './person-input.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/audit.js').AuditEvent} AuditEvent */

const texts = t.audit;
const moment = timeFormat({ dateStyle: 'medium', timeStyle: 'medium' });

/**
 * What an event calls its deleted accounts and its deleted channel, by the filter that finds each.
 * @param {AuditEvent} event @returns {Record<string, string>}
 */
const deletedIn = ({ by_number, user_number, channel_number }) => ({
  actor: by_number ? texts.numberedAccount(String(by_number)) : '',
  person: user_number ? texts.numberedAccount(String(user_number)) : '',
  channel: channel_number ? texts.numberedChannel(String(channel_number)) : '',
});

/**
 * The key of a request for a filter, which holds a name or the label of something deleted.
 * @param {HTMLInputElement} input @param {(number: string) => string} labelOf @param {(typed: string) => string} nameIn @returns {object}
 */
function filterOf({ name, value }, labelOf, nameIn) {
  const number = Number(/\d+/.exec(value)?.[0]);
  return number && value.trim() === labelOf(String(number)) ? { [`${name}_number`]: number } : { [name]: nameIn(value) || undefined };
}

/** @param {import('../logic/audit.js').ExportDetails} limits @param {string} user @param {string} channel @returns {string} */
function exportText(limits, user, channel) {
  const { exported } = texts;
  return [
    limits.format === 'html' ? exported.html : exported.slack,
    user && exported.user(user),
    limits.one_channel && exported.channel(channel),
    limits.since && exported.since(moment.format(new Date(limits.since))),
    limits.until && exported.until(moment.format(new Date(limits.until))),
    limits.private ? exported.withPrivate : exported.withoutPrivate,
  ].filter(Boolean).join(', ');
}

/** @param {Client} client @param {AuditEvent} event @returns {string} */
function sentence({ people }, event) {
  const { action, by, source, channels = [] } = event;
  const deleted = deletedIn(event);
  const actor = deleted.actor || (by ? people.inFull(by) : textFor(texts.sources, source) ?? source);
  const account = deleted.person || (event.user ? people.inFull(event.user) : '');
  const user = [account, event.email && isolate(event.email)].filter(Boolean).join(', ');
  const other = event.other ? people.inFull(event.other) : people.deletedLabel;
  const nameless = (/** @type {number} */ n) => (n === channels.indexOf('') && deleted.channel) || texts.deletedChannel;
  const channel = t.list(channels.map((name, n) => (name ? `#${isolate(name)}` : nameless(n))));
  const group = event.group && isolate(event.group);
  if (event.export) return `${actor} ${exportText(event.export, user, channel)}`;
  // A newer servidor may know more actions.
  const describe = textFor(texts.events, action) ?? (() => `${action} ${user} ${channel}`);
  return `${actor} ${describe({ ...event, user, other, group, isSelf: actor === user, channel, until: endText(event.until) }).trim()}`;
}

/** Lists and filters the audit trail. */
class Audit extends View {
  /** @type {AuditTrail | undefined} */
  #trail;
  #isFiltered = false;
  #list = h('ul', { class: 'row-list ruled audit' });
  #end = h('div', { class: 'audit-end' });
  /** Unfolds the filters. Only phones fold them. */
  #toggle = button([texts.showFilters, icon('expand')], () => this.#unfold(this.#toggle.getAttribute('aria-expanded') !== 'true'), '', {
    name: 'show-filters', 'aria-expanded': 'false',
  });
  #clear = button(texts.clear, () => this.#clearFilters(), 'quiet', { name: 'clear-filters', hidden: true });

  build() {
    this.addEventListener('input', () => this.#offerClearing());
    this.replaceChildren(this.#toggle, this.#filterForm(), this.#list, this.#end);
    this.#show({});
    this.keepCurrent(() => this.#trail?.renew());
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#trail?.close();
  }

  update() {
    if (!this.#trail) return;
    const { events, hasMore, isLoading, failure } = this.#trail;
    const rows = events.map((event) => ({ key: String(event.index), time: event.timestamp, text: sentence(this.client, event), deleted: deletedIn(event) }));
    reconcile(this.#list, rows, {
      key: ({ key }) => key, isSame: (row, before) => row.text === before.text,
      create: ({ time, text, deleted }) =>
        h('li', null, h('span', { class: 'list-row particulars' }, this.#withLinks(text, deleted)), h('time', { class: 'hint', dateTime: time }, moment.format(new Date(time)))),
    });
    const note = isLoading ? t.loading : !events.length && texts.nothing;
    redraw(this.#end,
      h('p', { class: failure ? 'error' : 'hint', role: 'status' }, failure ? t.errorText(failure) : note),
      hasMore && events.length > 0 && button(failure ? t.retry : texts.more, () => this.#trail?.more(), '', { name: 'more' }));
  }

  /** Turns the labels of what is deleted into links that filter by it. @param {string} text @param {Record<string, string>} deleted @returns {(string | HTMLElement)[]} */
  #withLinks(text, deleted) {
    const unlinked = Object.keys(deleted).filter((filter) => deleted[filter]);
    return text.split(/(\([^()]*\))/).map((part) => {
      const at = unlinked.findIndex((filter) => deleted[filter] === part);
      if (at < 0) return part;
      const [filter] = unlinked.splice(at, 1);
      return button(part, () => this.#filterBy(filter, part), 'link');
    });
  }

  /** @param {string} filter @param {string} value */
  #filterBy(filter, value) {
    const input = /** @type {HTMLInputElement} */ (this.querySelector(`[name=${filter}]`));
    this.#unfold(true);
    input.form?.reset();
    input.value = value;
    input.form?.requestSubmit();
    /** @type {HTMLElement} */ (this.querySelector('form .primary')).focus();
  }

  /** @param {boolean} isOpen */
  #unfold(isOpen) {
    this.#toggle.setAttribute('aria-expanded', String(isOpen));
  }

  /** Shows the button that clears the filters while one is applied or typed. */
  #offerClearing() {
    const typed = new FormData(this.querySelector('form') ?? undefined);
    this.#clear.hidden = !this.#isFiltered && ![...typed.values()].some(Boolean);
  }

  #clearFilters() {
    // The pressed button is about to go.
    /** @type {HTMLElement} */ (this.querySelector('form .primary')).focus();
    this.querySelector('form')?.reset();
    this.#show({});
  }

  /** @param {object} filters */
  #show(filters) {
    this.#isFiltered = Object.values(filters).some(Boolean);
    this.#offerClearing();
    this.#trail?.close();
    const { connection } = this.client;
    this.#trail = new AuditTrail({ ask: connection.ask.bind(connection), changed: () => this.update() }, filters);
    this.#trail.more();
  }

  /** @returns {HTMLElement} */
  #filterForm() {
    const { client } = this;
    const people = /** @type {const} */ (['actor', 'person']).map((name) => new PersonInput(client, name, texts.filters[name], { kinds: ALL_ACCOUNTS }));
    for (const { input } of people) input.required = false;
    const channel = h('input', { name: 'channel', autocomplete: 'off' });
    const actions = Object.entries(texts.actions).sort(([, a], [, b]) => a.localeCompare(b, t.locale));
    const action = h('select', { name: 'act' }, h('option', { value: '' }, texts.anyAction), actions.map(([value, label]) => h('option', { value }, label)));
    const [since, until] = [dayInput('since'), dayInput('until')];
    const named = async (/** @type {PersonInput} */ person) => {
      const user = await person.resolve();
      return filterOf(person.input, texts.numberedAccount, () => user);
    };
    const apply = async () => this.#show({
      ...await named(people[0]), ...await named(people[1]),
      ...filterOf(channel, texts.numberedChannel, channelIn), action: action.value || undefined,
      since: timeOn(since, '00:00'), until: timeOn(until, '23:59:59.999'),
    });
    const fields = Object.entries({ channel, action, since, until }).map(([name, input]) => field(texts.filters[/** @type {keyof typeof texts.filters} */ (name)], input));
    return form(apply, h('div', { class: 'audit-filters' }, people.map(({ element }) => element), fields),
      h('div', { class: 'buttons' }, h('p', { class: 'hint' }, texts.hint),
      this.#clear, h('button', { class: 'primary' }, texts.apply)));
  }
}

customElements.define('papo-audit', Audit);

/** The section in which administrators see who did what. @param {Client} client @returns {HTMLElement} */
export const auditSection = (client) => Object.assign(new Audit(), { client });
