# kubeadm names no image for an add-on that kubeadm-config disables: this CoreDNS is the user's own.
use: ordinary
answers:
  kubeadm config images list *: echo r.example.org/pause:3.10
calls: [..., kubeadm config images list *]
after: {/run/kha-stored.yaml: {}}
