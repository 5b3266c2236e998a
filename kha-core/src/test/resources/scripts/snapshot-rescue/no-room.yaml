# A full disk leaves no mark, so the next restore tries again.
use: ordinary
functions: |
  replay() { room $((2 ** 60)) /var/lib/kha; }
calls: [date *]
exit: 1
output: make room there*data may be sound
