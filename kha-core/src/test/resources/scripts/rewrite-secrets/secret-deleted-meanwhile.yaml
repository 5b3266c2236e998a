use: ordinary
answers:
  ask patch *: |
    store "$input"; echo 'Error from server (NotFound): secrets "b" not found' >&2; exit 1
calls: [..., ask -n shop get secrets *]
after: {/state/default: '', /state/shop: ''}
