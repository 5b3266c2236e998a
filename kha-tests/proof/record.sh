# shellcheck shell=bash disable=SC2154 # root is lib.sh's, and release_check is parts.sh's
# The record of each part's last pass, and the marks that kha-tests/tested.md takes from it.
record=$root/kha-tests/proof/passed.tsv
support=$root/kha-tests/tested.md
code=(. ':!*.md' ':!docs' ":!${record#"$root"/}")

recorded() { awk -v part="$1" -v column="$2" '$1 == part { print $column }' "$record"; } # PART 2|3|4: its commit, time or minutes

# Whether the checkout differs from this commit only in the docs and the record.
has_code_of() { # COMMIT
  [ -n "$1" ] && git -C "$root" diff --quiet "$1" -- "${code[@]}" 2>/dev/null &&
    [ -z "$(git -C "$root" ls-files --others --exclude-standard -- "${code[@]}")" ]
}

rewrite_record() { # PART [LINE]: takes out the part's line, and adds this one
  local lines
  lines=$(awk -v part="$1" '!/^#/ && $1 != part' "$record"; echo "${2:-}")
  { echo '# Written only by bin/proof: part, commit, time and minutes of its last pass.'; LC_ALL=C sort <<<"$lines" | sed '/^$/d'; } >"$record"
  mark_support
}

record_pass() { rewrite_record "$1" "$(printf '%s\t%s\t%s\t%s' "$1" "$2" "$(date -u +%FT%TZ)" "$3")"; } # PART COMMIT MINUTES

# A pass does not count once the same code has failed.
revoke_pass() { # PART
  has_code_of "$(recorded "$1" 2)" || return 0
  rewrite_record "$1"
  if [[ " ${release_check[*]} " = *" $1 "* ]] && has_code_of "$(recorded release-check 2)"; then rewrite_record release-check; fi
}

# A cell is bold if the part that shows it belongs to the release check and has passed. A row names one part for each cell that was tried.
mark_support() {
  local page
  page=$(awk -v check=" ${release_check[*]} " '
    FNR == NR { if (index(check, " " $1 " ")) passed[$1]; if ($1 == "release-check") split($0, last); next }
    /^The release check (last passed|has not passed)/ {
      $0 = 1 in last ? "The release check last passed on " substr(last[3], 1, 10) ", with commit " last[2] ", in " last[4] " minutes." : "The release check has not passed yet."
    }
    !/^\|/ { columns = 0 }
    columns && !/^\|-/ {
      cells = split($0, cell, /\|/); split(cell[cells - 1], name, "`"); tried = 0; $0 = "|" cell[2]
      for (i = 3; i <= cells; i++) {
        gsub(/\*\*/, "", cell[i])
        if (i <= columns && cell[i] ~ /^ (real|imitated|simulated)/ && name[2 * ++tried] in passed) sub(/[a-z]+/, "**&**", cell[i])
        $0 = $0 "|" cell[i]
      }
    }
    /^\|.*\| shown by \|$/ { columns = split($0, cell, /\|/) - 2 }
    { print }' "$record" "$support")
  printf '%s\n' "$page" >"$support"
}
