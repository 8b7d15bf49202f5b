/** Loads LiveKit's library from the gateway, at the first call. */
import { callService } from '../logic/calls/service.js';
import { RequestError } from '../logic/request-error.js';

/** @type {Promise<any> | undefined} */
let loading;

/** @returns {Promise<any>} the library's exports */
export function loadLibrary() {
  loading ??= new Promise((resolve, reject) => {
    const globals = /** @type {any} */ (window);
    const address = callService.settings?.library;
    const script = document.createElement('script');
    const finish = () => {
      script.remove();
      if (globals.LivekitClient) return resolve(globals.LivekitClient);
      loading = undefined;
      reject(new RequestError({ reason: 'library' }));
    };
    script.onload = finish;
    script.onerror = finish;
    // The content security policy requires a trusted type for the address.
    script.src = globals.trustedTypes?.createPolicy('calls', { createScriptURL: () => address }).createScriptURL('') ?? address;
    document.head.append(script);
  });
  return loading;
}
