# plan: move the Kubernetes binaries from $1 to $2, and leave links
# effect: none: a program that runs keeps its file
# The links serve the installer's timers and scripts, and a unit that systemd has not read anew.
from=$1 to=$2
for name in "${@:3}"; do
  [[ -f $from$name && ! -L $from$name ]] || continue
  cp -p "$from$name" "$to.kha-new"
  sync "$to.kha-new"
  mv "$to.kha-new" "$to$name"
  sync "$to"
  ln -sfn "$to$name" "$from$name"
done
sync "$from"
