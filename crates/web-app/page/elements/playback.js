/** What the players of drafts and of messages have in common. */

/** A larger sound is not fetched just to learn its length. */
const MEASURED_BYTES = 16 << 20;
/** A position beyond the end of any recording, in seconds. */
const FAR = 1e7;

/**
 * Recorded WebM may not say how long it is, and its player then has no bar to seek with. A jump to the end makes the browser find out.
 * @param {HTMLMediaElement} player which has its metadata @param {number} size
 */
function measure(player, size) {
  if (player.duration !== Infinity || !player.paused || size > MEASURED_BYTES) return;
  player.currentTime = FAR;
  if (player.seeking) player.addEventListener('seeked', () => (player.currentTime = 0), { once: true });
}

/** Gives a sound its length, and lets only one play at a time. @param {HTMLMediaElement} player @param {number} size of its file */
export function watchSound(player, size) {
  player.addEventListener('loadedmetadata', () => measure(player, size), { once: true });
  player.addEventListener('play', () => {
    // The voices of a call are streams, and go on.
    for (const other of document.querySelectorAll('audio')) if (other !== player && !other.srcObject) other.pause();
  });
}
