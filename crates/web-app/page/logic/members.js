/** The members of channels. The details of a large channel list only some of them. */

/** @typedef {import('./store.js').Conversation} Conversation */

/** The most members in the details of a channel. */
export const MOST_LISTED = 200;

/** @param {Conversation} conversation @returns {number} */
export const memberCountOf = ({ about }) => (about ? about.users.length + (about.unlisted ?? 0) : 0);

/** Notes that somebody is a member. @param {NonNullable<Conversation['about']>} about @param {string} user @param {boolean} isNew */
export function addMember(about, user, isNew) {
  if (about.users.includes(user)) return;
  about.users = [...about.users, user];
  if (about.unlisted && !isNew) about.unlisted -= 1;
}

/** @param {NonNullable<Conversation['about']>} about @param {string} user */
export function removeMember(about, user) {
  if (about.unlisted && !about.users.includes(user)) about.unlisted -= 1;
  about.users = about.users.filter((other) => other !== user);
}
