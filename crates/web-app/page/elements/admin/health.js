/** The section Health: what needs an administrator, the picture of the servidores, the recent elections and the archive. */
import { h, icon } from '../../dom.js';
import { section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { View } from '../view.js';
import { clusterPicture } from './health-picture.js';
import { durationText, secondText, problemSentence, withCommands } from './health-words.js';

/** @typedef {import('../../logic/health.js').Health} Health */
/** @typedef {import('../../logic/health.js').Problem} Problem */

const texts = t.health;
const SHOWN_ELECTIONS = 5;
/** The kinds of problem with which a chat that has a coordinator still takes messages. */
const BEARABLE = [
  'missing', 'not_ready', 'cut_off', 'disk_fills_up', 'archive', 'rehearsal', 'no_key', 'mail', 'calls',
  'files_lost', 'files_unmended', 'files_given_up', 'files_unerased', 'clock_ahead', 'texts_lost', 'entries_unmended', 'waits_for_entry',
];

class HealthView extends View {
  #watch = () => this.client.health.watch(this.isConnected && document.visibilityState === 'visible');

  build() {
    document.addEventListener('visibilitychange', this.#watch);
    this.#watch();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    document.removeEventListener('visibilitychange', this.#watch);
    this.#watch();
  }

  render() {
    const { health, features } = this.client;
    const { report } = health;
    return [
      h('div', { class: 'health-overview' },
        verdict(health),
        sentenceList(health.presentProblems, 'health-problems', texts.problemsLabel),
        sentenceList(health.notes, 'health-notes', texts.notesLabel),
        features.isUpgrading && upgradeHint()),
      report && clusterPicture(health, report),
      report && h('div', { class: 'health-details' }, elections(report.elections), archive(health)),
    ];
  }
}

/** Screen readers announce it, so it has nothing that changes every second. @param {Health} health */
function verdict(health) {
  const { tone, title, detail, hasCaveat } = summarize(health);
  const symbol = icon(/** @type {const} */ ({ good: 'check', warning: 'alert', bad: 'alert', unknown: 'pulse' })[hasCaveat ? 'warning' : tone]);
  return h('div', { class: hasCaveat ? 'health-verdict has-caveat' : 'health-verdict', role: 'status', 'data-health': tone },
    h('span', { class: 'health-symbol' }, symbol),
    h('div', null, h('p', { class: 'title' }, title), detail && h('p', { class: 'hint' }, withCommands(detail))));
}

/** @param {Health} health @returns {{tone: 'good' | 'warning' | 'bad' | 'unknown', title: string, detail?: string, hasCaveat?: boolean}} */
function summarize({ state, report, presentProblems, notes }) {
  if (state === 'silent') return { tone: 'bad', title: texts.down };
  if (state === 'offline') return { tone: 'unknown', ...texts[state] };
  if (state === 'asking' || !report) return { tone: 'unknown', title: texts.asking };
  const answering = texts.answering(report.servidores.filter(({ answered }) => answered).length, report.servidores.length);
  if (!report.coordinator) return { tone: 'bad', title: texts.cannotWrite, detail: answering };
  const detail = `${answering} · ${texts.coordinates(report.coordinator)}`;
  if (!presentProblems.length) {
    const caveats = Object.entries(texts.caveats).filter(([kind]) => notes.some((note) => note.kind === kind)).map(([, words]) => words);
    const hasCaveat = caveats.length > 0;
    return { tone: 'good', title: hasCaveat ? texts.worksBut(caveats) : texts.well, detail, hasCaveat };
  }
  const count = texts.problemCount(presentProblems.length);
  const keepsWorking = presentProblems.every(({ kind }) => BEARABLE.includes(kind));
  return { tone: 'warning', title: keepsWorking ? texts.keepsWorking(count) : count, detail };
}

/** @param {Problem[]} problems @param {string} className @param {string} label */
function sentenceList(problems, className, label) {
  const item = (/** @type {Problem} */ problem) => h('li', { 'data-kind': problem.kind }, withCommands(problemSentence(problem)));
  return problems.length > 0 && h('ul', { class: className, 'aria-label': label }, problems.map(item));
}

const upgradeHint = () => h('section', { class: 'card upgrade' },
  h('h2', null, t.upgrade.title),
  h('p', null, t.upgrade.rollBack),
  h('p', null, t.upgrade.finish, ' ', h('code', null, 'papo upgrade finish'), t.upgrade.chart, ' ', h('code', null, 'upgrade.finish=true'), '. ', t.upgrade.final));

/** @param {import('../../logic/health.js').Election[]} all newest first */
function elections(all) {
  const items = all.slice(0, SHOWN_ELECTIONS).map(({ coordinator, timestamp, epoch, failover }, position) => {
    const previous = all[position + 1]?.coordinator;
    let sentence = texts.elected(coordinator);
    if (previous === coordinator) sentence = texts.electedAgain(coordinator);
    else if (previous && failover) sentence = texts.electedAfterLoss(coordinator, previous);
    else if (previous) sentence = texts.tookOver(coordinator, previous);
    return h('li', { class: failover ? 'failover' : null, 'data-coordinator': coordinator },
      h('p', null, sentence),
      h('p', { class: 'hint' }, h('time', { dateTime: timestamp }, secondText(timestamp)), ` · ${texts.epoch(String(epoch))}`));
  });
  const content = items.length ? h('ol', { class: 'health-elections' }, items) : h('p', { class: 'hint' }, texts.noElections);
  return section({ title: texts.elections }, content);
}

/** @param {Health} health */
function archive({ state, report }) {
  const places = state === 'live' ? report?.archives : undefined;
  /** @type {HTMLElement} */
  let content = h('p', { class: 'hint' }, texts.archiveUnknown);
  if (places?.length) content = h('ul', { class: 'health-places' }, places.map(placeItem));
  else if (places) content = h('div', { class: 'health-unarchived' }, h('p', null, texts.notArchived), h('p', { class: 'hint' }, withCommands(texts.howToArchive)));
  return section({ title: texts.archive }, content);
}

/** @param {import('../../logic/health.js').Place} place @returns {HTMLElement} */
function placeItem({ place, flaw, of_original, behind_ms, verified }) {
  const flaws = /** @type {Record<string, string>} */ (texts.flawNames);
  let detail = texts.placeIsOriginals;
  if (flaw) detail = flaws[flaw] ?? flaw;
  else if (!of_original) detail = texts.placeIsWell(durationText(Math.max(1000, behind_ms)), secondText(verified));
  const tone = flaw ? 'bad' : of_original ? 'unknown' : 'good';
  return h('li', { 'data-health': tone },
    h('span', { class: 'health-symbol' }, icon('archive')),
    h('div', null, h('p', null, h('bdi', null, place)), h('p', { class: 'hint' }, detail)));
}

customElements.define('papo-cluster', HealthView);

/** @param {import('../../logic/client.js').Client} client @returns {HTMLElement} */
export const healthSection = (client) => Object.assign(new HealthView(), { client });

/** One sentence with the next step. @param {Problem} problem @returns {string} */
export const problemText = (problem) => problemSentence(problem).replaceAll('`', '');
