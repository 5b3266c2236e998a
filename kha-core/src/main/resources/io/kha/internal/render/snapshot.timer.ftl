# Written by kha.
[Unit]
Description=Has snapshots of etcd taken

[Timer]
OnCalendar=*-*-* ${times} UTC
AccuracySec=1s

[Install]
WantedBy=timers.target
