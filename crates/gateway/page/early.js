// Opens the WebSocket and checks the session while app.js loads, which saves round trips. The build puts this script into index.html, so it
// can import nothing. session.js writes the keys that it reads.
try {
  const { href, pathname } = new URL('.', location.href);
  const prefix = `papo${pathname === '/' ? '' : pathname}::`;
  const connect = () => Object.assign(window, { earlySocket: new WebSocket(`${href.replace(/^http/, 'ws')}chat`) });
  if (!localStorage.getItem(`${prefix}logout`)) {
    const answer = fetch('session', { signal: AbortSignal.timeout(5000) });
    // After any failure, app.js asks again and explains it.
    const earlySession = answer.then((response) => (response.ok ? response.json() : undefined)).catch(() => undefined);
    Object.assign(window, { earlySession });
    if (localStorage.getItem(`${prefix}logged_in`)) connect();
    // Once app.js has defined its elements, it no longer looks for a socket.
    else earlySession.then((who) => who && !customElements.get('papo-chat') && connect());
  }
} catch (error) {
  console.warn('nothing was requested early', error);
}
