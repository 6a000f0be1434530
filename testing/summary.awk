# Reads the results that testing/tiers.sh collects. Prints the slowest parts, the skipped tests with their reasons, the
# failures, the environment variable NOTES, and the totals. Exits with 1 if anything failed or no test was found.
# Writes the seconds of every test class to the file that the environment variable DURATIONS names.

function attribute(name,    start) {
  start = index($0, " " name "=\"")
  return start == 0 ? "" : before(substr($0, start + length(name) + 3), "\"")
}

function before(text, end) {
  return index(text, end) == 0 ? text : substr(text, 1, index(text, end) - 1)
}

function unescaped(text) {
  gsub(/&quot;/, "\"", text)
  gsub(/&apos;/, "'", text)
  gsub(/&lt;/, "<", text)
  gsub(/&gt;/, ">", text)
  gsub(/&#10;/, " ", text)
  gsub(/&amp;/, "\\&", text)
  return text
}

# A disabled test has its reason in an attribute, a failed assumption in the first line of its stack trace.
function reason(    text) {
  text = unescaped(attribute("message"))
  if (text == "") {
    text = $0
    sub(/^.*CDATA\[[A-Za-z0-9_.$]*: */, "", text)
  }
  sub(/^Assumption failed: /, "", text)
  return text ~ /^ *(<|$)/ ? "no reason given" : text
}

function print_slowest(title, seconds,    rank, part, slowest) {
  for (rank = 1; rank <= 5; rank++) {
    slowest = ""
    for (part in seconds) {
      if (seconds[part] >= 1 && (slowest == "" || seconds[part] > seconds[slowest])) {
        slowest = part
      }
    }
    if (slowest == "") {
      return
    }
    printf "%s%4d:%02d  %s\n", rank == 1 ? "\n" title "\n" : "", seconds[slowest] / 60, seconds[slowest] % 60, slowest
    delete seconds[slowest]
  }
}

# Maven writes [ 12.345 s], [01:23 min] or [01:23 h].
/^\[INFO\] .* SUCCESS \[/ {
  time = $0
  sub(/.*\[ */, "", time)
  split(time, digits, /[^0-9]/)
  module_seconds[$2] += time ~ / s/ ? digits[1] : (digits[1] * 60 + digits[2]) * (time ~ / h/ ? 60 : 1)
}

/^\[INFO\] .* SKIPPED$/ {
  unbuilt = unbuilt " " $2
}

# No report shows these failures.
/^\[ERROR\] (Failed to execute goal|There was a timeout)/ {
  failures[++failed] = substr($0, 9, 200)
}

# Surefire can overwrite a report when classes run in parallel, so its own count is checked too.
/^\[ERROR\] Tests run:/ {
  logged_failure = substr($0, 9)
}

/^<testsuite / {
  class = attribute("name")
  sub(/^io\.hotfleet\./, "", class)
  class_seconds[class] += attribute("time")
}

/^  <testcase / {
  passed++
  class = attribute("classname")
  sub(/^io\.hotfleet\./, "", class)
  name = unescaped(attribute("name"))
}

/^    <skipped/ {
  passed--
  skipped++
  line = class ": " reason()
  if (!(line in counts)) {
    lines[++distinct] = line
  }
  counts[line]++
}

/^    <(failure|error)[ >]/ {
  passed--
  failures[++failed] = class "." name
}

END {
  if (failed == 0 && logged_failure != "") {
    failures[++failed] = logged_failure
  }
  slowest_first = "LC_ALL=C sort -rn >\"$DURATIONS\""
  for (class in class_seconds) {
    printf "%7.1f  %s\n", class_seconds[class], class | slowest_first
  }
  close(slowest_first)
  print_slowest("Slowest modules, with their builds:", module_seconds)
  print_slowest("Slowest test classes:", class_seconds)
  if (distinct > 0) {
    print "\nSkipped:"
  }
  for (i = 1; i <= distinct; i++) {
    printf "  %s (%d)\n", lines[i], counts[lines[i]]
  }
  if (failed > 0) {
    print "\nFailed:"
  }
  for (i = 1; i <= failed; i++) {
    print "  " failures[i]
  }
  if (unbuilt != "") {
    print "\nNot built or tested, because a module that they need failed:" unbuilt
  }
  if (passed + failed + skipped == 0) {
    print "\nNo test was run."
  }
  if (ENVIRON["NOTES"] != "") {
    print "\n" ENVIRON["NOTES"]
  }
  printf "\n%d passed, %d failed, %d skipped\n", passed, failed, skipped
  exit (failed > 0 || passed + skipped == 0)
}
