use: yum
answers:
  yum * makecache: |
    echo 'Ignoring repositories: extras' >&2
  yum * repolist: printf '%s\n' 'repo id  repo name' 'baseos  BaseOS' 'extras  Extras'
calls: [..., yum * update, modprobe *]
after: {/state/updated: ''}
