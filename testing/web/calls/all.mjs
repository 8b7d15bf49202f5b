/** All stories of calls. */
import './short-call.mjs';
import './meeting.mjs';
import './ringing.mjs';
import './anywhere.mjs';
import './dead-livekit.mjs';
