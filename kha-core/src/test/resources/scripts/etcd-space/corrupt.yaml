use: lift
files: {/state/alarms: "memberID:10276657743932975437 alarm:NOSPACE \nmemberID:16370737359716167752 alarm:CORRUPT \n"}
calls: [etcdctl alarm list]
exit: 1
output: (alarm CORRUPT), so nothing was changed
