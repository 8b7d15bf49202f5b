import { MOST_FILES } from '../logic/files/uploads.js';
import { holdsToken } from '../logic/tokens.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { confirmToken } from './confirmations.js';

/**
 * Attaches a text to a draft as a file, and waits until the chat has all of it, or offline until the device keeps it.
 * Throws why the chat does not take it.
 * @param {import('../logic/client.js').Client} client @param {string} draft @param {string} text
 * @returns {Promise<boolean>} false if the user has cancelled that
 */
export async function attachText(client, draft, text) {
  if (holdsToken(text) && !(await confirmToken())) return false;
  const { uploads } = client;
  const others = uploads.inDraft(draft).length;
  const file = new File([text], `${t.writing.fileName}${others ? `-${others + 1}` : ''}.txt`, { type: 'text/plain' });
  if (uploads.add(draft, [file])) throw complaint(`${t.files.tooMany(MOST_FILES)} ${t.writing.stays}`);
  const { key } = uploads.inDraft(draft)[others];
  for (let upload; (upload = uploads.get(key));) {
    const { info, failure, isKept } = upload;
    if (info) return true;
    if (failure) {
      uploads.remove(upload);
      throw complaint(`${t.files.why(failure) ?? t.errorText(failure)} ${t.writing.stays}`);
    }
    if (isKept && client.connection.state !== 'online') return true;
    await new Promise((resolve) => client.addEventListener('change', resolve, { once: true }));
  }
  return false;
}
