/** Receives what other apps share to Papo, as the manifest's `share_target` says. Nothing leaves the device here. */
import { Table } from '../database.js';
import { SHARE, shareOf } from '../logic/files/share.js';

/** @param {Request} request @param {string} scope the page's address @returns {boolean} */
export const isShare = (request, scope) => request.method === 'POST' && request.url.replace(/[?#].*/, '') === `${scope}share`;

/**
 * Whether a page of another site has posted the form. The system's share sheet names no site. A site can hide its name too, so the
 * page shows every share, and uploads nothing before the user has chosen a conversation.
 * @param {Request} request @param {string} scope @returns {boolean}
 */
function isForeign({ referrer, headers }, scope) {
  const sources = [referrer, headers.get('origin') ?? ''].filter((source) => /^https?:/.test(source));
  return sources.some((source) => new URL(source).origin !== new URL(scope).origin);
}

/** @param {Request} request @param {string} scope @returns {Promise<import('../logic/files/share.js').ShareProblem | undefined>} */
async function store(request, scope) {
  if (isForeign(request, scope)) return 'foreign';
  const share = shareOf(await request.formData());
  if (!share) return 'empty';
  const table = new Table(SHARE, '');
  if (await table.set(SHARE, share)) return undefined;
  // The page would offer an earlier share in place of this one.
  await table.delete(SHARE);
  return 'failed';
}

/** Stores a share, and leads to the page, which asks where it goes. @param {Request} request @param {string} scope @returns {Promise<Response>} */
export async function receiveShare(request, scope) {
  const problem = await store(request, scope).catch(() => 'failed');
  return Response.redirect(problem ? `${scope}?share=${problem}` : scope, 303);
}
