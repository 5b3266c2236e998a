# plan: stop the sandboxes on the pod network that were made after $2; the kubelet will restart their pods
# Not through the CRI, whose call of the CNI plugin needs the API. The kubelet makes that call, and ends the containers gracefully.
runtime=$1 since=$(date -d "$2" +%s)

running() {
  if [ "$runtime" = docker ]; then
    docker ps -q --filter label=io.kubernetes.docker.type=podsandbox --filter network=none
  else
    ctr -n k8s.io tasks ls | awk '$3 == "RUNNING" { print $1 }'
  fi
}

# created ID: prints nothing unless this is a sandbox with its own network namespace.
created() {
  if [ "$runtime" = docker ]; then
    docker inspect -f '{{.Created}}' "$1"
  else
    ctr -n k8s.io containers info "$1" | awk -F '"' '$2 == "io.cri-containerd.kind" { kind = $4 } $2 == "CreatedAt" && !time { time = $4 }
      $2 == "type" && $4 == "network" { own = 1 } END { if (kind == "sandbox" && own) print time }'
  fi
}

all=$(running)
for id in $all; do
  time=$(created "$id")
  [ -n "$time" ] || continue
  second=$(date -d "$time" +%s)
  [ "$second" -ge "$since" ] || continue
  if [ "$runtime" = docker ]; then docker kill "$id"; else ctr -n k8s.io tasks kill --signal KILL "$id"; fi
done
