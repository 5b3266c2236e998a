use: apt
answers:
  apt-get -q update: printf '%s\n' 'Hit:1 http://mirror.example.org/debian stable InRelease' 'Err:2 http://gone.example.org stable InRelease'
calls: [dpkg *, apt-get -q update, apt-get * upgrade]
after: {/state/updated: {}}
