# plan: restart CoreDNS with the image of the definition's repository
# effect: roll CoreDNS
addon deployment/coredns || exit 0
set_image deployment/coredns "$wanted"
rolled deployment/coredns kube-dns "$1" || fail "CoreDNS does not run with $wanted: $said
Check that the repository has this image."
