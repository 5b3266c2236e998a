given:
  m1: {commands: {date +%s: "1768464061\n"}}
expect:
  refused: {where: m1, what: clock is 61 s ahead of the clock of the machine that runs kha, remedy: time server}
