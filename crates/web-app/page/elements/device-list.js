/** The devices on which the user is logged in, in the settings. */
import { button, h } from '../dom.js';
import { confirm } from '../parts/dialog.js';
import { section } from '../parts/forms.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { momentText } from './page.js';
import { View } from './view.js';

/** @typedef {{id: string, current: boolean, login?: string, program: string, system: string, first_seen: string, last_used: string}} Device */

const texts = t.devices;
/** The id of all sessions without a row of their own. */
const OLDER = 'older';
/** How many devices are shown at first. */
const FIRST_ROWS = 8;
const HOUR = 3_600_000;

/** @type {Record<string, string | undefined>} */
const PROGRAMS = {
  chrome: 'Chrome', edge: 'Edge', firefox: 'Firefox', opera: 'Opera', safari: 'Safari', samsung_internet: 'Samsung Internet',
  terminal: 'Terminal', curl: 'curl', wget: 'Wget', python: 'Python', node: 'Node.js', go: 'Go', java: 'Java', powershell: 'PowerShell',
};
/** @type {Record<string, string | undefined>} */
const SYSTEMS = { android: 'Android', chromeos: 'ChromeOS', ipad: 'iPad', iphone: 'iPhone', linux: 'Linux', macos: 'macOS', windows: 'Windows' };

export class DeviceList extends View {
  /** @type {{devices: Device[], incomplete: boolean} | undefined} */
  #answer;
  #failure = '';
  #showsAll = false;
  /** The number of fetches begun. Answers may overtake each other. */
  #fetches = 0;

  build() {
    this.tabIndex = -1;
    this.keepCurrent(() => this.#fetch());
  }

  render() {
    const caption = /** @type {const} */ ({ title: texts.title, level: 'h3' });
    if (!this.#answer) return [section({ ...caption, hint: this.#failure || t.loading })];
    const { devices, incomplete } = this.#answer;
    const listed = devices.filter(({ id }) => id !== OLDER);
    const older = devices.find(({ id }) => id === OLDER);
    const shown = this.#showsAll ? listed : listed.slice(0, FIRST_ROWS);
    // The chat lists this device first, as used now. Its own clock may be wrong.
    const now = Date.parse(devices[0]?.last_used);
    const aboutOlder = [incomplete && texts.older.missing, older && texts.older.tooMany, older && lastUse(older, now)];
    const showAll = () => {
      this.#showsAll = true;
      this.update();
      this.focus({ preventScroll: true });
    };
    const hint = this.client.people.get(this.client.user)?.sso_only ? texts.hintWithoutPassword : texts.hint;
    return [section({ ...caption, hint },
      h('ul', { class: 'row-list ruled secrets' }, shown.map((device) => this.#draw(device, now)), (incomplete || older) && this.#drawOlder(aboutOlder)),
      shown.length < listed.length && button(texts.showAll(listed.length), showAll, '', { name: 'all-devices' }))];
  }

  /** @param {Device} device @param {number} now @returns {HTMLElement} */
  #draw(device, now) {
    const title = nameOf(device);
    const detail = lines([device.current ? h('strong', null, texts.current) : lastUse(device, now), texts.since(momentText(device.first_seen))]);
    return h('li', null, row({ symbol: symbolOf(device), title, detail }),
      !device.current && this.#endButton(device.id, title, { title: texts.endTitle(title), text: texts.endText }));
  }

  /** @param {import('../dom.js').Child[]} sentences @returns {HTMLElement} */
  #drawOlder(sentences) {
    const { title, endTitle, endText } = texts.older;
    return h('li', null, row({ symbol: 'clock', title, detail: lines(sentences) }), this.#endButton(OLDER, title, { title: endTitle, text: endText }));
  }

  /** @param {string} id @param {string} name @param {{title: string, text: string}} question @returns {HTMLElement} */
  #endButton(id, name, question) {
    const end = async () => {
      if (!(await confirm({ ...question, action: texts.end }))) return;
      await this.client.connection.ask('end_device', { id }).finally(() => this.#fetch());
      this.focus({ preventScroll: true });
    };
    return button(texts.end, () => this.client.attempt(end()), 'danger quiet', { name: 'end-device', 'aria-label': texts.endNamed(name) });
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const number = ++this.#fetches;
    try {
      const { devices, incomplete } = await this.client.connection.ask('devices');
      if (number === this.#fetches) this.#answer = { devices, incomplete };
    } catch (/** @type {any} */ failure) {
      if (number === this.#fetches) this.#answer = undefined;
      this.#failure = t.errorText(failure);
    }
    this.update();
  }
}

customElements.define('papo-devices', DeviceList);

/** @param {import('../dom.js').Child[]} parts @returns {HTMLElement} */
const lines = (parts) => h('span', { class: 'facts' }, parts.filter(Boolean).map((part) => h('span', null, part)));

/** @param {Device} device @returns {string} */
function nameOf({ login, program, system }) {
  const name = PROGRAMS[program] ?? (login === 'program' ? texts.unknownProgram : texts.unknownBrowser);
  const place = SYSTEMS[system];
  return place ? texts.on(name, place) : name;
}

/** @param {Device} device @returns {'phone' | 'code' | 'laptop'} */
function symbolOf({ login, system }) {
  if (['android', 'iphone', 'ipad'].includes(system)) return 'phone';
  return login === 'program' ? 'code' : 'laptop';
}

/** @param {Device} device @param {number} now @returns {string} */
function lastUse({ last_used }, now) {
  const hours = Math.floor((now - Date.parse(last_used)) / HOUR);
  if (hours < 1) return texts.justUsed;
  const format = new Intl.RelativeTimeFormat(t.locale);
  return texts.used(hours < 48 ? format.format(-hours, 'hour') : format.format(-Math.round(hours / 24), 'day'));
}
