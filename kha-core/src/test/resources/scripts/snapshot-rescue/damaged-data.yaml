# The mark lets the next restore go on.
use: ordinary
functions: |
  replay() { exit 3; }
calls: [date *]
exit: 1
output: a new restore continues without a snapshot
after: {/var/lib/kha/backups/*.failed: ''}
