import { t } from '../settings.js';
import { View } from './view.js';

/** A line over every screen that says what is wrong with the connection. */
export class ConnectionStatus extends View {
  build() {
    this.className = 'connection';
    this.setAttribute('role', 'status');
  }

  update() {
    const { state } = this.client.connection;
    const text = state === 'online' ? '' : t.status[state];
    if (this.textContent !== text) this.textContent = text;
  }
}

customElements.define('papo-connection-status', ConnectionStatus);
