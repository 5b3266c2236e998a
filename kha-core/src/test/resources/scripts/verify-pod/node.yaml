# The functions that need a network run in VerifyPodRunTest.
command: [bash, -c, {constant: ProbePod.SCRIPT}, verify-pod]
arguments: [node, 10.0.0.21]
files:
  /sys/class/net/ens3.10/mtu: "1400\n"
answers:
  ip -o addr show to 10.0.0.21: |
    echo '4: ens3.10    inet 10.0.0.21/24 brd 10.0.0.255 scope global ens3.10\       valid_lft forever'
calls: [ip -o addr show to 10.0.0.21]
output: ["folder /usr\n", "mtu 1400\n"]
