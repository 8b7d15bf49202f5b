import { summaryOf } from '../logic/files/display.js';
import { quotation } from '../logic/quotation.js';

/**
 * Puts a quotation at the cursor of a timeline's field, as a paragraph of its own.
 * @param {import('./timeline.js').Timeline} timeline @param {import('../logic/entry.js').Entry} entry @param {string} [selected] a part of its text
 */
export function quote(timeline, entry, selected) {
  const field = /** @type {import('./composer.js').Composer | null} */ (timeline.nextElementSibling)?.field;
  if (!field) return timeline.client.notice((t) => t.composer.readOnly);
  const { text, end } = field.draft;
  const gap = /(^|\n\n)$/.test(text.slice(0, end)) ? '' : text[end - 1] === '\n' ? '\n' : '\n\n';
  field.replace(`${gap}${quotation(selected?.trim() ? selected : entry.text || summaryOf('', entry.files))}\n\n`, end, end);
}
