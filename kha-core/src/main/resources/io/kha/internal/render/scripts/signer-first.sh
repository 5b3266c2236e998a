# plan: put the certificate of each CA's key first in its bundle
pki=/etc/kubernetes/pki
for ca in cluster-ca:ca front-proxy-ca:front-proxy-ca etcd-ca:etcd/ca; do
  aside=$pki/rotation/${ca%:*}
  ca=$pki/${ca#*:}
  [[ -s $aside-old.pem && -s $aside-new.pem && -s $aside-new.key && -s $ca.key && -s $ca.crt ]] || continue
  order=("$aside"-{old,new}.pem)
  [[ $(sha256sum <"$ca.key") != "$(sha256sum <"$aside-new.key")" ]] || order=("$aside"-{new,old}.pem)
  rewrite "$ca.crt" awk 1 "${order[@]}"
  [[ $ca != "$pki/ca" || ! -e $pki/rotation/signer.crt ]] || rewrite "$pki/rotation/signer.crt" sed '/-END CERT/q' "$ca.crt"
done
