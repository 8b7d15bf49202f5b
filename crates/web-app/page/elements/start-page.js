import { ActivityPage } from './activity-page.js';
import { Home } from './home.js';
import { View } from './view.js';

/** What the bare address shows beside the sidebar: the first steps while there are any, and otherwise Activity. */
export class StartPage extends View {
  #home = new Home();
  /** @type {ActivityPage | undefined} */
  #activity;
  /** Whether something has waited for the user. Reading it must not take the list away. */
  #wasCalled = false;

  build() {
    this.replaceChildren(Object.assign(this.#home, { client: this.client }));
  }

  update() {
    const { client } = this;
    this.#wasCalled ||= client.waiting() > 0;
    const showsActivity = this.#wasCalled || !this.#home.isNeeded;
    if (showsActivity === !!this.#activity) return;
    this.#home.hidden = showsActivity;
    this.#home.update();
    this.#activity?.remove();
    this.#activity = showsActivity ? new ActivityPage(client) : undefined;
    this.append(this.#activity ?? '');
  }
}

customElements.define('papo-start', StartPage);
