cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
done:
  - on: m1
    cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
    inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
but:
  m1:
    files: {/usr/local/bin/containerd: {text: other, mode: "0755"}}
    commands: {containerd --version: "containerd github.com/containerd/containerd/v2 v2.2.0 1c4457e\n"}
expect: satisfied
