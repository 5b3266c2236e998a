use: ordinary
answers:
  ask patch *: |
    : "$input" # waits for the other end of the pipe, so the calls have an order
    printf '%s\n' 'Error from server (NotFound): secrets "b" not found' "Error from server (Forbidden): a webhook denies ${#input} bytes" >&2; exit 1
calls: [ask get secrets --all-namespaces *, ask -n default get secrets *, ask patch *]
exit: 1
output: 'Secrets in default cannot be re-encrypted: Error from server (Forbidden)'
