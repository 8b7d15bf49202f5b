/** The picture of the servidores: the coordinator, and a link from it to each of the others. */
import { h, icon } from '../../dom.js';
import { t } from '../../settings.js';
import { durationText, secondText, offsetText, signedOffsetText } from './health-words.js';

/** @typedef {import('../../logic/health.js').Health} Health */
/** @typedef {import('../../logic/health.js').Report} Report */
/** @typedef {import('../../logic/health.js').Servidor} Servidor */
/** `unknown`: the report is old. @typedef {'well' | 'troubled' | 'waiting' | 'catching-up' | 'silent' | 'unknown'} Condition */

const texts = t.health;
const SVG = 'http://www.w3.org/2000/svg';

/** @param {Health} health @param {Report} report @returns {HTMLElement} */
export function clusterPicture(health, report) {
  const coordinator = report.servidores.find(({ name }) => health.state === 'live' && name === report.coordinator);
  const others = report.servidores.filter((servidor) => servidor !== coordinator);
  const conditions = others.map((servidor) => conditionOf(health, servidor));
  const items = others.map((servidor, position) => h('li', { 'data-condition': conditions[position] }, node(health, report, servidor)));
  const isAlone = others.length === 0;
  return h('div', { class: 'health-picture', role: 'group', 'aria-label': texts.picture, 'data-led': String(!!coordinator) },
    h('div', { class: 'health-lead' }, coordinator ? node(health, report, coordinator) : vacancy(health, report)),
    h('div', { class: 'health-links' }, coordinator && links(conditions)),
    isAlone ? h('p', { class: 'hint health-alone' }, texts.alone) : h('ul', { class: 'health-others' }, items));
}

/** @param {Health} health @param {Servidor} servidor @returns {Condition} */
function conditionOf(health, servidor) {
  if (health.state === 'silent') return 'silent';
  if (health.state !== 'live') return 'unknown';
  if (!servidor.answered) return 'silent';
  if (health.isCatchingUp(servidor)) return 'catching-up';
  if (health.presentProblems.some((problem) => problem.servidor === servidor.name)) return 'troubled';
  return health.report?.coordinator ? 'well' : 'waiting';
}

/** One curve to the middle of each of the rows, which are equally high. @param {Condition[]} conditions @returns {SVGElement} */
function links(conditions) {
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('viewBox', '0 0 100 100');
  svg.setAttribute('preserveAspectRatio', 'none');
  svg.setAttribute('aria-hidden', 'true');
  conditions.forEach((condition, position) => {
    const end = (100 * (position + 0.5)) / conditions.length;
    const path = document.createElementNS(SVG, 'path');
    path.setAttribute('d', `M0 50C55 50 45 ${end} 100 ${end}`);
    path.dataset.condition = condition;
    // The curves overlap where they begin, and a working one should lie on top.
    if (condition === 'well') svg.append(path);
    else svg.prepend(path);
  });
  return svg;
}

/** Stands where the coordinator would. @param {Health} health @param {Report} report */
function vacancy({ state }, { servidores }) {
  const majority = Math.floor(servidores.length / 2) + 1;
  const isElecting = state === 'live' && servidores.filter(({ answered }) => answered).length >= majority;
  const isKnown = state === 'live' || state === 'silent';
  const detail = isElecting ? texts.electing : texts.majority(majority, servidores.length);
  return h('div', { class: 'health-node health-vacancy', 'data-condition': isElecting ? 'waiting' : 'unknown' },
    nodeHeader('crown', isKnown ? texts.noCoordinator : texts.roles.coordinator, isKnown ? detail : texts.unknown));
}

/** @param {'crown' | 'cluster'} symbol @param {string} name @param {import('../../dom.js').Child[] | string} detail @param {HTMLElement | false} [tag] */
const nodeHeader = (symbol, name, detail, tag) => h('div', { class: 'health-heading' },
  h('span', { class: 'health-symbol' }, icon(symbol)),
  h('div', null, h('p', { class: 'title' }, name), h('p', { class: 'hint' }, detail)),
  tag);

/** @param {Health} health @param {Report} report @param {Servidor} servidor @returns {HTMLElement} */
function node(health, report, servidor) {
  const { name, role, rank } = servidor;
  const condition = conditionOf(health, servidor);
  const sighting = health.sightings.get(name);
  const options = { class: 'health-node', 'data-servidor': name, 'data-condition': condition };
  const rankText = rank > 0 && ` · ${texts.rank(rank)}`;
  if (condition === 'silent' || condition === 'unknown') {
    const standing = h('strong', null, condition === 'silent' ? texts.silent : texts.unknown);
    const missed = health.state === 'live' && sighting ? report.commit - sighting.applied : 0;
    const notes = [sighting && texts.lastHeard(secondText(sighting.heardAt)), missed > 0 && texts.missed(missed)].filter(Boolean);
    return h('div', options, nodeHeader('cluster', name, [standing, rankText]), notes.length > 0 && h('p', { class: 'hint' }, notes.join(' · ')));
  }
  const roles = /** @type {Record<string, string>} */ (texts.roles);
  const standing = h('strong', { class: `role ${role}` }, roles[role] ?? role);
  const uptime = h('span', { class: 'hint health-uptime' }, h('span', null, texts.uptime(durationText(servidor.uptime_ms))), h('span', null, `v${servidor.release}`));
  return h('div', { ...options, 'data-role': role },
    nodeHeader(name === report.coordinator ? 'crown' : 'cluster', name, [standing, rankText], uptime),
    facts(report, servidor),
    condition === 'catching-up' ? progress(servidor, sighting?.leftAt ?? 0) : sighting?.caughtUp && caughtUp(sighting.caughtUp.entries));
}

/** @param {Report} report @param {Servidor} servidor */
function facts(report, { name, applied, behind, clock_offset_ns, clock_bound_ns, disk_bytes, disk_free_bytes }) {
  const lag = behind ? texts.entries(behind) : texts.upToDate;
  return h('dl', { class: 'health-facts' },
    name === report.coordinator ? fact(texts.log, texts.entries(applied)) : fact(texts.lag, lag),
    fact(texts.clock, signedOffsetText(clock_offset_ns), `±\u00a0${offsetText(clock_bound_ns)}`),
    fact(texts.disk, texts.used(t.files.size(disk_bytes)), texts.free(t.files.size(disk_free_bytes))));
}

/** @param {string} name @param {string} value @param {string} [note] */
const fact = (name, value, note) => h('div', null, h('dt', null, name), h('dd', null, value, ' ', note && h('small', null, note)));

/** @param {Servidor} servidor @param {number} leftAt the entry at which it fell behind */
function progress({ name, applied, behind, catch_up_to, catch_up_seconds }, leftAt) {
  // A long way may have begun before this page was opened, so it is measured as `papo status` does.
  const from = catch_up_to === undefined ? leftAt : 0;
  const goal = catch_up_to ?? applied + behind;
  const percent = Math.min(100, Math.floor((100 * (applied - from)) / Math.max(1, goal - from)));
  const left = catch_up_seconds === undefined ? '' : durationText(Math.max(1, catch_up_seconds) * 1000);
  return h('div', { class: 'health-progress' },
    h('p', null, texts.catchingUp(percent, left)),
    h('progress', { max: 100, value: percent, 'aria-label': texts.progressOf(name) }));
}

/** @param {number} entries */
const caughtUp = (entries) => h('p', { class: 'health-return' }, icon('check'), entries ? texts.caughtUp(entries) : texts.back);
