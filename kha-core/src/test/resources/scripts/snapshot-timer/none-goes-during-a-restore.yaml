use: timer-snapshots
files: {/var/lib/kha/unfinished-restore: ''}
reliable: {'*': the ordinary case lets them fail}
calls: [..., etcdctl get /registry/*]
after: {/srv/own/2026*: {}}
