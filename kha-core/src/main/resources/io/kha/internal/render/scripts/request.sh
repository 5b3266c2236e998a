# plan: make $1.key unless it exists, and a request for $3
path=$1 kind=$2 subject=$3 uses=$4 names=$5
(umask 022 && mkdir -p "${path%/*}")
if [ ! -s "$path.key" ]; then
  rm -f "$path.csr"
  if [ "$kind" = rsa ]; then make=(genrsa 2048); else make=(ecparam -name prime256v1 -genkey -noout); fi
  key=$(openssl "${make[@]}")
  echo "$key" | replace "$path.key"
fi
request=$(openssl req -new -sha256 -key "$path.key" -subj "$subject" -addext keyUsage=critical,digitalSignature \
  -addext "extendedKeyUsage=$uses" ${names:+-addext "subjectAltName=$names"})
printf '%s\n' "$subject $uses $names" "$request" | replace "$path.csr"
