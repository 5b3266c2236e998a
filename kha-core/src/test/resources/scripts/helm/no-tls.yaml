use: ordinary
files: {/run/kha/charts/secret-values.json: null}
answers:
  /opt/kha/helm upgrade shop *: echo server gave HTTP response to HTTPS client >&2; exit 1
calls: [..., /opt/kha/helm upgrade shop *, ...]
exit: 1
output: set the chart's plainHttp
