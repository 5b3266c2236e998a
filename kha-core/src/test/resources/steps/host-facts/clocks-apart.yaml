given:
  m1: {commands: {date +%s: "1768463939\n"}}
expect:
  refused: {where: m1, what: clock is 61 s behind the clock of the machine that runs kha, remedy: time server}
