# What installations with apt and with dnf share.

# The packages' names, a function that lists what is installed, then the call that installs. Package managers flush their database, and not
# all their files. So a note has the names and the list until all is flushed, and reads take these packages for missing. For the call, cut
# says that an earlier installation did not get so far, and again has the packages that have changed since it began.
installing() {
    note=$S/installing names=$1 cut='' again=''
    if [ -e "$note" ]; then
        cut=yes before=$(sed 1d "$note") names="$names $(sed 1q "$note")"
        [ -z "$before" ] || again=$("$2" | grep -vxF -f "$note")
    else
        before=$("$2")
    fi
    replace "$note" "$names
$before" || return
    shift 2
    "$@"
    set -- "$?" /usr /etc /var
    [ "$1" = 0 ] || [ -z "$cut" ] || {
        echo "an earlier installation was cut off, so its packages are installed again; if you have done that yourself, remove $note" >&2
        return "$1"
    }
    [ ! -d /opt ] || set -- "$@" /opt
    (shift && tool sync -f -- "$@") && rm -f -- "$note" && sync -f "$S" && return "$1"
}
