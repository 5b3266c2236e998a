# The folder was open to all.
use: kept-snapshots
files: {/var/lib/kha/backups/: {mode: '755'}}
answers:
  first get health: |
    echo 'Error: context deadline exceeded' >&2 && false
reliable: {'*': the ordinary case lets them fail}
calls: [date *, first get health, second get health, second endpoint status *, df *, second snapshot save *, second get /registry/minions/ *]
after:
  /var/lib/kha/backups/: {mode: '700'}
  /var/lib/kha/backups/20250101T*: null
  /var/lib/kha/backups/2026*/count: '1'
  /var/lib/kha/backups/2026*: {}
