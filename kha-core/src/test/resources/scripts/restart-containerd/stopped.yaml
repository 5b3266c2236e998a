use: running
answers: {systemctl show *: echo ActiveState=inactive}
calls: [systemctl show *]
