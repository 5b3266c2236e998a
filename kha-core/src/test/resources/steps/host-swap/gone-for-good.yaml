given:
  m1: {files: {/etc/fstab: "# swap was on /dev/sda3 during installation\n#/swap.img none swap sw 0 0\n"}}
expect: satisfied
