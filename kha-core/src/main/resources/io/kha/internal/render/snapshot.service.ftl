# Written by kha.
[Unit]
Description=Takes a snapshot of etcd
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=/usr/bin/env bash ${program}
SyslogIdentifier=${identifier}
TimeoutStartSec=1h
# etcd needs the processor and the disk more urgently.
Nice=10
IOSchedulingPriority=7
