# By default, etcd 3.5 saves one every 100,000 entries.
use: ordinary
helpers: |
  save() { true; }
calls: [..., curl *, ...]
after: {/state/index: '15000'}
again: {after: {/state/index: '27000'}}
