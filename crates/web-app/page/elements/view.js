import { redraw } from '../dom.js';

/** An element that displays a part of the chat, and is updated when the chat changes. */
export class View extends HTMLElement {
  /** @type {import('../logic/client.js').Client} */
  // @ts-ignore: set right after the element is created.
  client;
  #update = () => this.update();
  /** What ends each renewal. @type {(() => void)[]} */
  #renewals = [];

  connectedCallback() {
    this.build();
    this.client.addEventListener('change', this.#update);
    this.update();
  }

  disconnectedCallback() {
    this.client.removeEventListener('change', this.#update);
    for (const end of this.#renewals.splice(0)) end();
  }

  /**
   * Fetches what the view shows now, and whenever it may have changed while the view is on the page.
   * @param {() => unknown} fetch @param {import('../logic/renewals.js').Topic[]} [on] what outdates it, besides the usual topics
   */
  keepCurrent(fetch, on) {
    this.#renewals.push(this.client.renewals.addShown(fetch, on));
  }

  /** Creates the permanent child elements. */
  build() {}

  /** Displays the current state. A view that has more to do than `render` describes overrides this. */
  update() {
    const children = this.render();
    if (children) redraw(this, children);
  }

  /** Builds the children that show the current state. @returns {import('../dom.js').Child[] | undefined} */
  render() {
    return undefined;
  }
}
