// Loads the page. While gateways are replaced, one of its files may be asked of a gateway that lacks it. So this file imports nothing
// directly, and tries again.

const KEY = 'papo-failed-loads';
const MOST_RETRIES = 10;

import('./app.js').then(() => sessionStorage.removeItem(KEY), (error) => {
  console.error(error);
  document.body.textContent = 'O Papo não carregou. Papo could not be loaded.';
  const failures = Number(sessionStorage.getItem(KEY));
  sessionStorage.setItem(KEY, String(failures + 1));
  if (failures < MOST_RETRIES) setTimeout(() => location.reload(), 1000 * 2 ** failures);
});
