/** Loads LiveKit's library from the gateway, at the first call. */
import { callService } from '../logic/calls/service.js';
import { RequestError } from '../logic/request-error.js';
import { runScript } from '../script.js';

/** @type {Promise<any> | undefined} */
let loading;

/** @returns {Promise<any>} the library's exports */
export function loadLibrary() {
  loading ??= runScript(callService.settings?.library ?? '').then(() => {
    const { LivekitClient } = /** @type {any} */ (window);
    if (LivekitClient) return LivekitClient;
    loading = undefined;
    throw new RequestError({ reason: 'library' });
  });
  return loading;
}
