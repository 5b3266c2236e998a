cluster: {proxy: 8443}
done: [{on: w1, cluster: {proxy: 8443, masters: [m1, m2, m4]}}]
on: w1
expect: satisfied
