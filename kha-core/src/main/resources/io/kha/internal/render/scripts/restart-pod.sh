# plan: restart $1
# effect: restart $1
replace_pod "$1"
