/** How the bytes of files travel between the browser and the gateway. */

/** A request that makes no progress for so long is given up, and repeated. In milliseconds. */
const SILENCE = 30_000;

/** The address of a file. It is relative, unlike the chat's own, so it is right under any name and path. @param {string} id @returns {string} */
export const addressOfFile = (id) => `api/v1/files/${encodeURIComponent(id)}`;

/** `fetch` would not tell how much has left. @type {import('./logic/files/transfer.js').Put} */
export const put = (id, offset, part, signal, sent) => new Promise((resolve) => {
  const request = new XMLHttpRequest();
  const abort = () => request.abort();
  let timer = setTimeout(abort, SILENCE);
  request.upload.onprogress = ({ loaded }) => {
    clearTimeout(timer);
    timer = setTimeout(abort, SILENCE);
    sent(loaded);
  };
  request.onloadend = () => {
    clearTimeout(timer);
    signal.removeEventListener('abort', abort);
    resolve({ status: request.status, body: request.response ?? undefined });
  };
  signal.addEventListener('abort', abort);
  request.open('PUT', `${addressOfFile(id)}?offset=${offset}`);
  request.responseType = 'json';
  request.setRequestHeader('content-type', 'application/octet-stream');
  request.send(part);
});

/** The error for a refused download, with the gateway's reason as its `cause`. @param {Response} response @returns {Promise<Error>} */
export const refusalIn = async (response) => new Error(`status ${response.status}`, { cause: (await response.json().catch(() => null))?.reason });

/** Fires `lost`, with the id as its `detail`, when a request finds that the chat has lost a file. */
export const losses = new EventTarget();

/**
 * Fetches the beginning of a file.
 * @param {string} id @param {number} most bytes @param {AbortSignal} [signal]
 * @returns {Promise<Uint8Array | undefined>} nothing if the file is deleted, or may no longer be read
 */
export async function fetchStart(id, most, signal = AbortSignal.timeout(SILENCE)) {
  const response = await fetch(addressOfFile(id), { headers: { range: `bytes=0-${most - 1}` }, cache: 'no-store', signal });
  const { ok, status, body } = response;
  if (status === 403 || status === 404) return undefined;
  if (status === 410) losses.dispatchEvent(new CustomEvent('lost', { detail: id }));
  if (!ok || !body) throw await refusalIn(response);
  const [bytes, reader] = [new Uint8Array(most), body.getReader()];
  for (let length = 0; ;) {
    const { value } = await reader.read();
    if (!value) return bytes.subarray(0, length);
    bytes.set(value.subarray(0, most - length), length);
    length += value.length;
    // A proxy may ignore the range.
    if (length > most) return reader.cancel().then(() => bytes);
  }
}
