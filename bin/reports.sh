# shellcheck shell=bash disable=SC2154 # root is lib.sh's
# Sourced after lib.sh: reads the reports that the last run of Maven's tests has left.

# A line for each test: passed, failed or skipped; CLASS#METHOD; why it was skipped. Tabs stand between them.
results() {
  find "$root"/kha-*/ -path '*/target/surefire-reports/TEST-*.xml' -exec awk -v OFS='\t' '
    function attribute(name) { return match($0, " " name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : "" }
    function short(class) { sub(/.*\./, "", class); return class }
    function end() { if (test != "") print result, test, why; test = "" }
    /^<testsuite / && attribute("tests") == "0" { print "skipped", short(attribute("name")), "none of its tests could run here" }
    /^  <testcase / {
      end(); method = attribute("name"); sub(/[([].*/, "", method)
      test = short(attribute("classname")) (method == "" ? "" : "#" method); result = "passed"; why = ""
    }
    /^    <(failure|error)[ >]/ { result = "failed" }
    /^    <skipped/ {
      result = "skipped"; why = $0
      if (!sub(/.*Assumption failed: /, "", why)) why = attribute("message")
      gsub(/&apos;|&#39;/, "\047", why)
      if (why == "") why = "skipped"
    }
    END { end() }' {} +
}

count_passed() { results | awk '$1 == "passed" { n++ } END { print n + 0 }'; }

failed_tests() { results | awk '$1 == "failed" { print $2 }' | sort -u; }

# As for Maven, METHOD may have stars, and several are joined by plus signs.
has_run() { # CLASS[#METHOD]
  local methods='.*'
  [[ $1 != *#* ]] || methods=$(sed 's/\*/.*/g; s/+/|/g' <<<"${1#*#}")
  [ "$(results | cut -f2 | grep -cE "^${1%%#*}(\\\$.*|#($methods))?\$")" != 0 ]
}

# The tests that could not run on this machine, as "TEST: WHY".
skipped() { results | awk -F'\t' '$1 == "skipped" && $3 != "slow" && $3 != "not its turn" { print $2 ": " $3 }' | sort -u; }

# The long scenarios that this run has left to others, a line for each case.
other_turns() { results | awk -F'\t' '$3 == "not its turn" { print $2 }' | sort; }

# Counts such lines for each reason, the most frequent first.
by_reason() { sed 's/^[^:]*: //' | sort | uniq -c | sort -srn | cut -c3-120; }

at_most() { awk -v most="$1" 'NR <= most; END { if (NR > most) print "  and " NR - most " more" }'; } # LINES

# The slowest first. Several classes run at a time, so the sum exceeds the run's time.
class_times() {
  find "$root"/kha-*/ -path '*/target/surefire-reports/TEST-*.xml' -exec sed -n 's/^<testsuite .* name="\([^"]*\)" time="\([0-9]*\).*/\2 \1/p' {} + |
    sort -rn | awk '{ printf "%5d s  %s\n", $1, $2 }'
}
