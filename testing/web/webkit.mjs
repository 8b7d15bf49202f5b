/**
 * The system's WebKitGTK, with as much of Playwright's interface as `first-day.mjs` needs. Playwright itself drives only a WebKit with its
 * own patches, so this speaks WebDriver.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { freePort } from './chat.mjs';
import { eventually } from './people.mjs';

/** WebDriver's characters for keys. */
const KEYS = { Backspace: '\uE003', Tab: '\uE004', Enter: '\uE007', Shift: '\uE008', Control: '\uE009', Escape: '\uE00C', ArrowUp: '\uE013' };

/** Each context is a browser on a display of its own, because a driver has one session, and a display has one focus. */
export function launchWebKit() {
  const processes = [];
  const pages = [];
  const start = (program, words, options) => {
    const child = spawn(program, words, options);
    processes.unshift(child);
    return child;
  };
  const stop = () => processes.forEach((child) => child.kill());
  process.once('exit', stop);

  async function newPage({ viewport }) {
    const server = start('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1600x1200x24'], { stdio: ['ignore', 'pipe', 'ignore'] });
    const [display] = await once(server.stdout, 'data');
    const port = await freePort();
    const env = { ...process.env, DISPLAY: `:${Number(display)}`, GDK_BACKEND: 'x11', WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
    start('WebKitWebDriver', [`--port=${port}`], { env, stdio: 'ignore' });
    const driver = `http://127.0.0.1:${port}`;
    await eventually(() => send('GET', `${driver}/status`));
    const { sessionId } = await send('POST', `${driver}/session`, { capabilities: { alwaysMatch: { proxy: { proxyType: 'direct' } } } });
    const page = new Page(`${driver}/session/${sessionId}`);
    pages.push(page);
    await page.setViewportSize(viewport);
    return page;
  }

  return {
    newContext: (options) => ({ newPage: () => newPage(options) }),
    async close() {
      await Promise.allSettled(pages.map((page) => page.close()));
      stop();
    },
  };
}

