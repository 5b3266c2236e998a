package io.kha.internal.render;

import io.kha.internal.util.TextTemplate;
import java.util.Map;

/** The templates of files for hosts. */
public enum Text {
    KEEPALIVED("keepalived.conf"),
    KEEPALIVED_CHECK("keepalived-check"),
    KEEPALIVED_UNIT("keepalived.service"),
    NGINX("nginx.conf"),
    NGINX_UNIT("nginx.service"),
    APISERVERS_UNIT("apiservers.service"),
    ETCD_UNIT("etcd.service"),
    ETCD_ENVIRONMENT("etcd.env"),
    PROGRAM_UNIT("program.service"),
    STARTED_WITH("started-with.conf"),
    POD_ROUTES("pod-routes"),
    POD_ROUTES_UNIT("pod-routes.service"),
    SNAPSHOT_UNIT("snapshot.service"),
    SNAPSHOT_TIMER("snapshot.timer");

    @SuppressWarnings("ImmutableEnumChecker") // it is only read
    private final TextTemplate template;

    Text(String name) {
        template = new TextTemplate(Text.class, name);
    }

    /** Fills the template with values. */
    public String with(Map<String, ?> values) {
        return template.with(values);
    }
}
