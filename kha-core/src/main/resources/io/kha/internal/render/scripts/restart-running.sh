# plan: restart $1 if it runs
# effect: restart $1
systemctl daemon-reload
state=$(systemctl show -p ActiveState "$1") # is-active cannot tell a stopped unit from a failed question
[[ $state = *=active || $state = *=reloading ]] || exit 0
systemctl reset-failed "$1" # Docker's unit allows three starts a minute
systemctl restart "$1"
