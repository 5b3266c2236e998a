use: apt
answers:
  apt-get -q update: printf '%s:1 http://mirror.example.org/debian stable InRelease\n' Get Err
calls: [dpkg *, apt-get -q update]
exit: 1
output: none of the host's repositories answered
