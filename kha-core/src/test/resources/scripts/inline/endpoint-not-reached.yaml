command: [bash, -c, {constant: EndpointReached.CONNECT_OR_SAY}]
arguments: [127.0.0.1, 8443, This host cannot reach the API]
exit: 1
output: [/dev/tcp/127.0.0.1/8443, This host cannot reach the API]
