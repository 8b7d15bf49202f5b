import { h, keep } from '../dom.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { expiryLine } from './expired-session.js';
import { joinsConnectionLine, UnsentBar } from './unsent.js';
import { View } from './view.js';

const minute = timeFormat({ timeStyle: 'short' });
const dayAndMinute = timeFormat({ day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });

/** @param {number} time @returns {string} */
function brief(time) {
  const isToday = new Date(time).toDateString() === new Date().toDateString();
  return (isToday ? minute : dayAndMinute).format(time).replaceAll(' ', '\u00a0');
}

/** A line over every screen that says what is wrong with the connection, and how old the device's copy is while that is shown. */
export class ConnectionStatus extends View {
  build() {
    this.className = 'connection';
    this.setAttribute('role', 'status');
  }

  render() {
    const { client } = this;
    const { connection: { state }, copy } = client;
    const age = copy.isShown && copy.time ? t.offline.asOf(brief(copy.time)) : '';
    const expiry = expiryLine(client, age);
    const unsent = joinsConnectionLine(client) && keep('unsent', Object.assign(new UnsentBar(), { client, isInline: true }));
    if (expiry) return [...expiry, unsent && h('div', null, unsent)];
    if (unsent) {
      const problem = t.waiting.states[/** @type {keyof typeof t.waiting.states} */ (state)];
      return [h('span', null, `${problem} ${age} `), unsent, client.background.needsPage && h('div', null, t.offline.mustBeOpen)];
    }
    const text = `${state === 'online' ? '' : t.status[state]} ${age}`.trim();
    return text ? [text] : [];
  }
}

customElements.define('papo-connection-status', ConnectionStatus);
