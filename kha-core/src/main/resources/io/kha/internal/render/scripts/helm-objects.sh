# plan: $1 $2..
verb=$1
shift
for object; do
  IFS=/ read -r namespace kind name <<<"$object"
  if [ "$verb" = keep ]; then # with a selector, because an object may be gone
    as_admin annotate -n "$namespace" --overwrite --field-selector "metadata.name=$name" -- "$kind" helm.sh/resource-policy=keep
  else
    as_admin delete -n "$namespace" --ignore-not-found --wait=false -- "$kind" "$name"
  fi
done
