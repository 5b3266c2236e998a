ansible_ssh_private_key_file: ~/.ssh/cluster
ansible_become: "no"
