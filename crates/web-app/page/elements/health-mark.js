import { h, icon } from '../dom.js';
import { briefOf } from '../logic/health-brief.js';
import { CLUSTER } from '../route.js';
import { t } from '../settings.js';
import { problemText } from './admin/health.js';
import { View } from './view.js';

/** A line over every screen that tells administrators of the cluster's first problem, and leads to its health. */
export class HealthMark extends View {
  build() {
    this.setAttribute('role', 'status');
  }

  render() {
    const { admin, health: { problems, report, state } } = this.client;
    // The picture of the cluster has the same sentence.
    if (!admin || !problems.length || document.querySelector('papo-cluster')) return [];
    const text = problemText(problems[0]);
    const brief = briefOf(text);
    const isDown = state === 'silent' || !report?.coordinator;
    return [h('a', { href: CLUSTER, title: text, class: isDown ? 'is-down' : null }, icon('alert'), h('span', { class: 'name' }, brief), h('strong', null, t.frame.showHealth(problems.length)))];
  }
}

customElements.define('papo-health-mark', HealthMark);
