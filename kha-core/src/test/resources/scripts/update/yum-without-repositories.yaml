use: yum
answers:
  yum * makecache: |
    echo 'Ignoring repositories: baseos, extras' >&2
  yum * repolist: printf '%s\n' 'repo id  repo name' 'baseos  BaseOS' 'extras  Extras'
calls: [yum * makecache, yum * repolist]
exit: 1
output: none of the host's repositories answered
