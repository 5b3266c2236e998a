# plan: ask kubeadm whether it knows the definition's fields of the $1
# kubeadm only warns of a field that it does not know, and drops the field.
said=$(configured config images list 2>&1) || fail "kubeadm does not accept the definition's settings: $said"
unknown=$(grep -F "Kind:\"$1\"" <<<"$said" | grep -oE 'unknown field "[^"]*"' | cut -d ' ' -f 3- | sort -u | paste -sd ' ') || true
[ -z "$unknown" ] || fail "the $1 of Kubernetes $(kubeadm version -o short) has no such fields: $unknown
Correct or remove these fields in the definition."
