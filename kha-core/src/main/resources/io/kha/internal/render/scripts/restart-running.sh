# plan: restart $1 if it runs
systemctl daemon-reload
systemctl is-active --quiet "$1" || exit 0
systemctl reset-failed "$1" # Docker's unit allows three starts a minute
systemctl restart "$1"
