# Nothing is wiped without room for the data.
use: ordinary
answers:
  df *: printf 'head\ndisk 1 1 1024\n'
reliable: {'*': it fails anyway}
calls: [rm -rf */part, du *, df *]
exit: 1
output: make room there
