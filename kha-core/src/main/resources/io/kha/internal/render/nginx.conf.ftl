# Written by kha.
<#if module?has_content>
# Debian's nginx has streams in a module, and nginx.org's has them built in: then no such file is there, which a pattern allows.
include ${module};
</#if>
worker_processes <#if healthPorts?has_content && !moving>auto<#else>1</#if>;
worker_rlimit_nofile 65536;
# Told of other apiservers nginx starts new workers; the old ones keep their connections for so long.
worker_shutdown_timeout 3h;
pid /run/kha-nginx.pid;
error_log stderr warn;

events {
    worker_connections 16384;
}

stream {
    upstream apiservers {
        zone apiservers 64k;
        # Those that are ready, one after the other; kha-apiservers keeps the list.
        include ${ready};
        # Whoever answers, where none of those does.
<#list others as line>
        ${line}
</#list>
    }

    # Watches are quiet for long.
    server {
<#list listeners as listener>
        listen ${listener} so_keepalive=60s:10s:6<#if moving> reuseport</#if>;
</#list>
        proxy_pass apiservers;
        # A packet that was lost is sent again after a second: by then another apiserver has answered.
        proxy_connect_timeout 500ms;
        proxy_timeout 3h;
    }

<#list healthPorts as healthPort>
    # What keepalived's check asks.
    server {
        listen 127.0.0.1:${healthPort};
        return "ok\n";
    }
</#list>
}
