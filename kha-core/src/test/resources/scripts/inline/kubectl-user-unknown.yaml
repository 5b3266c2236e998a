use: kubectl-user
answers:
  id *: exit 1
calls: [id -u ann, id -g ann]
exit: 1
