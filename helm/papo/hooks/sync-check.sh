# shellcheck shell=bash
# Refuses a sync that would stop a working chat. It stands in for the checks of templates/_upgrade.tpl, which need `lookup`.
# The image has no client for the API server, so it learns about the pods from DNS (templates/applied.yaml).
#
# INSTALLED  the servidores that the last sync has applied; empty before the first
# REPLICAS   how many this sync applies
# SERVICE    their Service
# NEW_*      what this sync applies; OLD_*: what the last one has applied, or empty if its chart kept no record
# RISK, STUCK  the patterns of papo.majorityRule
set -eu
: "${INSTALLED:=}" "${OLD_POD:=}" "${OLD_IMAGE:=}" "${OLD_DATA:=}" "${OLD_FORCE:=}"

pass() { echo "$1"; exit 0; }
refuse() { echo "$1" >&2; exit 1; }
addresses() { getent ahosts "$1" | cut -d ' ' -f 1 | sort -u; }
is_in() { addresses "$1.$SERVICE" | grep -qxFf <(addresses "$SERVICE-$2"); }

is_ready() {
  if [[ $OLD_POD ]]; then
    is_in "$1" ready
  else
    # The chart of release 0.5.0 lacks that Service.
    timeout 5 bash -c ": </dev/tcp/$1.$SERVICE/5570" 2>/dev/null
  fi
}

[[ $INSTALLED ]] || pass "Nothing is installed yet."
if [[ $NEW_FINISH == true && $OLD_IMAGE != "$NEW_IMAGE" ]]; then
  refuse "upgrade.finish is true, so the new image could not be rolled back. Set it to false, and finish once the chat works."
fi
[[ $NEW_FORCE != true || $OLD_FORCE == true ]] || pass "upgrade.force skips the checks."
# After the force, because the record is wrong if Kubernetes has refused the StatefulSet of the last sync.
if [[ $OLD_DATA && $OLD_DATA != "$NEW_DATA" ]]; then
  refuse "servidor.persistence says \"$NEW_DATA\", but this release was installed with \"$OLD_DATA\": it cannot be changed after install. \
If the claims are as the values say, set upgrade.force=true."
fi
[[ $OLD_POD != "$NEW_POD" ]] || pass "No servidor restarts."

# Some network plugins admit a new pod only after a moment. Without DNS, all servidores would seem to be down.
for _ in 1 2 3 4 5; do
  getent hosts "$SERVICE" >/dev/null && break
  sleep 1
done

IFS=, read -ra names <<<"$INSTALLED"
names=("${names[@]:0:REPLICAS}")
states='' down=()
for name in "${names[@]}"; do
  if ! is_ready "$name"; then
    states+=- down+=("$name")
  elif is_in "$name" newest; then
    states+=n
  else
    states+=o
  fi
done

pattern=${RISK/MINORITY/$(((${#names[@]} - 1) / 2))}
if ((${#down[@]})) && [[ $states =~ $pattern ]]; then
  echo "Not ready: ${down[*]}. A change of the servidores restarts ${names[-1]} first." >&2
  [[ $states =~ $STUCK ]] || refuse "The chat would lose its majority. Repair that first (docs/troubleshooting.md#paponoservidortospare), \
or accept a pause with upgrade.force=true. If the last sync had that value too, first set it to false and change nothing else."
  echo "The last rollout is stuck, and this sync may repair it. The chat pauses until that pod is back." >&2
fi

# The further arguments are the check of the cluster version.
exec "$@"
