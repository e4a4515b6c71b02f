# shellcheck shell=bash
# Runs the stages of .ci/run and .ci/nightly. The stage NAME is the function stage_NAME.

export LC_ALL=C.UTF-8
exec </dev/null

# Runs stages in turn, prints the time of each, and ends at the first failure.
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
    (
      printf '\n== %s\n' "$name"
      SECONDS=0 outcome=failed scratch=$(mktemp -d)
      trap 'rm -rf -- "$scratch"; echo "== $name $outcome in $SECONDS s"' EXIT
      "stage_$name"
      outcome=passed
    )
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
