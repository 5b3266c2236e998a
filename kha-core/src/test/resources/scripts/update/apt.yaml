# Packages come through the proxy, and no question is asked.
arguments: [apt]
files:
  /etc/kha/proxy.env: "https_proxy=http://proxy.example.org:3128\n"
  /etc/kha/no-proxy.env: "no_proxy=10.0.0.10\n"
answers:
  dpkg --force-confold --configure -a:
  apt-get -q update: echo Hit:1 http://mirror.example.org/debian stable InRelease
  apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold --with-new-pkgs upgrade: |
    bash -c 'echo "$DEBIAN_FRONTEND $NEEDRESTART_SUSPEND $https_proxy $no_proxy"' >/state/updated
calls: [dpkg *, apt-get -q update, apt-get * upgrade]
after: {/state/updated: 'noninteractive 1 http://proxy.example.org:3128 10.0.0.10'}
