# Reads Surefire's XML reports and prints the skipped tests with their reasons, the failed tests, and the totals.
# With required=1 it exits with 1 if no test was found.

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

/^  <testcase / {
  tests++
  class = attribute("classname")
  sub(/^io\.hotfleet\./, "", class)
  name = unescaped(attribute("name"))
}

/^    <skipped/ {
  skipped++
  line = class ": " reason()
  if (!(line in counts)) {
    lines[++distinct] = line
  }
  counts[line]++
}

/^    <(failure|error)[ >]/ {
  failures[++failed] = class "." name
}

END {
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
  printf "\n%d passed, %d failed, %d skipped\n", tests - failed - skipped, failed, skipped
  if (required && tests == 0) {
    print "hotfleet: no test matches -Dtest" > "/dev/stderr"
    exit 1
  }
}
