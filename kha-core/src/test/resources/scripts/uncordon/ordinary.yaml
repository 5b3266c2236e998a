use: api
arguments: [w1, '10.0.0.10:8443']
files: {/state/cordon: 'true'}
answers:
  as_node get node * -o jsonpath=ours={.metadata.annotations.io\.kha/cordoned}: |
    if [ -e /state/cordon ]; then echo "ours=$(</state/cordon)"; else echo ours=; fi
  'as_node patch node * -p ''{"metadata": {"annotations": {"io.kha/cordoned": null}}, "spec": {"unschedulable": null}}''': |
    rm /state/cordon
calls: [as_node get node w1 *ours=*, as_node patch node w1 *]
after: {/state/cordon: null}
