# shellcheck shell=bash disable=SC2034,SC2154 # sourced by run
# Only builds a cluster, as `bin/bench kubespray` does, for the stage adopt.
needs=("$cache/kubespray/cluster.yml" "$cache/peers/ansible/bin/ansible-playbook")
worker_count=2
bare() { :; } # kubespray is told to install no runtime

with_lab() { # COMMAND..
  # shellcheck source=/dev/null
  (set -a && . "$work/env" && PATH=$cache/peers/ansible/bin:$PATH && "$@")
}

prepare() { with_lab "$here/../kubespray/prepare" "$work/inventory"; }
apply() { with_lab "$lab" exec -- "$here/../kubespray/play" "$cache/kubespray" "$work/inventory/before.ini" cluster.yml; }
