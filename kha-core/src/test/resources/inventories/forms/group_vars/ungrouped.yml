ansible_user:	nobody
ansible_port: 2200
