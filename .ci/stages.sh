# shellcheck shell=bash
# Runs the stages of .ci/run and .ci/nightly. The stage NAME is the function stage_NAME.

export LC_ALL=C.UTF-8
exec </dev/null

# Runs a stage with an empty folder in $scratch, and prints its time. Call it in a subshell.
timed() {
  printf '\n== %s\n' "$1"
  SECONDS=0 stage=$1 outcome=failed scratch=$(mktemp -d)
  trap 'rm -rf -- "$scratch"; echo "== $stage $outcome in $SECONDS s"' EXIT
  "stage_$1"
  outcome=passed
}

# Runs stages in turn, and ends at the first failure.
stages() {
  local name known
  known=$(compgen -A function stage_ | sed 's/^stage_//')
  for name in "$@"; do
    if ! grep -qxF -- "$name" <<<"$known"; then
      echo "There is no stage $name. The stages are: ${known//$'\n'/ }." >&2
      exit 2
    fi
  done
  for name in "$@"; do
    (timed "$name")
  done
}

# Installs Debian's packages unless a program is on the PATH.
need() {
  command -v "$1" >/dev/null || .ci/apt-install "${@:2}"
}

need_pytorch() {
  NAS_PYTORCH=${NAS_PYTORCH:-$(.ci/pytorch)}
  export NAS_PYTORCH
}

# Runs Maven, and fails if one of its tests was skipped.
all_tests_pass() {
  rm -rf -- */target/surefire-reports
  "$@"
  .ci/no-skips
}
