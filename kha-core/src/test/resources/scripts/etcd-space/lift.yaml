use: ordinary
arguments: [lift the alarm NOSPACE]
answers:
  etcdctl alarm disarm: cat /state/alarms && printf '' >/state/alarms
calls: [etcdctl alarm list, etcdctl alarm disarm]
after: {/state/alarms: ''}
again: {calls: [etcdctl alarm list], output: ''}
