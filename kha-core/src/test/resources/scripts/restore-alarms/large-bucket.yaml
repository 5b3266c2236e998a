# The first meta page is the later one. The bucket has a page of its own, so other data follows its name.
use: bbolt
setup: page meta 6 3 && page meta 5 2 && page leaf 0 earlier && page leaf 4 other
calls: [..., od * -j 12325 -N 8 *]
output: has no small bucket of alarms
