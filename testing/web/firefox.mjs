import { require } from './people.mjs';

/** Keeps Firefox off the network. The chat is at an IP address, which needs no lookup. */
const OFFLINE = {
  'app.normandy.enabled': false,
  'dom.push.connection.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
};

/** Starts the system's Firefox. This channel speaks WebDriver BiDi, so it needs no build with Playwright's patches. @param {object} [preferences] */
export const launchFirefox = (preferences) =>
  require('playwright-core').firefox.launch({ channel: 'moz-firefox', executablePath: process.env.FIREFOX, firefoxUserPrefs: { ...OFFLINE, ...preferences } });
