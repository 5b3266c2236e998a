# address, port: prints M once it is connected, and then copies both ways until either side ends. Every supported host has bash, unlike
# nc or socat. The command has to end with the connection, because not every client passes on the end of its output alone.
# shellcheck shell=sh disable=SC2016
tunnel() {
    exec bash --norc -c '
        exec 3<>"/dev/tcp/$2/$3" 4<&0 || exit
        # The end of the input ends it. A signal between the two forks would leave the first cat behind.
        trap "" HUP TERM
        echo "$1"
        exec 2>/dev/null
        cat <&3 &
        reader=$!
        # A server that takes no more may still have sent an answer.
        { cat <&4 || sleep 2; kill -s KILL "$reader"; } >&3 &
        wait "$reader"
        kill -s KILL $!
    ' bash "$M" "$@"
}
