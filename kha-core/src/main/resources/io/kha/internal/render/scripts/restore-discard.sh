# plan: remove the backup's data from $1/restored; the member's own data stays
rm -rf "$1/restored/member" "$1/restored.db" "$2"
