/** The content security policy requires a trusted type for the address of a script. */
const policy = /** @type {any} */ (window).trustedTypes?.createPolicy('script', { createScriptURL: String });

/** Runs one of the gateway's scripts. It also resolves if that fails, so look for what the script defines. @param {string} address @returns {Promise<void>} */
export function runScript(address) {
  return new Promise((resolve) => {
    const script = document.createElement('script');
    script.onload = script.onerror = () => {
      script.remove();
      resolve();
    };
    script.src = policy?.createScriptURL(address) ?? address;
    document.head.append(script);
  });
}
