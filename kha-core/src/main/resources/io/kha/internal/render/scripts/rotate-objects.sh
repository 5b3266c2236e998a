# plan: bring the authorities in ConfigMaps and Secrets to $1
keys=$2
pki=/etc/kubernetes/pki
tokens=(get secrets --all-namespaces --field-selector type=kubernetes.io/service-account-token)
quoted() { awk '{ sub(/\r$/, "\\r"); printf "%s%s\\n", NR == 1 ? "\"" : "", $0 } END { print "\"" }' "$1"; }

# Apiservers add their authorities to this ConfigMap, but never take one out.
tell_extensions() {
  within 120 'the ConfigMap extension-apiserver-authentication cannot be changed' \
    as_master -n kube-system patch configmap extension-apiserver-authentication -p "{\"data\": {\"$1\": $(quoted "$2")}}"
}

# all_have VALUE QUESTION..: whether all objects have this ca.crt. Prints those that do not.
all_have() {
  local others
  others=$(as_master "${@:2}" -o "go-template={{range .items}}{{if ne (print (index .data \"ca.crt\")) $1}}{{.metadata.namespace}}/{{.metadata.name}} {{end}}{{end}}") || return
  echo "$others"
  [ -z "$others" ]
}

[[ $keys != *front-proxy-ca* ]] || tell_extensions requestheader-client-ca-file $pki/front-proxy-ca.crt
if [[ $keys = *cluster-ca* ]]; then
  tell_extensions client-ca-file $pki/ca.crt
  within 120 'the ConfigMap cluster-info cannot be changed' edit_cluster_info "$(trusting)"
  late='controller-manager has not published the authorities in'
  within 900 "$late" all_have "$(quoted $pki/ca.crt)" get configmaps --all-namespaces --field-selector metadata.name=kube-root-ca.crt
  within 900 "$late" all_have "\"$(base64 -w0 $pki/ca.crt)\"" "${tokens[@]}"
fi
