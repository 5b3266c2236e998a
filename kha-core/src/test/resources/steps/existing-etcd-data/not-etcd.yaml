cluster: {existing-etcd: "https://10.0.0.21:2379"}
given: {m1: {commands: {"bash -c # Sends*": "https://10.0.0.21:2379 ok DQoNCgAAAAAA\n"}}} # an empty message
expect: {refused: {where: m1, what: a range is missing, remedy: quorum}}
