# Writes the pages of a bbolt file. RestoreScriptsTest has one that etcd wrote.
arguments: [/var/lib/etcd]
files: {/var/lib/etcd/restored/member/snap/db: '', /var/lib/etcd/member/snap/db: own}
helpers: |
  # fields BYTES:NUMBER..
  fields() {
    local each i byte
    for each; do
      for ((i = 0; i < ${each%:*}; i++)); do printf -v byte '\\x%02x' $((${each#*:} >> 8 * i & 255)) && printf %b "$byte"; done
    done
  }
  page() { "$@" >>/var/lib/etcd/restored/member/snap/db && truncate -s %4096 /var/lib/etcd/restored/member/snap/db; }
  # meta TRANSACTION ROOT
  meta() { fields 8:0 2:4 6:0 4:0xed0cdaed 4:2 4:4096 4:0 "8:$2" 8:0 8:0 8:5 "8:$1" 8:0; }
  # branch CHILD
  branch() { fields 8:0 2:1 2:1 4:0 4:16 4:5 "8:$1" && printf alarm; }
  # leaf ROOT TEXT: has the bucket "alarm". With the root 0, the bucket's page of one entry follows.
  leaf() { fields 8:0 2:2 2:1 4:0 4:1 4:16 4:5 4:39 && printf alarm && fields "8:$1" 8:0 8:0 2:2 2:1 4:0 && printf %s "$2"; }
answers:
  od *: real od "$@"
  dd *: real dd "$@"
