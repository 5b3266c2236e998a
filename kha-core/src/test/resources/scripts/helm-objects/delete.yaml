use: keep
arguments: [delete, web/Job.batch/hook]
calls: [as_admin delete -n web --ignore-not-found --wait=false -- Job.batch hook]
