given:
  m1:
    files:
      /etc/hosts: "# Your system has configured 'manage_etc_hosts' as True.\n127.0.0.1 localhost\n"
      /etc/cloud/templates/hosts.debian.tmpl: "127.0.1.1 {{fqdn}}\n"
      /etc/cloud/templates/hosts.redhat.tmpl: "127.0.0.1 {{fqdn}}\n"
done: [m1]
but:
  m1: {files: {/etc/os-release: "ID=rocky\nVERSION_ID=9.7\n"}}
expect:
  change: entries are missing or differ; cloud-init rewrites /etc/hosts at each boot (manage_etc_hosts)
  ops: [write /etc/cloud/templates/hosts.redhat.tmpl 0644, write /etc/cloud/templates/hosts.debian.tmpl 0644]
  contents:
    /etc/cloud/templates/hosts.debian.tmpl: "127.0.1.1 {{fqdn}}\n"
    /etc/cloud/templates/hosts.redhat.tmpl: ["10.0.0.2 m2\n"]
