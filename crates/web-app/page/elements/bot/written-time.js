/** A time in a text, in the reader's zone and language. */
import { h } from '../../dom.js';
import { wordsForTime } from '../../logic/bots/written-times.js';
import { t } from '../../settings.js';

/** How often words such as "5 minutes ago" and "today" are renewed, in milliseconds. */
const PAUSE = 15_000;

/** @param {number} timestamp in seconds @param {string} format @returns {HTMLElement} */
export function drawWrittenTime(timestamp, format) {
  const time = new Date(timestamp * 1000);
  const title = time.toLocaleString(t.locale, { dateStyle: 'full', timeStyle: 'long' });
  const options = { class: 'written-time', title, dateTime: time.toISOString(), 'data-format': format };
  return h('time', options, wordsForTime(time, format, t.locale));
}

function renew() {
  if (document.hidden) return;
  for (const element of /** @type {NodeListOf<HTMLTimeElement>} */ (document.querySelectorAll('.written-time'))) {
    const words = wordsForTime(new Date(element.dateTime), element.dataset.format ?? '', t.locale);
    if (element.textContent !== words) element.textContent = words;
  }
}

setInterval(renew, PAUSE);
document.addEventListener('visibilitychange', renew);
