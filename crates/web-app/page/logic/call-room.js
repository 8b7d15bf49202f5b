/** Rooms at the meeting service. The page names them itself, so that a call waits in the outbox like any message. */
import { newId } from './outbox.js';

/** The operator's address with `{room}`, as the session reports it; empty without a service. */
export const meetingService = { template: '' };

/** The address of a room whose name has 128 random bits. @returns {string} */
export const newRoom = () => meetingService.template.replaceAll('{room}', newId());
