# plan: $1 $2..
verb=$1
shift
marks=(helm.sh/resource-policy=keep)
if [ "$verb" = give ]; then # to the release NAMESPACE/NAME
  marks=("meta.helm.sh/release-namespace=${1%/*}" "meta.helm.sh/release-name=${1#*/}" io.kha/digest-)
  shift
fi
for object; do
  IFS=/ read -r namespace kind name found <<<"$object"
  if [ "$verb" = give ]; then
    as_admin label -n "$namespace" --overwrite --field-selector "metadata.name=$name" -- "$kind" app.kubernetes.io/managed-by=Helm
  fi
  if [ "$verb" != delete ]; then # with a selector, because an object may be gone
    as_admin annotate -n "$namespace" --overwrite --field-selector "metadata.name=$name" -- "$kind" "${marks[@]}" ${found:+io.kha/found=true}
  else
    as_admin delete -n "$namespace" --ignore-not-found --wait=false -- "$kind" "$name"
  fi
done