/** Sends a command to a driver, and returns its value. @param {string} method @param {string} address @param {object} [keys] */
async function send(method, address, keys) {
  const response = await fetch(address, { method, body: JSON.stringify(keys), signal: AbortSignal.timeout(60_000) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

/** Runs in the page. Finds the elements of a selector, which may have Playwright's `:has-text("…")`. @param {string} selector */
function query(selector) {
  const marks = [];
  const css = selector.replace(/:has-text\("([^"]*)"\)/g, (_, text) => {
    const mark = `data-has-text-${marks.length}`;
    const elements = [...document.body.querySelectorAll('*')].filter(({ textContent }) => textContent.includes(text));
    marks.push({ mark, elements });
    return `[${mark}]`;
  });
  for (const { mark, elements } of marks) elements.forEach((element) => element.setAttribute(mark, ''));
  const found = [...document.querySelectorAll(css)];
  for (const { mark, elements } of marks) elements.forEach((element) => element.removeAttribute(mark));
  return found;
}

/** Runs in the page. Returns where a pointer reaches the first element, once that is enabled, uncovered and at rest. */
async function pointOf([element], position) {
  if (!element || element.disabled) throw new Error('it is missing or disabled');
  element.scrollIntoView({ block: 'nearest' });
  const before = element.getBoundingClientRect();
  await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const box = element.getBoundingClientRect();
  const x = Math.round(box.x + (position?.x ?? box.width / 2));
  const y = Math.round(box.y + (position?.y ?? box.height / 2));
  if (box.x !== before.x || box.y !== before.y) throw new Error('it moves');
  if (!element.contains(document.elementFromPoint(x, y))) throw new Error('it is hidden or covered');
  return { x, y };
}

/** Repeats a check until it no longer throws. @param {string} what @param {() => Promise<any>} check @param {number} [timeout] */
async function retry(what, check, timeout = 30_000) {
  const deadline = Date.now() + timeout;
  const outcome = await eventually(() => check().then((value) => ({ value }), (error) => (Date.now() > deadline ? { error } : Promise.reject(error))));
  if (outcome.error) throw new Error(`waiting for ${what}: ${outcome.error.message}`);
  return outcome.value;
}

class Page {
  #session;
  #onError = () => {};

  keyboard = {
    type: (text) => this.#perform('key', [...text].flatMap((value) => [{ type: 'keyDown', value }, { type: 'keyUp', value }])),
    press: (chord) => {
      const values = chord.split('+').map((key) => KEYS[key] ?? key);
      const down = values.map((value) => ({ type: 'keyDown', value }));
      const up = values.map((value) => ({ type: 'keyUp', value })).reverse();
      return this.#perform('key', [...down, ...up]);
    },
  };

  mouse = { move: (x, y) => this.#perform('pointer', [{ type: 'pointerMove', x, y }]) };

  /** @param {string} session its address */
  constructor(session) {
    this.#session = session;
  }

  /** WebDriver has no events. So the page collects its errors once it has loaded, and each script reports them. */
  on(event, listener) {
    if (event !== 'pageerror') throw new Error(`WebDriver has no event ${event}`);
    this.#onError = listener;
  }

  async goto(url) {
    await this.#post('url', { url });
  }

  async reload() {
    await this.#post('refresh', {});
  }

  async close() {
    await send('DELETE', this.#session);
  }

  /** The window is larger than its page, by its toolbar. */
  async setViewportSize({ width, height }) {
    const frame = await this.evaluate(() => ({ width: outerWidth - innerWidth, height: outerHeight - innerHeight }));
    await this.#post('window/rect', { width: width + frame.width, height: height + frame.height });
    await this.waitForFunction((wanted) => innerWidth === wanted, width);
  }

  /** @param {Function | string} code a function, or a script */
  evaluate(code, argument) {
    return this.#run(typeof code === 'string' ? code : `return (${code})(argument)`, argument);
  }

  $$eval(selector, code, argument) {
    return this.#run(`return (${code})((${query})(${JSON.stringify(selector)}), argument)`, argument);
  }

  isVisible(selector) {
    return this.$$eval(selector, ([element]) => !!element?.checkVisibility({ visibilityProperty: true }));
  }

  waitForFunction(code, argument) {
    return retry(String(code), async () => (await this.evaluate(code, argument)) || Promise.reject(new Error('it is false')));
  }

  waitForSelector(selector, { state = 'visible', timeout } = {}) {
    const checks = {
      visible: () => this.isVisible(selector),
      attached: () => this.$$eval(selector, ({ length }) => length > 0),
      detached: () => this.$$eval(selector, ({ length }) => length === 0),
    };
    return retry(selector, async () => (await checks[state]()) || Promise.reject(new Error(`it is not ${state}`)), timeout);
  }

  async inputValue(selector) {
    await this.waitForSelector(selector);
    return this.$$eval(selector, ([input]) => input.value);
  }

  async hover(selector, { position, timeout } = {}) {
    const { x, y } = await retry(selector, () => this.$$eval(selector, pointOf, position), timeout);
    await this.mouse.move(x, y);
  }

  async click(selector, options) {
    await this.hover(selector, options);
    await this.#perform('pointer', [{ type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }]);
  }

  async fill(selector, text) {
    await this.waitForSelector(selector);
    await this.$$eval(selector, ([input], typed) => {
      input.focus();
      input.select();
      document.execCommand(typed ? 'insertText' : 'delete', false, typed);
    }, text);
  }

  #post(command, keys) {
    return send('POST', `${this.#session}/${command}`, keys);
  }

  #perform(type, actions) {
    return this.#post('actions', { actions: [{ type, id: type, actions }] });
  }

  /** @param {string} body of a function, whose parameter is `argument` */
  async #run(body, argument = null) {
    const script = `
      if (!window.pageErrors) {
        window.pageErrors = [];
        addEventListener('error', ({ error }) => error && pageErrors.push(String(error)));
        addEventListener('unhandledrejection', ({ reason }) => pageErrors.push(String(reason)));
      }
      const run = async (argument) => { ${body}\n };
      return run(arguments[0]).then((value) => ({ value, errors: pageErrors.splice(0) }));`;
    const { value, errors } = await this.#post('execute/sync', { script, args: [argument] });
    // Thrown later, since a wait would otherwise take the error for a reason to try again.
    for (const error of errors) queueMicrotask(() => this.#onError(new Error(error)));
    return value;
  }
}
