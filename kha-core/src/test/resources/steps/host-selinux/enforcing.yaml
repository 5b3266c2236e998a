given:
  m1:
    files:
      /sys/fs/selinux/enforce: "1"
      /sys/fs/selinux/booleans/httpd_can_network_connect: "0 0"
      /sys/fs/selinux/booleans/httpd_setrlimit: "0 0"
      /etc/os-release: "NAME=\"Rocky Linux\"\nVERSION_ID=\"9.6\"\nID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n"
expect:
  change: SELinux would block the load balancer's ports or connections
  ops:
    - dnf install policycoreutils-python-utils
    - run semanage port -a -t http_port_t -p tcp 8442
    - run setsebool -P httpd_can_network_connect=1 httpd_setrlimit=1
proof: false
