use: kubectl-user
answers:
  id *: exit 1
calls: [id -u ann]
exit: 1
