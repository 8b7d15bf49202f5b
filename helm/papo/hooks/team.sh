# shellcheck shell=sh
# Runs `papo apply` with these arguments, once a majority of the servidores is ready. Without --wait, Helm starts it before that.
#
# READY     the Service of the servidores that are ready
# MAJORITY  how many it takes
set -eu

ready() { getent ahosts "$READY" | cut -d ' ' -f 1 | sort -u | wc -l; }

[ "$(ready)" -ge "$MAJORITY" ] || echo "Waiting until a majority of the servidores is ready." >&2
until [ "$(ready)" -ge "$MAJORITY" ]; do sleep 1; done
exec papo apply "$@"
