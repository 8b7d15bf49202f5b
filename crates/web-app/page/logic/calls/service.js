/** What the gateway says about built-in calls. */

/** `library` is the address of LiveKit's script. Browsers send media to `address` and `port`. @typedef {{library: string, address?: string, port: number}} CallSettings */

/** A chat without calls has no settings. @type {{settings?: CallSettings}} */
export const callService = {};
