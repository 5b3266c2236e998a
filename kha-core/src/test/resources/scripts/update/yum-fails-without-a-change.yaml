# No note stays, or a later installation would take this for a power cut.
use: yum
answers:
  yum -y --setopt=exit_on_lock=0 update: exit 1
calls: [yum * makecache, rpm -qa, yum -y --setopt=exit_on_lock=0 update, rpm -qa]
exit: 1
