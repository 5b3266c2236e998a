# It ends 25 s after it has last heard of kha.
use: begin
arguments: [hold, unit, kubelet.service]
meanwhile: |
  now; ((now != 3)) || echo 1020 >/run/kha-drill-kubelet.service; ((now < 45)) || touch /state/held
calls: [cut *, cut *]
after: {/run/kha-drill-kubelet.service: {}, /state/held: ''}
