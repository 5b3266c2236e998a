arguments: [remove, /var/lib/kha/snapshot-1f]
files:
  /var/lib/kha/snapshot-1f/count: "1\n"
  /var/lib/kha/snapshot-2b/count: "1\n"
after: {/var/lib/kha/snapshot-1f/*: null}
