use: api
restarting: m1
arguments: [issue-new, service-accounts]
files: {/state/default-one: old, /state/shop-two: old}
answers:
  as_master get secrets --all-namespaces --field-selector type=kubernetes.io/service-account-token -o *: |
    echo 'Warning: an old API' >&2; printf 'secret %s\n' 'default one' 'shop two'
  'as_master -n * patch secret * -p ''{"data": {"token": null}}''': echo new >"/state/$8-${11}"
calls: [as_master get secrets *, as_master -n default patch secret one *, as_master -n shop patch secret two *]
after: {/state/default-one: new, /state/shop-two: new}
