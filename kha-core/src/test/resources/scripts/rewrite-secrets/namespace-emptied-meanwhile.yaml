use: ordinary
answers:
  ask -n default get secrets -o json:
calls: [..., ask -n shop get secrets *]
after: {/state/shop: ''}
