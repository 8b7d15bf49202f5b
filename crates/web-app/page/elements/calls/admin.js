/** The administrators' test call. */
import { button, h, icon } from '../../dom.js';
import { callService } from '../../logic/calls/service.js';
import { TestCall } from '../../logic/calls/test-call.js';
import { section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { View } from '../view.js';
import { callTools } from './joining.js';
import { explain } from './words.js';

/** @param {import('../../logic/calls/test-call.js').Check} check @returns {HTMLElement} */
function drawCheck({ name, failure }) {
  const explained = failure && explain(failure);
  // Browsers make an exception for the machine itself.
  const success = name === 'https' && location.protocol !== 'https:' ? t.calls.test.onlyHere : t.calls.test.works;
  return h('li', { 'data-check': name, 'data-result': failure ? 'failed' : 'passed', 'data-problem': explained?.problem },
    icon(failure ? 'alert' : 'check'),
    h('div', { class: 'call-lines' }, h('strong', null, t.calls.test.checks[name]), h('span', { class: 'hint' }, explained?.text ?? success)));
}

class CallTest extends View {
  /** @type {TestCall | undefined} */
  #test;

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#test?.stop();
  }

  render() {
    const texts = t.calls.test;
    const { address, port = 0 } = callService.settings ?? {};
    const { checks = [], isRunning = false } = this.#test ?? {};
    const outcome = isRunning ? 'running' : checks.some(({ failure }) => failure) ? 'failed' : 'passed';
    if (this.#test && !isRunning) this.dataset.outcome = outcome;
    else delete this.dataset.outcome;
    return [section({ title: texts.title, hint: texts.hint },
      address && h('p', null, texts.destination(address, String(port))),
      button(texts.start, () => this.#start(), 'primary', { name: 'test-call', 'aria-disabled': isRunning }),
      h('ul', { class: 'call-checks', 'aria-live': 'polite' }, checks.map(drawCheck)),
      h('p', { role: 'status' }, this.#test && texts[outcome]))];
  }

  #start() {
    if (this.#test?.isRunning) return;
    this.#test = new TestCall(this.client, callTools());
    this.#test.run();
    this.update();
  }
}

customElements.define('papo-call-test', CallTest);

/** @param {import('../../logic/client.js').Client} client @returns {HTMLElement} */
export const callsSection = (client) => Object.assign(new CallTest(), { client });
