import { h } from '../dom.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { pageHeader } from './page.js';
import { howToFinish } from './upgrade.js';
import { View } from './view.js';

/** The status of a servidor, as the chat's service `status` returns it. @typedef {Record<string, any>} Status */

const PAUSE = 1000;
/** After this time without an answer, a servidor is shown as silent. */
const SILENCE = 10_000;

/** Shows administrators the live status of the servidores. */
export class ClusterPage extends View {
  /** The latest status of each servidor, by name. @type {Map<string, {status: Status, heard: number}>} */
  #servers = new Map();
  /** @type {any} */
  #timer;
  #summary = h('div', { class: 'summary', role: 'status' });
  #facts = h('dl', { class: 'facts' });
  #table = h('tbody', null);
  #upgrade = h('section', { class: 'card upgrade', hidden: true }, h('h2', null, t.upgrade.title), h('p', null, t.upgrade.rollBack), howToFinish());

  build() {
    const { server, role, lag, clock, disk, uptime } = t.cluster;
    const columns = [server, role, lag, clock, disk, uptime];
    this.replaceChildren(
      pageHeader(this.client, 'cluster', t.cluster.title),
      h('div', { class: 'page', tabIndex: 0, role: 'region', 'aria-label': t.cluster.title },
        this.#summary, this.#upgrade, this.#facts,
        h('table', null, h('thead', null, h('tr', null, columns.map((text) => h('th', { scope: 'col' }, text)))), this.#table)));
    this.#poll();
  }

  update() {
    this.#upgrade.hidden = !this.client.features.isUpgrading;
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.#timer);
  }

  /** Asks for the status. Each request is answered by another servidor. */
  async #poll() {
    try {
      const { status } = await this.client.connection.ask('status');
      this.#servers.set(status.name, { status, heard: Date.now() });
      const { features } = this.client;
      if ((status.supported_version > status.cluster_version) !== features.isUpgrading) features.refresh();
    } catch {
      // The table shows which servidores are silent.
    }
    if (!this.isConnected) return;
    this.#draw();
    const isComplete = this.#servers.size >= ([...this.#servers.values()].at(0)?.status.members.length ?? 1);
    this.#timer = setTimeout(() => this.#poll(), isComplete ? PAUSE : 100);
  }

  #draw() {
    const heard = [...this.#servers.values()];
    const present = heard.filter(({ heard }) => Date.now() - heard < SILENCE).map(({ status }) => status);
    const latest = present.sort((a, b) => b.epoch - a.epoch)[0];
    if (!latest) return;
    const { members, desired, coordinator, coordinator_since, epoch } = latest;
    const commit = Math.max(...heard.map(({ status }) => status.commit));
    const names = [...new Set([...members.map((/** @type {Status} */ member) => member.name), ...desired])].sort();
    const isSilent = (/** @type {string} */ name) => Date.now() - (this.#servers.get(name)?.heard ?? 0) > SILENCE;
    const missing = names.filter(isSilent);
    const isHealthy = coordinator && !missing.length && members.length === desired.length;

    this.#summary.dataset.health = isHealthy ? 'good' : 'bad';
    const sentences = [isHealthy ? t.cluster.healthy : t.cluster.degraded, t.cluster.members(members.length, desired.length)];
    if (missing.length) sentences.push(t.cluster.missing(missing));
    const text = sentences.join(' · ');
    if (this.#summary.textContent !== text) this.#summary.textContent = text;
    const since = coordinator_since ? moment.format(new Date(coordinator_since)) : '–';
    this.#facts.replaceChildren(
      fact(t.cluster.coordinator, coordinator || t.cluster.noCoordinator),
      fact(t.cluster.election, `${since} · ${t.cluster.epoch(epoch)}`),
      fact(t.cluster.entries, commit.toLocaleString(t.locale)));
    this.#table.replaceChildren(...names.map((name) => {
      const status = this.#servers.get(name)?.status;
      if (status && !isSilent(name)) return drawServer(status, commit);
      return h('tr', { class: 'silent' }, h('th', { scope: 'row' }, name), h('td', { colSpan: 5 }, t.cluster.silent));
    }));
  }
}

/** @param {Status} status @param {number} commit the newest entry that anybody has */
function drawServer(status, commit) {
  const { name, role, version, applied, clock_offset_ns, clock_bound_ns, disk_bytes, disk_free_bytes, uptime_ms, catch_up_to, catch_up_seconds } = status;
  const left = catch_up_seconds == null ? '' : duration(Math.max(60, catch_up_seconds) * 1000);
  const roles = /** @type {Record<string, string>} */ ({ coordinator: t.cluster.coordinator, follower: t.cluster.follower });
  const milliseconds = (/** @type {number} */ ns) => (ns / 1e6).toLocaleString(t.locale, { maximumFractionDigits: 2 });
  const cells = {
    [t.cluster.role]: h('span', { class: `role ${role}` }, roles[role] ?? t.cluster.candidate),
    [t.cluster.lag]: catch_up_to ? t.cluster.catchingUp(Math.floor((100 * applied) / catch_up_to), left) : t.cluster.behind(Math.max(0, commit - applied)),
    [t.cluster.clock]: `${milliseconds(clock_offset_ns)} ± ${milliseconds(clock_bound_ns)} ms`,
    [t.cluster.disk]: t.cluster.diskUse(size(disk_bytes), size(disk_free_bytes)),
    [t.cluster.uptime]: duration(uptime_ms),
  };
  return h('tr', null, h('th', { scope: 'row' }, name, h('small', null, version)),
    Object.entries(cells).map(([label, cell]) => h('td', { 'data-label': label }, cell)));
}

const moment = timeFormat({ dateStyle: 'short', timeStyle: 'medium' });

/** @param {string} name @param {string} value */
const fact = (name, value) => h('div', null, h('dt', null, name), h('dd', null, value));

/** @param {number} bytes */
function size(bytes) {
  const step = Math.min(4, Math.max(1, Math.floor(Math.log10(bytes || 1) / 3)));
  return `${(bytes / 1000 ** step).toLocaleString(t.locale, { maximumFractionDigits: 1 })} ${['B', 'kB', 'MB', 'GB', 'TB'][step]}`;
}

/** Formats a duration with its two largest units. @param {number} ms */
function duration(ms) {
  const minutes = Math.floor(ms / 60_000);
  const parts = [[Math.floor(minutes / 1440), 'd'], [Math.floor(minutes / 60) % 24, 'h'], [minutes % 60, 'min']];
  const first = Math.max(0, parts.findIndex(([n]) => n));
  return parts.slice(first, first + 2).map(([n, unit]) => `${n} ${unit}`).join(' ');
}

customElements.define('papo-cluster', ClusterPage);
