given:
  m1: {commands: {date +%s: "1768460400\n"}}
  m2: {commands: {date +%s: "1768460400\n"}}
  m3: {commands: {date +%s: "1768460400\n"}}
  w1: {commands: {date +%s: "1768460400\n"}}
expect:
  refused: {where: m1, what: clock is 3600 s behind the clock of the machine that runs kha, remedy: time server}
