/** Says why a message has no text. */
import { hasContent } from '../logic/entry.js';
import { t } from '../settings.js';

/** What stands in the place of a missing text. @param {import('../logic/entry.js').Entry} entry @returns {string | undefined} */
export function absenceOf(entry) {
  if (entry.text_lost && !entry.text) return t.timeline.textLost;
  if (hasContent(entry)) return undefined;
  return entry.text === '' ? t.timeline.fileRemoved : t.timeline.deleted;
}
