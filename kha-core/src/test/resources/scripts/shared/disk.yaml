# A disk with 10 GiB free.
files: {/state/free-kib: "10485760\n"}
answers:
  df -Pk *: |
    [ -d "$2" ] || exit 1
    echo 'Filesystem 1024-blocks Used Available Capacity Mounted on'
    echo "/dev/vda1 20971520 9437184 $(</state/free-kib) 48% /"
