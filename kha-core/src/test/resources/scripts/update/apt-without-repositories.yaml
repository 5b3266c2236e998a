# apt ends with 0 when no repository answers.
use: apt
answers:
  apt-get -q update: |
    echo 'Get:2 file:/etc/apt/mirrors/debian.list Mirrorlist [30 B]'
    echo 'Err:1 http://mirror.example.org/debian stable InRelease'
    echo "W: Failed to fetch http://mirror.example.org/debian  Could not resolve 'mirror.example.org'" >&2
calls: [dpkg *, apt-get -q update]
exit: 1
output: ["none of the host's repositories answered*Could not resolve"]
