# shellcheck shell=bash
# Runs the stages of .ci/run and .ci/nightly. The stage NAME is the function stage_NAME.

export LC_ALL=C.UTF-8
exec </dev/null

# Runs a stage with an empty folder in $scratch, and prints its time. Call it in a subshell.
# Its tests append their seconds and their names to the file in NAS_TEST_TIMES.
timed() {
  printf '\n== %s\n' "$1"
  SECONDS=0 stage=$1 outcome=failed scratch=$(mktemp -d)
  mkdir -p target/test-times
  export NAS_TEST_TIMES=$PWD/target/test-times/$stage-$BASHPID.tsv
  trap 'rm -rf -- "$scratch"; print_slowest; echo "== $stage $outcome in $SECONDS s"' EXIT
  "stage_$1"
  outcome=passed
}

print_slowest() {
  [[ -s $NAS_TEST_TIMES ]] || return 0
  echo "The slowest tests, in seconds. ${NAS_TEST_TIMES#"$PWD"/} has all."
  sort --numeric-sort --reverse --output="$NAS_TEST_TIMES" "$NAS_TEST_TIMES"
  head -n 15 "$NAS_TEST_TIMES"
}

# Reads Maven's reports. The cases of a parameterized test count as one.
record_java_times() {
  find . -path './*/target/*-reports/TEST-*.xml' -exec sed -n \
    's/.*<testcase name="\([A-Za-z0-9_]*\).* classname="[a-z.]*\([^"]*\)" time="\([0-9.]*\)".*/\3 \2.\1/p' {} + |
    awk '{ seconds[$2] += $1 } END { for (test in seconds) printf "%.1f\t%s\n", seconds[test], test }' >>"$NAS_TEST_TIMES"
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
  rm -rf -- */target/{surefire,failsafe}-reports
  local status=0
  "$@" || status=$?
  record_java_times
  ((status == 0)) || return "$status"
  .ci/no-skips
}
