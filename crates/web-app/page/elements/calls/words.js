/** Sentences about calls that several elements need. */
import { mediaProblemOf } from '../../logic/calls/media-problem.js';
import { callService } from '../../logic/calls/service.js';
import { textFor } from '../../logic/texts.js';
import { t } from '../../settings.js';

/** @param {import('../../logic/client.js').Client} client @param {string[]} users @returns {string} */
export const namesOf = ({ people }, users) => t.list(t.fewNames([...new Set(users)].map((user) => people.inSentence(user))));

/** @param {{reason: string, source?: import('../../logic/calls/capture.js').Source}} failure @returns {{problem: string, text: string}} */
export function explain(failure) {
  const { reason, source } = failure;
  const { address, port = 0 } = callService.settings ?? {};
  const { problems, deviceProblems, mediaProblems } = t.calls;
  if (reason === 'media') {
    const problem = mediaProblemOf(address, location.hostname, navigator.userAgent.includes('Firefox/'));
    return { problem, text: `${t.calls.noMedia(address, String(port))} ${mediaProblems[problem]}` };
  }
  if (reason === 'tcp') return { problem: reason, text: t.calls.onlyTcp(String(port)) };
  const text = source && textFor(deviceProblems, reason) ? `${t.calls.isOff[source]} ${textFor(deviceProblems, reason)}` : textFor(problems, reason);
  return { problem: reason, text: text ?? t.errorText(failure) };
}
