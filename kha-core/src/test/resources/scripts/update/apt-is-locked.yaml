use: apt
helpers: |
  locked() { now; ((now >= $2)) || { echo "E: Could not get lock $1/lock. It is held by process 7 (apt-get)" >&2; exit 100; }; }
answers:
  apt-get -q update: locked /var/lib/apt/lists 4; echo Hit:1 http://mirror.example.org/debian stable InRelease
  apt-get * upgrade: locked /var/cache/apt/archives 8; touch /state/updated
calls: [dpkg *, apt-get -q update, apt-get * upgrade]
after: {/state/updated: ''}
