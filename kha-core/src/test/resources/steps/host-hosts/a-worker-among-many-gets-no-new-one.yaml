cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9, w10, w11, w12]}
done: [{on: w11, cluster: {workers: [w1, w2, w3, w4, w5, w6, w7, w8, w9, w10, w11]}}]
on: w11
expect: satisfied
