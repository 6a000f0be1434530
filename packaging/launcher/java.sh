# shellcheck shell=bash disable=SC2034 # the launchers use what this file sets
# How the command's JVM is started. Sourced by the launcher of a checkout and by that of an installation, so it must
# also work in macOS's bash 3.2.

# The heap starts small and may grow to three quarters of the machine's memory, or of the container's. Compressed
# pointers cap it near 32 GiB, and keep the start cache valid on any machine. Without Base64 intrinsics, an older
# runtime is safe from CVE-2026-114938 (SECURITY.md).
readonly JAVA_OPTIONS=(-XX:MaxRAMPercentage=75 -XX:InitialRAMPercentage=0 -XX:+UseCompressedOops
  -XX:-UseBASE64Intrinsics -Xlog:disable)
# Only with a start cache: the class archive of a linked runtime does not cover compact headers, and Java 21 lacks them.
# Cached adapters are machine code, which crashes Java after a move to an older processor (JDK-8388703).
readonly CACHED_OPTIONS=(-XX:+UseCompactObjectHeaders -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching)
readonly COLLECTOR_OPTIONS=(-XX:+UseSerialGC -XX:NewSize=48m -XX:NewRatio=8)
# On few cores the optimising compiler competes with the work. With these limits it takes only hot methods, and spends
# less time on each; without it, a large rehearsal takes much longer.
readonly COMPILER_OPTIONS=(-XX:FreqInlineSize=60 -XX:InlineSmallCode=600 -XX:MaxInlineLevel=6
  -XX:LoopUnrollLimit=0 -XX:-LoopUnswitching -XX:LoopOptsCount=5
  -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=40000
  -XX:Tier4BackEdgeThreshold=120000)

fail() {
  printf 'hotfleet: %s\n' "$1" >&2
  exit "${2:-1}"
}

exit_if_interrupted() { # status of a JVM: it ends by itself after SIGINT and SIGTERM, so that this shell would carry on
  case $1 in 130 | 143) exit "$1" ;; esac
}

# Java decodes file names and arguments by the locale, which in containers and cron jobs is often ASCII.
use_utf8_locale() {
  case "$(locale charmap 2>/dev/null)" in
    UTF-8 | utf-8) ;;
    *) export LC_ALL=C.UTF-8 ;;
  esac
}

has_terminal() { # on standard error
  [ -t 2 ] && [ "${TERM:-dumb}" != dumb ]
}

is_short_run() { # arguments of the command; true if it calls the services, runs many short trials, or reads small files
  case ${1:-} in
    apply | fleet | machine | rollout | hold | release | stress) return 0 ;;
    check | explain | compliance | lint | actuals | plan) reads_less_than 1048576 "${@:2}" ;;
    init) reads_less_than 32768 "${@:2}" ;;
    simulate) reads_less_than 16384 "${@:2}" ;;
    *) return 1 ;;
  esac
}

reads_less_than() { # bytes, arguments after the command's name
  local argument previous='' size files=()
  for argument in "${@:2}"; do
    if [ "$previous" = --json ] || [ "$previous" = --csv ] || [ "$previous" = --html ]; then
      : # an output
    elif [ -f "$argument" ] && [ -r "$argument" ]; then
      files+=("$argument")
    elif [ "$argument" = - ] || [ -e "$argument" ]; then
      return 1
    fi
    previous=$argument
  done
  [ ${#files[@]} -gt 0 ] || return 0
  size=$(wc -c -- "${files[@]}")
  read -r size _ <<<"${size##*$'\n'}"
  [ "$size" -lt "$1" ]
}

set_launcher() { # Java's folder, Hotfleet's folder, start cache or '', arguments of the command; sets launcher
  local options=() cached=("${CACHED_OPTIONS[@]}") chosen=" ${HOTFLEET_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} "
  launcher=("$1/bin/java" "${JAVA_OPTIONS[@]}" "${COMPILER_OPTIONS[@]}" "-Dhotfleet.checkout=$2")
  # A short run ends before profiling for the optimising compiler pays off.
  if is_short_run "${@:4}"; then
    launcher+=(-XX:TieredStopAtLevel=1)
    # Java would compile each method that was hot in the training, although a short run calls few of them often.
    cached+=(-XX:-AOTReplayTraining)
  elif [ "${4:-}" = rehearse ]; then
    # Beside a thread for each strategy, a single compiler thread would get too little of the processors. With a
    # small fleet, it is the other way round.
    reads_less_than 16384 "${@:5}" || launcher+=(-XX:CICompilerCount=6 -XX:-UseDynamicNumberOfCompilerThreads)
    # What survives one collection lasts for a simulated month, so copying it again gains nothing.
    launcher+=(-XX:MaxTenuringThreshold=1 -XX:InitialTenuringThreshold=1)
  fi
  # Java refuses two collectors, and two kinds of class cache
  [[ $chosen =~ \ -XX:\+Use[[:alnum:]]+GC\  ]] || launcher+=("${COLLECTOR_OPTIONS[@]}")
  if [ "${4:-}" = rehearse ] && ! [[ $chosen =~ -Xm[nx]|GC\ |RAM ]]; then
    # Each collection stops the threads of all strategies.
    launcher+=(-XX:NewSize=144m)
    [ ! -d /sys/kernel/mm/transparent_hugepage ] || launcher+=(-XX:+UseTransparentHugePages)
  fi
  if [ -s "$3" ] && ! [[ $chosen =~ -Xshare|-XX:(AOT|Shared) ]]; then
    launcher+=("${cached[@]}" "-XX:AOTCache=$3")
  fi
  if has_terminal; then
    launcher+=(-Dhotfleet.terminal=true)
  fi
  read -r -a options <<<"${HOTFLEET_JAVA_OPTIONS:-}"
  launcher+=("${options[@]}")
}

# The ahead-of-time cache shortens the command's start. An empty cache records a training that failed. The cache gets
# the time at which the training began, so that it is out of date if the jar was replaced meanwhile.
make_start_cache() { # Java's folder, Hotfleet's folder, jar, cache, log
  local home="$4.$$.home" fresh="$4.$$.new" status=0
  : >"$fresh.began"
  HOTFLEET_HOME=$home HOTFLEET_DATABASE_URL='' "$1/bin/java" "${JAVA_OPTIONS[@]}" "${CACHED_OPTIONS[@]}" \
    "${COLLECTOR_OPTIONS[@]}" "${COMPILER_OPTIONS[@]}" "-XX:AOTCacheOutput=$fresh" "-Dhotfleet.checkout=$2" \
    -cp "$3" io.hotfleet.cli.command.CacheTraining </dev/null >"$5" 2>&1 || status=$?
  [ "$status" = 0 ] || rm -f "$fresh"
  touch -r "$fresh.began" "$fresh"
  rm -rf "$home" "$fresh.config" "$fresh.began"
  case $status in 130 | 143) rm -f "$fresh" ;; esac
  exit_if_interrupted "$status"
  [ -s "$fresh" ] ||
    printf 'hotfleet: the start cache could not be made, so commands start more slowly; see %s\n' "$5" >&2
  mv -f "$fresh" "$4"
}
