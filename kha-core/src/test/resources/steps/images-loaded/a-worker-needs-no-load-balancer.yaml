cluster: {images: archives, kubernetes: 1.19.16, runtime: docker}
inventory: {archives: [["nginx:1.28"]]}
on: w1
expect: satisfied
