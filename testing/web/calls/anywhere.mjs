/** The stories of calls that also run on Compose and Kubernetes. The test call is first, since it may need the link of an empty chat. */
import './test-call.mjs';
import './access.mjs';
import './faults.mjs';
