use: running
answers: {systemctl show -p ActiveState docker.service: echo ActiveState=inactive}
calls: [systemctl daemon-reload, systemctl show -p ActiveState docker.service]
