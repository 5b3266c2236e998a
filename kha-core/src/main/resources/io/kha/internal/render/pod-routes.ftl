#!/bin/sh
# Written by kha. Routes to the pods of the other hosts; can be run again at any time.
set -eu
<#macro variables family>
ip=${family.ip}
iptables=${family.iptables}
pods=${family.podSubnet}
</#macro>
<@variables families[0]/>
protocol=${protocol}
<#if families?size != 1>
failed=0
</#if>

# Routes go with a link's carrier, and when systemd-networkd or NetworkManager restarts; rules go when a firewall is loaded.
while [ "$*" = --keep ]; do
    "$0" || true
    sleep 3
done

# One run at a time, or two would add the same rule.
umask 077
exec 9>/run/kha-pod-routes.lock
flock 9

# All hosts have the same list. This host's own subnets are on its bridge, and get no route.
own=$(grep -so '"subnet" *: *"[^"]*"' ${bridge} | sed 's/.*"\(.*\)"/ \1 via /')
# Pods go on running without the bridge's configuration. Then the host's addresses tell which routes are its own.
[ -n "$own" ] || own=$(ip -o addr show | sed -n 's/.* inet6* \([^ /]*\).*/ via \1 /p')
<#list families as family>
<#if !family?is_first>

# The same for the second family.
<@variables family/>
</#if>

# Routes of hosts that are gone.
wanted='<#list family.routes as route> ${route.subnet}</#list> '
$ip route show proto "$protocol" | while read -r subnet rest; do
    case "$wanted" in
        *" $subnet "*) ;;
        *) $ip route del "$subnet" proto "$protocol" ;;
    esac
done

<#if family?is_first>
# Adds a rule unless it is there.
rule() {
    table=$1 chain=$2
    shift 2
    $iptables -w -t "$table" -C "$chain" "$@" 2>/dev/null || $iptables -w -t "$table" -A "$chain" "$@"
}
</#if>
rule filter FORWARD -s "$pods" -j ACCEPT -m comment --comment kha
rule filter FORWARD -d "$pods" -j ACCEPT -m comment --comment kha
rule nat POSTROUTING -s "$pods" ! -d "$pods" -j MASQUERADE -m comment --comment kha
<#if family?is_first>
# A connection that a pod opens before kube-proxy has its rules would be tracked without DNAT, and hang. A dropped SYN is soon sent again.
rule mangle FORWARD -s "$pods" -d ${family.apiService} -j DROP -m comment --comment kha
</#if>

# With -force, a route that fails does not keep the others out.
{ grep -vF "$own" || [ $? = 1 ]; } <<'ROUTES' | $ip -force -batch -<#if family?has_next> || failed=1</#if>
<#list family.routes as route>
route replace ${route.subnet} via ${route.address} proto ${protocol}
</#list>
ROUTES
</#list>
<#if families?size != 1>
[ "$failed" = 0 ]
</#if>
