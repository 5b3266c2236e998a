debug: false
port: 80
size: 1Gi
replicas: 0
recreate: false
container: main
users: [first]
colour: ""
# "object" gives one that the API refuses, "hook" a hook that fails.
failing: ""
