# shellcheck shell=bash
# What .ci/run and .ci/changed share. Both source this file in the root of the checkout.

command=$(.ci/readme command 3)
case "$command" in
    "mvn -B "*) ;;
    *) echo "README's third command is not a maven run: '$command'" >&2; exit 1 ;;
esac
# shellcheck disable=SC2034 # used by the scripts that source this file
read -r -a words <<<"$command"

export MAVEN_OPTS="${MAVEN_OPTS:--Xmx2g -XX:+UseSerialGC -XX:TieredStopAtLevel=1}"
# When a module's tests end, Surefire restores Maven's system properties. In a parallel build, that can erase those that
# the Kotlin compiler has just set. The compiler then fails unless this property names an existing directory.
MAVEN_OPTS+=" -Didea.home.path=."

summary() {
    local files
    files=$(find . -path '*/target/surefire-reports/TEST-*.xml' -print)
    [ -n "$files" ] || { echo "no tests ran"; return; }
    # shellcheck disable=SC2086 # the paths contain no spaces
    sed -n 's/.*<testsuite [^>]*>.*/&/p' $files | awk '
        { for (i = 1; i <= NF; i++) if (match($i, /^(tests|errors|failures|skipped)="[0-9]+"/)) {
              split($i, pair, "\""); sub(/=.*/, "", $i); sum[$i] += pair[2] } }
        END { printf "== Tests %d, failures %d, errors %d, skipped %d\n",
              sum["tests"], sum["failures"], sum["errors"], sum["skipped"] }'
}

# Maven prints one line per failed test. This prints the start of each stack trace.
stack_traces() {
    find . -path '*/target/surefire-reports/TEST-*.xml' -exec grep -a -h -m 3 -B 1 -A 40 -E '^ *<(failure|error) ' {} + \
        | cut -c 1-400 || true
}

# verify COMMAND...: runs the command, prints a summary, and returns the exit code of the command.
verify() {
    local status=0
    find . -type d -path '*/target/surefire-reports' -prune -exec rm -rf {} +
    echo "== $*"
    "$@" || status=$?
    [ "$status" = 0 ] || stack_traces
    summary
    return "$status"
}

install_programs() {
    command -v mvn >/dev/null || { echo "The build needs Maven 3.10 or later." >&2; exit 1; }
    .ci/install-programs curl git shellcheck
    command -v npm >/dev/null || { echo "The console's checks need Node.js 26 or later, with npm." >&2; exit 1; }
    export CLUSTERJAR_TEST_SERVERS=required
}

check_javascript() {
    (cd embedded-core/control && npm ci --no-audit --no-fund --loglevel=error && npm run --silent check)
}
