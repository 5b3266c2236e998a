use: ordinary
arguments: ['fd00::31']
files: {'/state/now-fd00::31': ''}
answers:
  ss -Htnp dst [fd00::31]: echo 'ESTAB 0 0 [fd00::11]:22 [fd00::31]:50312 users:(("sshd",pid=912,fd=4))'
calls: ['ss -Htnp dst [fd00::31]']
