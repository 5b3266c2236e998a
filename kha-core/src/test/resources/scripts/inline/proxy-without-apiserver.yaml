command: [bash, -c, {constant: EndpointReached.ASK_OR_SAY}]
arguments: [127.0.0.1, 8443, This host cannot reach the API]
answers:
  curl *: exit 35
calls:
  - curl --disable -sSk --noproxy * --output /dev/null https://127.0.0.1:8443/
exit: 1
output: [This host cannot reach the API]
