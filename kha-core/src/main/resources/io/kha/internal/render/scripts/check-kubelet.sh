# plan: ask the kubelet $1 whether it has the node's flags
# The new kubelet lies beside the one that runs: kha has sent it, or it comes out of its package. That is not installed.
version=$1 source=$2 package=$3
shift 3
new=/usr/bin/kubelet.next folder=/var/cache/kha-kubelet
mkdir -p "$folder"
trap 'rm -rf "$folder"' EXIT
use_proxy
case $source in
  apt)
    rm -f "$folder"/kubelet_*.deb
    (cd "$folder" && apt-get -qq -o APT::Sandbox::User=root download "kubelet=$package")
    dpkg-deb -x "$folder"/kubelet_*.deb "$folder"
    install "$folder/usr/bin/kubelet" $new
    ;;
  dnf)
    dnf -qy '--setopt=*.skip_if_unavailable=1' --setopt=disable_excludes=all "--setopt=destdir=$folder" install --downloadonly "kubelet-$package"
    command -v cpio >/dev/null || dnf -qy install cpio
    file=$(find /var/cache -name "kubelet-$package*.rpm" -print -quit) # in the folder or in dnf's cache
    rpm2cpio "$file" | cpio -i --quiet --to-stdout ./usr/bin/kubelet >"$folder/kubelet"
    install "$folder/kubelet" $new
    ;;
esac
$new --version >/dev/null # a program that does not run is not the flags' fault
unknown=''
for flag; do
  # Without its value a flag may be invalid, but only one that the kubelet lacks is unknown.
  said=$($new "--$flag=" --version 2>&1) || [[ $said != *'unknown flag'* ]] || unknown+=" --$flag"
done
[ -z "$unknown" ] || fail "the kubelet $version does not start with these flags:$unknown
Remove them from the definition's extraArgs, and apply that with the running version first. If the definition does not have them, remove them from the node's /etc/default/kubelet, /etc/sysconfig/kubelet, /var/lib/kubelet/kubeadm-flags.env or kubelet unit."
