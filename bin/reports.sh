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
skipped() { results | awk -F'\t' '$1 == "skipped" && $3 != "slow" { print $2 ": " $3 }' | sort -u; }

# Makes of such lines one for each reason. A class stands for its tests if more than two of them have that reason.
by_reason() {
  awk '
    { at = index($0, ": "); test = substr($0, 1, at - 1); why = substr($0, at + 2); class = test; sub(/#.*/, "", class) }
    !count[why, class]++ { order[++n] = why SUBSEP class }
    { names[why, class] = names[why, class] ", " test }
    END {
      for (i = 1; i <= n; i++) {
        split(order[i], key, SUBSEP)
        line[key[1]] = line[key[1]] (count[order[i]] > 2 ? ", " key[2] " (" count[order[i]] " tests)" : names[order[i]])
      }
      for (why in line) print why ": " substr(line[why], 3)
    }' | sort
}

slow_tests() {
  classes_with() { grep -rlE --include='*Test.java' "$1" "$root"/kha-*/src/test/java | sed 's|.*/||; s|\.java$||' | sort -u | paste -sd' '; }
  echo "Slow classes: $(classes_with '^@Tag\("slow"\)')"
  echo "The slow tests and further layouts of: $(classes_with '^ +@(Tag\("slow"\)|SlowAfterFirstCase)')"
}

slowest_classes() {
  find "$root"/kha-*/ -path '*/target/surefire-reports/TEST-*.xml' -exec sed -n 's/^<testsuite .* name="\([^"]*\)" time="\([0-9]*\).*/\2 \1/p' {} + |
    sort -rn | awk 'NR <= 10 { printf "%5d s  %s\n", $1, $2 }'
}
