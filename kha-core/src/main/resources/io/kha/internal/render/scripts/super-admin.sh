# plan: copy admin.conf to $1, which a static pod mounts
# effect: none: the pod cannot run without the file
[ ! -d "$1" ] || rmdir "$1" # the container runtime creates a directory for a missing file
[ -f "$1" ] || replace "$1" </etc/kubernetes/admin.conf
