// Opens the WebSocket, checks the session and reads the device's copy while app.js loads. The build puts this script into index.html, so it
// can import nothing. session.js writes the keys that it reads.
try {
  const { href, pathname } = new URL('.', location.href);
  const name = `papo${pathname === '/' ? '' : pathname}`;
  if (!localStorage.getItem(`${name}::logout`)) {
    const answer = fetch('session', { signal: AbortSignal.timeout(5000) });
    // After any failure, app.js asks again and explains it.
    const earlySession = answer.then((response) => (response.ok ? response.json() : undefined)).catch(() => undefined);
    // Without a session the socket is of no use, but waiting to know that would cost two round trips.
    Object.assign(window, { earlySession, earlySocket: new WebSocket(`${href.replace(/^http/, 'ws')}chat`) });
  }
  const user = JSON.parse(localStorage.getItem(`${name}::logged_in`) ?? 'null');
  if (typeof user === 'string') {
    // The rows that device-copy.js would read through database.js. After any failure, it does so itself.
    const rows = new Promise((resolve, reject) => {
      const opening = indexedDB.open(name);
      opening.onupgradeneeded = () => opening.transaction?.abort();
      opening.onerror = (event) => reject(event.preventDefault());
      opening.onsuccess = () => resolve(opening.result);
    }).then((database) => new Promise((resolve, reject) => {
      const store = database.transaction('values').objectStore('values');
      const range = IDBKeyRange.bound(['copy', user], ['copy', user, []]);
      const keys = store.getAllKeys(range);
      const values = store.getAll(range);
      values.onerror = reject;
      values.onsuccess = () => resolve(new Map(keys.result.map((/** @type {string[]} */ key, /** @type {number} */ n) => [key[2], values.result[n]])));
      database.close();
    }));
    Object.assign(window, { earlyCopy: { user, rows: rows.catch(() => undefined) } });
  }
  // The first format of a page loads the data of all locales, which is best done while the page waits for its files.
  new Intl.DateTimeFormat();
} catch (error) {
  console.warn('nothing was requested early', error);
}
