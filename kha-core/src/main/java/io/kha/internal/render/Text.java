package io.kha.internal.render;

import freemarker.template.Template;
import freemarker.template.TemplateException;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Map;

/** The templates of files for hosts, and of pages, in which every value stays text. */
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
    SNAPSHOT_TIMER("snapshot.timer"),
    TIMELINE("timeline.html"),
    NOTHING_APPLIED("nothing.html");

    @SuppressWarnings("ImmutableEnumChecker") // it is only read
    private final Template template;

    Text(String name) {
        template = Templates.parse(name);
    }

    /** Fills the template with values. */
    public String with(Map<String, ?> values) {
        try {
            var out = new StringWriter();
            template.process(values, out);
            return out.toString();
        } catch (IOException | TemplateException e) {
            throw new IllegalArgumentException(this + ": " + e.getMessage(), e);
        }
    }
}
