# plan: uncordon $1, if kha cordoned it
node=$1 endpoint=$2
within 60 'the API does not answer the node' as_node get node "$node" -o 'jsonpath=ours={.metadata.annotations.io\.kha/cordoned}'
[[ $said != *ours=true* ]] || within 60 'the node cannot be uncordoned' as_node patch node "$node" \
  -p '{"metadata": {"annotations": {"io.kha/cordoned": null}}, "spec": {"unschedulable": null}}'
