# No note stays, or a later installation would take this for a power cut.
use: yum
answers:
  yum -y update: exit 1
calls: [rpm -qa, yum -y update, rpm -qa]
exit: 1
