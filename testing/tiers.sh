# shellcheck shell=bash disable=SC2154 # sourced by ./hotfleet, which defines checkout, fail, the caches and the Maven functions
# The test tiers behind `./hotfleet test`. The profiles tier-* in pom.xml select their tests.

readonly LONG_PARTS=(scenarios kills floods requests seeds fuzz)
readonly LONG_SIZES=(-Dhotfleet.kills=100 -Dhotfleet.servers=20 -Dhotfleet.generated.random=200 -Dhotfleet.body-kib=8192 -Dhotfleet.gate.runs=1000 -Dhotfleet.all-seeds=true)
# By default Jazzer measures coverage only in the test's own module, because the others are jars.
readonly FUZZED='-Djazzer.instrument=io.hotfleet.inventory.**,io.hotfleet.assessment.**,io.hotfleet.windows.**,io.hotfleet.publication.**'
readonly SHARED_LOADER=testing/fixtures/src/main/java/io/hotfleet/analysis/SharedProcessorLoader.java
readonly ERROR_LINES=12 ERROR_COLUMNS=500

print_usage() {
  cat <<USAGE
Usage: ./hotfleet test [--unit | --system | --lint | --long [PART...]] [MAVEN OPTIONS]

Build Hotfleet and run one tier of tests.

  (default)  unit tests, and each service on PostgreSQL
  --unit     tests that need no database and no second process
  --system   the essential system, browser, PowerShell and compatibility tests of the packaged suite
  --lint     no tests, but the format check, static analysis and the list of native libraries
  --long     slow tests; PART is one of: ${LONG_PARTS[*]} (default: all)

-Dthorough adds the slowest unit and service tests, as CI does.
-Dexhaustive makes --system run the other system tests, except those tagged slow.
-Dtest=NAME runs the named test classes only. The logs are written to target/test-logs.
docs/testing.md lists the tools that some tests need, and the checks before a release.
USAGE
}

# Prints the modules that are built, the test classes that took 20 seconds or more, and the first lines of each error.
show_progress() { # Maven's arguments
  local line remaining=0
  local module='^\[INFO\] Building ([^ ]+) .*(\[[0-9]+/[0-9]+\])$'
  local class='Time elapsed: ([2-9][0-9]|[0-9]{3,})([.,][0-9]*)? s -- in .*\.([^.]+)$'
  while IFS= read -r line; do
    case $line in
      '[ERROR]'* | '[FATAL]'* | '[WARNING] '*.java:*) remaining=$ERROR_LINES ;;
      '[INFO]'* | '[WARNING]'*) remaining=0 ;;
      $'\tat io.hotfleet.'*) ;;
      $'\tat '* | '') continue ;;
    esac
    if [ "$remaining" -gt 0 ]; then
      remaining=$((remaining - 1))
      printf '%s\n' "${line:0:ERROR_COLUMNS}"
    elif [[ $line =~ $module && $1 != *-Dprebuilt* ]]; then
      printf '%3d:%02d %s %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "${BASH_REMATCH[2]}" "${BASH_REMATCH[1]}"
    elif [[ $line =~ $class ]]; then
      printf '%3d:%02d   %s, %d s\n' $((SECONDS / 60)) $((SECONDS % 60)) "${BASH_REMATCH[3]}" "${BASH_REMATCH[1]}"
    fi
  done
}

# Maven takes the first of several -T options, so the user's wins.
run_goal() { # goal, options
  run_maven "$@" -T2 --fail-at-end </dev/null 2>&1 | tee -a "$test_log" | show_progress "$*"
}

# Maven ignores failed tests, so that the modules after them are tested too. summary.awk decides the result.
run_tests() { # goal, options
  local options=(-Dmaven.test.failure.ignore=true)
  [[ " $* " == *" -Dquick "* ]] || options+=(-Dquick -Dtests.skip=false)
  run_goal "$@" "${options[@]}"
}

