cluster: {images: archives, kubernetes: 1.19.16, runtime: docker}
inventory: {archives: [["docker.io/library/nginx:1.28"], ["docker.io/flannel/flannel:v1"]]}
given: {m1: {images: ["nginx:1.28", "flannel/flannel:v1"], files: {/var/lib/kha/pinned-images: "docker.io/flannel/flannel:v1\ndocker.io/library/nginx:1.28\n"}}}
expect: satisfied
