given: {m1: {sysctls: {kernel.apparmor_restrict_unprivileged_unconfined: "0"}}}
expect: satisfied
