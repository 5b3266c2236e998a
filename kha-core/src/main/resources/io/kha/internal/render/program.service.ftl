[Unit]
Description=${name} ${version}
Wants=network-online.target
After=network-online.target<#if name == "kubelet"> ${runtime}</#if>
StartLimitIntervalSec=0

[Service]
<#if name == "flanneld">
Type=notify
</#if>
<#list environmentFiles as file>
EnvironmentFile=${file}
</#list>
<#list proxy as each>
EnvironmentFile=-${each.file}
Environment=NO_PROXY=${each.exceptions}
</#list>
<#if !http2>
# Over HTTP/2 this release waits for a dead apiserver for minutes (kubernetes#48638).
Environment=DISABLE_HTTP2=true
</#if>
ExecStart=${path}<#list arguments as argument> \
    ${argument}</#list>
<#if name == "kube-apiserver">
# Watches would keep the process for a minute. The next process listens before it is ready, so load balancers must notice the stop.
TimeoutStopSec=12
ExecStopPost=/bin/sleep 3
</#if>
Restart=always
RestartSec=5
LimitNOFILE=65536
LimitCORE=0

[Install]
WantedBy=multi-user.target
