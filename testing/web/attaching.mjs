/** What people do with files. Files are given as an object of names and bytes. */
import { createCipheriv } from 'node:crypto';
import { readFile } from 'node:fs/promises';

/** Bytes that never repeat, and are the same in every run. @param {number} size */
export const noise = (size) => createCipheriv('aes-128-ctr', Buffer.alloc(16), Buffer.alloc(16)).update(Buffer.alloc(size));

/** Presses a button, and picks files in the browser's dialog. */
export async function pick(page, files, button = '[name=attach]') {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.click(button)]);
  await chooser.setFiles(Object.entries(files).map(([name, buffer]) => ({ name, buffer, mimeType: 'application/octet-stream' })));
}

/** Pastes or drops files, and texts by their types. @param {'paste' | 'drop'} type @returns {Promise<boolean>} whether the browser would handle it */
export const give = (page, selector, type, files, texts = {}) => page.$eval(selector, (target, [type, files, texts]) => {
  const data = new DataTransfer();
  for (const [name, bytes] of files) data.items.add(new File([Uint8Array.from(atob(bytes), (byte) => byte.charCodeAt(0))], name));
  for (const text of Object.entries(texts)) data.setData(...text);
  return target.dispatchEvent(new (type === 'drop' ? DragEvent : ClipboardEvent)(type, { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data }));
}, [type, Object.entries(files).map(([name, bytes]) => [name, bytes.toString('base64')]), texts]);

/** Follows a link that downloads. @returns {Promise<{name: string, bytes: Buffer}>} */
export async function download(page, selector) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.click(selector)]);
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

/** A JPEG of a landscape, as the browser encodes it. @returns {Promise<Buffer>} */
export const photo = async (page, width, height) => Buffer.from(await page.evaluate(([width, height]) => {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const pen = canvas.getContext('2d');
  for (let n = 0; n < 400; n++) {
    pen.fillStyle = `hsl(${200 - n / 3} 55% ${75 - n / 9}%)`;
    pen.beginPath();
    pen.arc(((n * 137) % 400) * width / 400, (n / 400) * height * 1.2, width / 6, 0, 7);
    pen.fill();
  }
  return canvas.toDataURL('image/jpeg', 0.95).split(',')[1];
}, [width, height]), 'base64');
