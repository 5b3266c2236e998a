cluster: {proxy: 8443}
expect: satisfied
