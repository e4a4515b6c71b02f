#!/bin/sh
# Builds the program if it is missing or older than its sources, then runs the nas command: ./nas run
#
#   NAS_BUILD=never  run the last build without checking its age
#   NAS_GPU=1        build for CUDA, also in later calls; NAS_GPU=0 returns to the build for CPUs
set -eu
unset CDPATH

root=$(cd -- "$(dirname -- "$(readlink -f -- "$0" 2>/dev/null || echo "$0")")" && pwd -P)
distribution=$root/deploy/target/actor-nas
built=$root/deploy/target/nas-built
archived=$root/deploy/target/nas-archived
# outside target/, so that the choice survives mvnw clean
gpu_chosen=$root/.nas-gpu

fail() {
  echo "nas: $1" >&2
  exit 1
}

# succeeds if the distribution has this variant of TensorFlow's native library
has_native() {
  for jar in "$distribution"/lib/tensorflow-core-native-*-"$1".jar; do
    [ -f "$jar" ] || return 1
  done
}

# sets native to the variant that this machine needs, as the profiles in pom.xml name it
choose_native() {
  platform=$(uname -sm)
  if ldd --version 2>&1 | grep -q musl; then
    platform="$platform with musl"
  fi
  case $platform in
    'Linux x86_64') native=linux-x86_64 ;;
    'Linux aarch64') native=linux-arm64 ;;
    'Darwin arm64') native=macosx-arm64 ;;
    *) fail "this machine is $platform; expected Linux with glibc on x86-64 or Arm64, or macOS on Arm64" ;;
  esac
  case ${NAS_GPU:-} in
    0) rm -f -- "$gpu_chosen" ;;
    1)
      [ $native = linux-x86_64 ] || fail "NAS_GPU is 1 on $platform; the CUDA build needs Linux on x86-64"
      [ -f "$gpu_chosen" ] || : >"$gpu_chosen"
      native=$native-gpu
      ;;
    '')
      if [ $native = linux-x86_64 ] && { [ -f "$gpu_chosen" ] || has_native $native-gpu; }; then
        native=$native-gpu
      fi
      ;;
    *) fail "NAS_GPU is $NAS_GPU; expected 1 for CUDA or 0 for CPUs" ;;
  esac
}

# prints something if a build is needed
due() {
  if [ ! -x "$distribution/bin/nas" ] || ! has_native "$native"; then
    echo missing
    return
  fi
  # a build by Maven counts too
  reference=$built
  if [ ! -f "$built" ]; then
    for jar in "$root"/deploy/target/deploy-*.jar; do
      reference=$jar
    done
  fi
  if [ ! -f "$reference" ]; then
    echo missing
    return
  fi
  # includes folders, because deleting a file changes its folder; but not Python's, which an import changes too
  find "$root/pom.xml" "$root"/*/pom.xml "$root"/*/src/main "$root/deploy/src/assembly" \
    "$root/python/pyproject.toml" -newer "$reference" -print | head -n 1
  find "$root/python/actornas" -name '*.py' -newer "$reference" -print | head -n 1
}

# keeps Maven's downloads out of the project if HOME or the user's line in /etc/passwd is missing
choose_maven_home() {
  account=$(getent passwd "$(id -u)" 2>/dev/null | cut -d: -f6)
  case ${HOME:-} in
    /*) ;;
    *)
      [ -n "$account" ] || fail "HOME is '${HOME:-}'; expected the absolute path of a folder for Maven's downloads"
      export HOME="$account"
      ;;
  esac
  # unlike MAVEN_OPTS, this variable can hold a path with blanks
  id -un >/dev/null 2>&1 || export JDK_JAVA_OPTIONS="\"-Duser.home=$HOME\" ${JDK_JAVA_OPTIONS:-}"
}

# succeeds if this script or Maven has built a jar since the classes were archived
archive_due() {
  [ ! -f "$archived" ] || [ -n "$(find "$root"/*/target/*.jar -newer "$archived")" ]
}

# waits if another call of this script is building
if [ "${NAS_BUILD:-}" != never ] && command -v flock >/dev/null; then
  exec 9<"$root/nas"
  flock 9 2>/dev/null || true # some file systems have no locks
fi

[ "${NAS_BUILD:-}" = never ] || choose_native

if [ "${NAS_BUILD:-}" != never ] && [ -n "$(due)" ]; then
  case $native in
    *-gpu) gpu=1 megabytes=900 ;;
    *) gpu=0 megabytes=500 ;;
  esac
  if has_native "$native"; then
    echo "nas: building, because the sources have changed ..." >&2
  else
    echo "nas: building for $native; the first time downloads about $megabytes MB and takes some minutes ..." >&2
  fi
  mkdir -p "$root/deploy/target"
  # the time before the build, so that a change during the build causes another one
  : >"$built.begun"
  (cd -- "$root" && choose_maven_home && NAS_GPU=$gpu ./mvnw -q -pl deploy -am -Dunchecked package </dev/null >&2) ||
    fail "the build failed"
  rm -f -- "$archived" # another native library changes no jar of ours
  mv -f -- "$built.begun" "$built"
fi

# The archive only makes the program start faster, so one attempt per build is enough.
if [ "${NAS_BUILD:-}" != never ] && archive_due; then
  echo "nas: archiving classes, so that later calls start faster ..." >&2
  "$distribution/bin/archive-classes" 2>/dev/null || true
  touch -- "$archived" 2>/dev/null || true
fi

# the name for commands that the program suggests
NAS_PROGRAM=$0 exec "$distribution/bin/nas" "$@" 9<&-
