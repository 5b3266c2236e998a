cluster: {workers: [w1, w2]}
done: [{on: w1, cluster: {workers: [w1]}}]
on: w1
expect: satisfied
