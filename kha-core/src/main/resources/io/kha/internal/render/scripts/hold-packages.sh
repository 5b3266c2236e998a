# plan: hold the packages $1..
# effect: none: it only marks packages
# Unlike apt-get, apt-mark ignores DPkg::Lock::Timeout.
end=$((SECONDS + 600))
until said=$(apt-mark hold "$@" 2>&1); do
  [[ $said = *'locked by another process'* && $SECONDS -lt $end ]] || fail "$said"
  sleep 2
done
