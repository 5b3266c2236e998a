cluster: {masters: [m3, m1, m2]}
done: [{on: m1, cluster: {masters: [m1, m2, m3]}}]
on: m1
expect: satisfied
