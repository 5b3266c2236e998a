cluster: {system: {modules: [configs, dm-crypt]}}
given:
  m1: {commands: {"modprobe * configs": "", "modprobe * dm-crypt": "insmod dm-crypt.ko\n"}}
expect:
  change: "modules are not loaded: dm-crypt"
  ops: [modprobe dm-crypt, write /etc/modules-load.d/kha-system.conf 0644]
  contents: {/etc/modules-load.d/kha-system.conf: "configs\ndm-crypt\n"}
