# plan: keep a copy of containerd's configuration, for a rollback if containerd refuses the new one
kept=/etc/kha/containerd-before
[ ! -d $kept ] || exit 0 # an interrupted apply has made it, and may have changed the files since
rm -rf $kept.new
mkdir -p /etc/kha
mkdir -m 700 $kept.new
# All drop-ins: the apply after an interrupted one may name more.
for file in "$@" /etc/containerd/conf.d/*.toml; do [ ! -e "$file" ] || cp -p --parents "$file" $kept.new; done
sync -f $kept.new
mv $kept.new $kept
sync /etc/kha