# These tests need no packages. New jars would make Maven compile every module again in the next run, and would
# invalidate the start caches. The later stages of .ci/run do need them, and so does a build without tests.
run_default() { # options
  if [ -n "${HOTFLEET_TEST_STAGE:-}" ] || [[ " $* " == *" -Dquick "* ]]; then
    run_tests verify "$@"
  else
    run_tests test -Dsystem-tests.phase=test "$@"
  fi
}

run_on_packages() { # options of the tier, then the user's
  if [ "${HOTFLEET_NO_BUILD:-}" != 1 ]; then
    run_goal package "$@" -Dquick || return
  fi
  train_cli
  # The services' start caches pay off only in a run that starts many stacks.
  if [[ " $* " =~ \ -D(exhaustive|tier=long) ]] && ! [[ " $* " =~ \ -D(test=|groups=|parts=scenarios\ ) ]] &&
    ! has_current_caches; then
    # The tests run the services without the optimising compiler, so they need no profiles for it.
    HOTFLEET_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 learn
  fi
  run_tests test -Dprebuilt "$@"
}

# From now on, Maven compiles with the static analysis, also in a quick build.
use_analysis() {
  "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -d "$checkout/target/analysis" "$checkout/$SHARED_LOADER"
  # The path is relative, because Maven splits its options at spaces.
  export MAVEN_OPTS="-Xbootclasspath/a:target/analysis ${MAVEN_OPTS:-}"
  HOTFLEET_MAVEN_ARGS="${HOTFLEET_MAVEN_ARGS:-${MAVEN_ARGS:-}} -Panalysis,shared-analyser,!quick"
}

