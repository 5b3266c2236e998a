# Written by kha.
[Unit]
Description=Routes to the pods of the other hosts
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
ExecStart=${script} --keep
Restart=always
RestartSec=3

[Install]
WantedBy=multi-user.target
