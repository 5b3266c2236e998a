#!/bin/sh
# setup.sh DIRECTORY SITE_NAME: the company's CA, a bastion that wants a key and a code, and an employee who has both.
set -eu
cd "$1"
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -keyout ca.key -out ca.crt
openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$2" -keyout site.key -out site.crt -CA ca.crt -CAkey ca.key \
  -addext "subjectAltName=DNS:$2" -addext basicConstraints=CA:FALSE
ssh-keygen -q -t ed25519 -N '' -f bastion
ssh-keygen -q -t ed25519 -N '' -f employee
echo "bastion $(cat bastion.pub)" >known_hosts
mkdir -p pam /run/sshd
cat >pam/sshd <<END
auth requisite pam_exec.so expose_authtok quiet /bin/grep -qzx 314159
auth required pam_permit.so
account required pam_permit.so
session required pam_permit.so
END
cat >sshd_config <<END
HostKey $1/bastion
AuthorizedKeysFile $1/employee.pub
AuthenticationMethods publickey,keyboard-interactive
UsePAM yes
PermitRootLogin yes
StrictModes no
MaxSessions 0
END
cat >askpass <<END
#!/bin/sh
echo "\$1" >>$1/questions
echo 314159
END
chmod +x askpass
: >questions