# The format check has a run of its own, so that it reports every module and does not prevent the analysis.
run_lint() { # options
  local status=0
  PATH=${maven%/*}:$PATH "$checkout/testing/native-libraries" 2>&1 | tee -a "$test_log" || status=$?
  exit_if_interrupted "$status"
  run_maven -q --fail-never spotless:check "$@" -T2 </dev/null 2>&1 | tee -a "$test_log" | show_progress "$*" || return
  run_goal test-compile -Dspotless.check.skip=true -Dquarkus.generate-code.skip=true "$@" &&
    ! grep -q '\[ERROR\]' "$test_log" && return "$status"
}

has_current_caches() {
  local module package
  for module in "${SERVICES[@]}"; do
    find_package "$module"
    [ "$checkout/$module/target/start.aot" -nt "$package" ] || return 1
  done
}

run_long() { # parts, then options
  local parts=()
  while [ $# -gt 0 ] && [[ $1 != -* ]]; do
    [[ " ${LONG_PARTS[*]} " == *" $1 "* ]] || fail "'$1' is not a part of the long tier; choose from: ${LONG_PARTS[*]}" 2
    parts+=("$1")
    shift
  done
  [ ${#parts[@]} -gt 0 ] || parts=("${LONG_PARTS[@]}")
  # Without it, Jazzer only runs the samples.
  [[ " ${parts[*]} " != *" fuzz "* ]] || export JAZZER_FUZZ=1
  run_on_packages -Dtier=long "-Dparts=$(IFS='|' && echo "${parts[*]}")" "${LONG_SIZES[@]}" "$FUZZED" "$@"
}

# Prints the lines that summary.awk reads: from Surefire's reports of this run, and from Maven's log.
collect_results() {
  find "$checkout" -path '*/target/surefire-reports/TEST-*.xml' -newer "$logs/started" -print0 | sort -z |
    xargs -0 -r grep -ahE '^(<testsuite |  <testcase |    <(skipped|failure|error))' || true
  grep -aE '^\[ERROR\] |^\[INFO\] .* (SUCCESS \[.*\]|SKIPPED)$' "$test_log" || true
}

# Surefire ignores a name that matches nothing, because it may belong to another module.
unmatched_tests() { # the file of results, then the user's options; prints each name in -Dtest for which no test ran
  local option name names=() class methods method ran
  for option in "${@:2}"; do
    # Regular expressions may contain commas, and are not checked.
    [[ $option != -Dtest=* || $option == *%regex* ]] || IFS=', ' read -r -a names <<<"${option#-Dtest=}"
  done
  [ ${#names[@]} -gt 0 ] || return 0
  ran=$(sed -nE 's/^  <testcase name="([[:alnum:]_]*)[^"]*" classname="([^"]*)".*/.\2#\1/p' "$1")
  for name in "${names[@]}"; do
    [[ -n $name && $name != '!'* ]] || continue
    class=${name%%#*}
    class=${class%.java}
    class=${class%.class}
    class=${class//'**/'/*}
    methods=('*')
    [[ $name != *'#'?* ]] || IFS=+ read -r -a methods <<<"${name#*#}"
    for method in "${methods[@]}"; do
      if ! grep -qE "\.$(glob_to_regex "${class:-*}")([$].*)?#$(glob_to_regex "${method%%[[(]*}")$" <<<"$ran"; then
        printf '%s ' "$name"
        break
      fi
    done
  done
}

glob_to_regex() {
  sed 's/[?/$]/./g; s/\*/.*/g' <<<"$1"
}

other_tiers() { # tier, then the user's options
  [[ $1 != unit && $1 != default || " $* " == *" -Dthorough "* ]] || printf '%s, ' -Dthorough
  case $1 in
    unit) printf 'the service tests, --system' ;;
    default) printf '%s' --system ;;
    system) printf 'the unit and service tests' ;;
    long) printf 'the unit and service tests, --system' ;;
  esac
  printf ', --lint, and the stages of .ci/run release'
}

run_tier() { # arguments of the command
  local status=0 tier=default omitted logs=$checkout/target/test-logs test_log results unmatched=''
  case ${1:-} in
    -h | --help)
      print_usage
      return
      ;;
  esac
  find_maven
  case ${1:-} in
    --unit | --system | --lint | --long)
      tier=${1#--}
      shift
      ;;
    --*) [[ $("$maven" --help 2>&1) == *"${1%%=*}"* ]] ||
      fail "$1 is neither a tier (--unit, --system, --lint, --long) nor an option of Maven" 2 ;;
  esac
  [[ $tier == system || " $* " != *" -Dexhaustive"* ]] || fail '-Dexhaustive needs --system' 2
  # .ci/run names its stage, and adds up the results of all stages.
  test_log=$logs/${HOTFLEET_TEST_STAGE:-$tier}.log
  results=${test_log%.log}.results
  mkdir -p "$logs"
  : >"$test_log"
  # The reports get their times from the kernel. Under testing/newcomer, touch would use another date.
  : >"$logs/started"
  printf 'Logs: %s, and target/surefire-reports in each module\n' "${test_log#"$checkout"/}"
  [[ $tier != lint && ${HOTFLEET_TEST_ANALYSIS:-} != 1 ]] || use_analysis
  case $tier in
    lint) run_lint "$@" ;;
    unit) run_tests test -Dtier=unit "$@" ;;
    system) run_on_packages -Dtier=system "$@" -T3 ;;
    long) run_long "$@" ;;
    default) run_default "$@" -T3 ;; # service tests often wait, so three modules keep two processors busy
  esac || status=$?
  exit_if_interrupted "$status"
  if [ "$tier" != lint ] && ! [[ " $* " =~ \ -D(quick|skipTests|maven.test.skip)(=true)?\  ]]; then
    collect_results >"$results"
    [ -n "${HOTFLEET_TEST_STAGE:-}" ] || omitted="Not part of this tier: $(other_tiers "$tier" "$@") (docs/testing.md)"
    DURATIONS=$logs/durations.txt NOTES=${omitted:-} awk -f "$checkout/testing/summary.awk" "$results" ||
      [ "$status" != 0 ] || status=1
    unmatched=$(unmatched_tests "$results" "$@")
  fi
  [ "$status" = 0 ] || fail "the build or a test failed; see $test_log" "$status"
  [ -z "$unmatched" ] || fail "no test ran for: ${unmatched% }; check the spelling in -Dtest, the tier and the modules" 2
}
