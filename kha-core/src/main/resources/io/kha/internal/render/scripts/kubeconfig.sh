# plan: write $1 for $3, with $2.crt and its key
# The host puts the file together, so the key does not travel. Only commands of the shell itself see the key.
file=$1 pair=$2 server=$3 cluster=$4 user=$5
authority=$(base64 -w0 /etc/kubernetes/pki/ca.crt)
certificate=$(base64 -w0 "$pair.crt")
key=$(base64 -w0 "$pair.key")
echo "apiVersion: v1
kind: Config
clusters:
- name: '$cluster'
  cluster:
    certificate-authority-data: $authority
    server: $server
users:
- name: '$user'
  user:
    client-certificate-data: $certificate
    client-key-data: $key
contexts:
- name: '$user@$cluster'
  context: {cluster: '$cluster', user: '$user'}
current-context: '$user@$cluster'" | replace "$file"
