# shellcheck shell=bash
# Functions for a script that runs several checks, and ends with one summary. The script removes the folder $results.

# The results are in files, so that steps can run in the background.
results=$(mktemp -d)
touch "$results/steps" "$results/skipped" "$results/failures" "$results/left" "$results/required" "$results/played"

duration() {
  printf '%3d min %02d s' $(($1 / 60)) $(($1 % 60))
}

# Notes that $1 was left out, for the reason $2.
skip() {
  echo "SKIPPED: $1. $2" | tee -a "$results/skipped"
}

# Notes that $1 cannot run, because this machine lacks what $2 says. In CI that is a failure.
lack() {
  if [[ ${CI:-} == true ]]; then
    echo "FAILED: CI requires $1. $2" | tee -a "$results/failures"
  else
    skip "$@"
  fi
}

# Notes that the command $1 covers $2, which this run does not.
leave() {
  echo "Left to $1: $2." >>"$results/left"
}

# Makes the summary fail unless each of these names is in $results/played by then.
require() {
  printf '%s\n' "$@" >>"$results/required"
}

# Runs a step that `require` knows as $1.
play() {
  step "${@:2}" && echo "$1" >>"$results/played"
}

# Runs a command, notes its time and result, and returns its exit code. The code 69 means that a tool is missing.
step() {
  local began=$SECONDS code=0 log verdict=passed
  log=$(mktemp "$results/log.XXXXXX")
  echo "== $*"
  run_logged "$log" "$@" || code=$?
  # A command names the parts that it left out in the form of `skip`.
  grep '^SKIPPED: ' "$log" | sort -u >>"$results/skipped"
  if ((code == 69)); then
    verdict="not run"
    lack "$*" "$(grep -m 1 '^This needs' "$log" || tail -n 1 "$log")"
  elif ((code != 0)); then
    verdict=FAILED
    echo "'$*' failed with exit code $code." >>"$results/failures"
    scripts/show-failures <"$log" 2>/dev/null | grep . >>"$results/failures" || tail -n 12 "$log" >>"$results/failures"
  fi
  printf '%s  %-7s  %s\n' "$(duration $((SECONDS - began)))" "$verdict" "$*" >>"$results/steps"
  return "$code"
}

# Shows the output of a command, and keeps it in the file $1.
run_logged() {
  local log=$1
  shift
  # A process that outlives the command, such as a restarted node, would keep a pipe open. Only GNU's tail can avoid the pipe.
  if tail --version 2>/dev/null | grep GNU >/dev/null; then
    (
      command=$BASHPID
      tail -n +1 -s 0.1 -f --pid="$command" "$log" &
      "$@" >>"$log" 2>&1
    ) | cat
  else
    "$@" 2>&1 | tee "$log"
  fi
  return "${PIPESTATUS[0]}"
}

# Prints every step, what was skipped, and what failed. Returns 1 after a failure.
summary() {
  printf '\n== Summary\n'
  cat "$results/steps"
  echo "$(duration $SECONDS)  in all"
  cat "$results/left"
  sort -u "$results/required" | comm -23 - <(sort -u "$results/played") |
    sed 's/.*/FAILED: & is required, and has not passed./' >>"$results/failures"
  awk '!seen[$0]++' "$results/skipped" | grep . || [[ -s $results/failures ]] || echo "Nothing was skipped."
  if grep . "$results/failures"; then
    return 1
  fi
  echo "Passed."
}
