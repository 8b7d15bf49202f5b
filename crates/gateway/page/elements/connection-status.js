import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { View } from './view.js';

const minute = timeFormat({ timeStyle: 'short' });
const dayAndMinute = timeFormat({ day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });

/** @param {number} time @returns {string} */
function brief(time) {
  const isToday = new Date(time).toDateString() === new Date().toDateString();
  return (isToday ? minute : dayAndMinute).format(time);
}

/** A line over every screen that says what is wrong with the connection, and how old the device's copy is while that is shown. */
export class ConnectionStatus extends View {
  build() {
    this.className = 'connection';
    this.setAttribute('role', 'status');
  }

  update() {
    const { connection: { state }, copy } = this.client;
    const problem = state === 'online' ? '' : t.status[state];
    const age = copy.isShown && copy.time ? t.offline.asOf(brief(copy.time)) : '';
    const text = `${problem} ${age}`.trim();
    if (this.textContent !== text) this.textContent = text;
  }
}

customElements.define('papo-connection-status', ConnectionStatus);
