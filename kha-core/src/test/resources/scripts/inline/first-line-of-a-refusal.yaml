command: [{constant: ControllerManagerCheck.FIRST_LINE}]
arguments: [kubectl, get, --raw, /metrics]
answers:
  kubectl get --raw /metrics: 'echo "Error from server (Forbidden)" >&2; echo more >&2; exit 1'
reliable: {kubectl *: the check judges the line and not the status}
calls: [kubectl get --raw /metrics]
output: Error from server (Forbidden)
