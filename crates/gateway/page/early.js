// Opens the WebSocket and checks the session while app.js loads, which saves round trips. The build puts this script into index.html, so it
// can import nothing. session.js writes the keys that it reads.
try {
  const { href, pathname } = new URL('.', location.href);
  const name = `papo${pathname === '/' ? '' : pathname}`;
  const wasLoggedIn = !!localStorage.getItem(`${name}::logged_in`);
  const connect = () => Object.assign(window, { earlySocket: new WebSocket(`${href.replace(/^http/, 'ws')}chat`) });
  if (!localStorage.getItem(`${name}::logout`)) {
    const answer = fetch('session', { signal: AbortSignal.timeout(5000) });
    // After any failure, app.js asks again and explains it.
    const earlySession = answer.then((response) => (response.ok ? response.json() : undefined)).catch(() => undefined);
    Object.assign(window, { earlySession });
    if (wasLoggedIn) connect();
    // Once app.js has defined its elements, it no longer looks for a socket.
    else earlySession.then((who) => who && !customElements.get('papo-chat') && connect());
  }
  if (wasLoggedIn) {
    // The browser then has the files of database.js open when the page asks for its copy.
    const opening = indexedDB.open(name);
    opening.onupgradeneeded = () => opening.transaction?.abort();
    opening.onerror = (event) => event.preventDefault();
    opening.onsuccess = () => opening.result.close();
  }
  // The first format of a page loads the data of all locales, which is best done while the page waits for its files.
  new Intl.DateTimeFormat();
} catch (error) {
  console.warn('nothing was requested early', error);
}
