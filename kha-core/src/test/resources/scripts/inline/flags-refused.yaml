command: [bash, -c, {constant: FlagsKnown.ASK}, flags]
arguments: [/usr/local/bin/kubelet, --a=b c, --version]
answers:
  /usr/local/bin/kubelet *: echo 'unknown flag --a' >&2; exit 2
calls: [/usr/local/bin/kubelet '--a=b c' --version]
exit: 2
output: unknown flag --a
