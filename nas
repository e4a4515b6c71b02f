#!/bin/sh
# Builds the program if it is missing or older than its sources, then runs the nas command: ./nas run
#
#   NAS_BUILD=never  run the last build without checking its age
set -eu
unset CDPATH

root=$(cd -- "$(dirname -- "$(readlink -f -- "$0" 2>/dev/null || echo "$0")")" && pwd -P)
distribution=$root/deploy/target/actor-nas
built=$root/deploy/target/nas-built
archived=$root/deploy/target/nas-archived

# prints something if a build is needed
due() {
  if [ ! -x "$distribution/bin/nas" ]; then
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
  # includes folders, because deleting a file changes its folder
  find "$root/pom.xml" "$root"/*/pom.xml "$root"/*/src/main "$root/deploy/src/assembly" \
    -newer "$reference" -print | head -n 1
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

if [ "${NAS_BUILD:-}" != never ] && [ -n "$(due)" ]; then
  if [ -x "$distribution/bin/nas" ]; then
    echo "nas: building, because the sources have changed ..." >&2
  else
    echo "nas: building; the first time downloads about 500 MB and takes some minutes ..." >&2
  fi
  mkdir -p "$root/deploy/target"
  # the time before the build, so that a change during the build causes another one
  : >"$built.begun"
  (cd -- "$root" && ./mvnw -q -pl deploy -am -Dmaven.test.skip=true -Dspotless.check.skip=true \
    package </dev/null >&2) || {
    echo "nas: the build failed" >&2
    exit 1
  }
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
