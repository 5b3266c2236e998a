cluster: {images: archives}
inventory: {archives: [["nginx:1.28"], ["flannel/flannel:v1"], ["localhost:5000/a:1"]]}
given: {m1: {images: ["docker.io/library/nginx:1.28", "docker.io/flannel/flannel:v1", "localhost:5000/a:1"], files: {/var/lib/kha/pinned-images: "docker.io/flannel/flannel:v1\ndocker.io/library/nginx:1.28\nlocalhost:5000/a:1\n"}}}
expect: satisfied
