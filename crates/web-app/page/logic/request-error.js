/** Why requests fail. */

/** The reasons of temporary failures, after which the same request may succeed. */
export const PASSING = new Set(['rate_limited', 'ahead', 'not_ordered', 'unknown', 'unavailable', 'internal']);

/** The reasons that leave a write in the outbox. The refusal of a session says nothing about the write, or about an earlier attempt of it. */
export const UNDECIDED = new Set([...PASSING, 'invalid_session', 'second_factor_required']);

/** The refusals of any write that adds something. They last until somebody makes room, or for an hour. */
export const NO_ROOM = new Set(['disk_full', 'disk_quota', 'memory_quota', 'write_quota']);

/** The reasons after which a write may still have been stored. */
export const DOUBTFUL = ['offline', 'unknown', 'internal'];

/** A request failed, for the reason given by the gateway. */
export class RequestError extends Error {
  /** @param {{reason?: string, description?: string, [key: string]: any}} failure */
  constructor({ reason = 'other', description = '', taken_by, name_error }) {
    super(description);
    this.reason = reason;
    /** What has the name that the request wanted. @type {string | undefined} */
    this.taken_by = taken_by;
    /** What is wrong with a name in the request. @type {string | undefined} */
    this.name_error = name_error;
  }
}
