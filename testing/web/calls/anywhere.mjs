/** The stories of calls that also run on Compose and Kubernetes. */
import './test-call.mjs';
import './access.mjs';
import './faults.mjs';
