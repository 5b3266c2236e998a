# plan: let the node's kubeconfigs trust only the backup's CA
# The restore restarts their programs later.
for file; do
  [ -e "$file" ] || continue
  trusted=$(trusting)
  guarded edit "$file" "$trusted"
done
