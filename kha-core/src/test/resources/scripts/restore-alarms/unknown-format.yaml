# The ordinary file, but for its version.
use: ordinary
helpers: |
  meta() { fields 8:0 2:4 6:0 4:0xed0cdaed 4:3 4:4096 4:0 "8:$2" 8:0 8:0 8:5 "8:$1" 8:0; }
calls: [od *]
output: is not in version 2 of the bbolt format
