/** The choice of microphone, camera and speaker. */
import { h, redraw } from '../../dom.js';
import { field } from '../../parts/forms.js';
import { openPopover } from '../../parts/popover.js';
import { t } from '../../settings.js';

/** @typedef {import('../../logic/calls/capture.js').Capture} Capture */

const KINDS = { microphone: 'audioinput', camera: 'videoinput', speaker: 'audiooutput' };

/** @param {Capture} capture @param {keyof typeof KINDS} use @param {MediaDeviceInfo[]} all @returns {HTMLElement} */
function drawChoice(capture, use, all) {
  const devices = all.filter(({ kind }) => kind === KINDS[use]);
  const named = devices.filter(({ deviceId, label }) => label && deviceId !== 'default');
  const options = [{ deviceId: '', label: t.calls.defaultDevice }, ...named]
    .map(({ deviceId, label }) => h('option', { value: deviceId, defaultSelected: deviceId === capture.chosen(use) }, label));
  const onchange = (/** @type {Event} */ { target }) => capture.choose(use, /** @type {HTMLSelectElement} */ (target).value);
  const isUnnamed = use !== 'speaker' && devices.some(({ label }) => !label);
  return field(t.calls[use], h('select', { name: use, onchange }, options), isUnnamed ? t.calls.unnamedDevices : undefined);
}

/** @param {Capture} capture @param {Element} anchor @returns {Promise<void>} */
export async function openDevices(capture, anchor) {
  const { mediaDevices } = navigator;
  const choices = h('div', { class: 'call-devices' });
  const fill = async () => {
    const all = await mediaDevices.enumerateDevices().catch(() => []);
    const speaker = 'setSinkId' in HTMLMediaElement.prototype && drawChoice(capture, 'speaker', all);
    redraw(choices, drawChoice(capture, 'microphone', all), drawChoice(capture, 'camera', all), speaker);
  };
  const popover = openPopover(anchor, { title: t.calls.devices, width: 320 }, choices);
  mediaDevices.addEventListener('devicechange', fill);
  popover.addEventListener('close', () => mediaDevices.removeEventListener('devicechange', fill));
  await fill();
  choices.querySelector('select')?.focus();
}
