use: sent
arguments: [v1.34.3, apt, 1.34.3-*, cloud-config, max-pods]
answers:
  apt-get * download kubelet=1.34.3-*: touch kubelet_1.34.3-1.1_amd64.deb
  dpkg-deb -x */kubelet_1.34.3-1.1_amd64.deb *: mkdir -p "$3/usr/bin" && echo new >"$3/usr/bin/kubelet"
  install * /usr/bin/kubelet.next: cp "$1" /state/kubelet
reliable: {'*': it fails anyway}
calls: [apt-get *, dpkg-deb *, install *, ...]
exit: 1
output: "the kubelet v1.34.3 does not start with these flags: --cloud-config\nRemove them"
after: {/state/kubelet: new}
