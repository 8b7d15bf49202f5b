/**
 * Lets the back key close a dialog, and nothing else.
 *
 * A dialog adds an entry to the history. Closing it in another way leaves that entry, since going back takes time and would undo a
 * navigation that follows at once. The back key skips such an entry later.
 */

const addressIfAdded = () => (history.state?.isForDialog ? location.href : undefined);
/** The present address, if the present entry was added for a dialog. */
let added = addressIfAdded();

/** Call this when a dialog opens. */
export function catchBackKey() {
  if (!addressIfAdded()) history.pushState({ isForDialog: true }, '');
  added = location.href;
}

addEventListener('popstate', () => {
  const left = added;
  added = addressIfAdded();
  if (added || left !== location.href) return;
  const dialogs = [...document.querySelectorAll('dialog')].filter(({ open }) => open);
  if (!dialogs.length) history.back();
  dialogs.pop()?.close();
  if (dialogs.length) catchBackKey();
});
