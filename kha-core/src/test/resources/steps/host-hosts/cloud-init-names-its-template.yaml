given:
  m1:
    files:
      /etc/hosts: "# 'manage_etc_hosts' is True: change /etc/cloud/templates/hosts.openeuler.tmpl\n"
      /etc/cloud/templates/hosts.debian.tmpl: "127.0.1.1 {{fqdn}}"
      /etc/cloud/templates/hosts.openeuler.tmpl: "127.0.0.1 {{fqdn}}\n"
expect:
  change: entries are missing or differ; cloud-init rewrites /etc/hosts at each boot (manage_etc_hosts)
  ops: [write /etc/hosts 0644, write /etc/cloud/templates/hosts.openeuler.tmpl 0644]
