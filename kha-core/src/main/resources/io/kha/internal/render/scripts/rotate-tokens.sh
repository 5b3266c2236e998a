# plan: have the tokens in Secrets signed again
# controller-manager fills in a token that is missing.
within 120 'the API does not list the Secrets' as_master get secrets --all-namespaces --field-selector type=kubernetes.io/service-account-token \
  -o 'jsonpath={range .items[*]}secret {.metadata.namespace} {.metadata.name}{"\n"}{end}'
while read -r kind namespace name; do
  [ "$kind" != secret ] ||
    within 60 "the token in $namespace/$name cannot be replaced" as_master -n "$namespace" patch secret "$name" -p '{"data": {"token": null}}'
done <<<"$said"
