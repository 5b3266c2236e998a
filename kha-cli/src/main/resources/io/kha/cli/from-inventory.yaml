# The hosts and pools are those of your inventory; all else is an example.
# To log in as Ansible does, give --inventory to the other commands too.
