# plan: restart CoreDNS with the image of the definition's repository
within 120 'the API does not answer' as_master -n kube-system get deployment coredns --ignore-not-found -o name
[[ $said = */coredns* ]] || exit 0
image=$(configured config images list | grep '/coredns:')
within 60 'CoreDNS cannot be changed' as_master -n kube-system set image deployment/coredns "coredns=$image"
as_master -n kube-system rollout status deployment/coredns --request-timeout 0 --timeout "$1" ||
  fail "CoreDNS does not run with $image: check that the repository has this image"
