# nginx keeps its workers, so the digest stays and the next plan tries again.
use: ordinary
answers: {systemctl reload kha-nginx.service: ''}
calls: [pgrep -P 700, systemctl reload kha-nginx.service, pgrep -P 700]
exit: 1
output: nginx does not take its new configuration
