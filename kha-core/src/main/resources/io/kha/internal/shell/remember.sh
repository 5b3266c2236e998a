# What a writer notes for later reads. Needs ops.sh and reads.sh.

# paths: notes the digests of the programs among them, which spares each plan some hundred megabytes. Without a note they are only slower.
remember() {
    [ -z "$halt" ] || return 0
    recall "$@"
    t=120
    [ -z "$others" ] || fenced noted >/dev/null 2>&1
    exec 9>&-
}

# Writes $S/digests anew, with lines for the others. As in git's index, a file that is as young as the note gets no line: a change within
# the same tick of the clock would leave its stamp as it is. Nothing is flushed: a line that a power cut has torn matches no stamp.
noted() {
    old=$S/digests new=$S/digests.new
    : >>"$old" && echo >"$new" && stamps "$new" >"$W/s" && read -r second day time rest <"$W/s" || return
    fraction=1${time#*.}
    sums=$(tool openssl dgst -sha256 -r $others || tool sha256sum -- $others) || return
    {
        while read -r sum stamp; do
            case "$others " in *" ${stamp##* } "*) ;; *) printf '%s %s\n' "$sum" "$stamp" ;; esac
        done <"$old"
        printf '%s\n' "$sums" | while read -r sum f; do
            printf %s "$stamped" | while read -r s day time rest; do
                [ "${rest##* }" = "${f#\*}" ] || continue
                # Some file systems have whole seconds only.
                [ "$s" -lt "$second" ] || { [ "$s" = "$second" ] && [ "${time#*.}" -gt 0 ] && [ "1${time#*.}" -lt "$fraction" ]; } || continue
                printf '%s %s\n' "$sum" "$s $day $time $rest"
            done
        done
    } >"$new" && mv -f -- "$new" "$old"
}
