# A folder stands for a setting that the kernel does not take back.
arguments: [/state/range, 32768 60999, /state/gone, '1', /state/fixed, '0', /state/pattern, '|/bin/x $(y) %p']
files: {/state/range: 20000 29999, /state/fixed/: '', /state/pattern: core}
calls: []
output: /state/fixed keeps its value until the next boot
after: {/state/range: 32768 60999, /state/pattern: '|/bin/x $(y) %p'}
