command: [bash, -c, {constant: Listing.SCRIPT}, diagnose]
arguments: [distinct, '70', journalctl]
answers:
  journalctl: |
    echo '10:00:00 unknown flag'
    for i in 1 2 3 4 5 6; do echo "10:00:0$i pod ${i}ab$i refused"; done
    echo '10:00:07 ended'
calls: [journalctl]
output: "10:00:00 unknown flag\n10:00:01 pod 1ab1 refused\n10:00:07 ended\n"
