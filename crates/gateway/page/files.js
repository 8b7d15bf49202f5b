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
