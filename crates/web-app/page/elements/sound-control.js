import { button, h } from '../dom.js';
import { section } from '../parts/forms.js';
import { checkbox } from '../parts/inputs.js';
import { showNotice } from '../parts/notice.js';
import { change, settings, t } from '../settings.js';
import { speaker } from '../sound.js';
import { View } from './view.js';

const texts = t.attention.sound;

/** @returns {Promise<void>} */
async function trySound() {
  if (await speaker.wake()) speaker.play();
  else showNotice(texts.refused);
}

/** Turns this browser's sound on and off, and plays it on request. */
export class SoundControl extends View {
  build() {
    /** @type {HTMLInputElement} */
    const box = h('input', { type: 'checkbox', name: 'sound', checked: !settings.isSilent, onchange: () => change({ isSilent: !box.checked }) });
    this.replaceChildren(section({ title: texts.title, level: 'h3' },
      checkbox(box, texts.label, texts.hint),
      h('div', { class: 'offers' }, button(texts.play, trySound, '', { name: 'try-sound' }))));
  }
}

customElements.define('papo-sound', SoundControl);
