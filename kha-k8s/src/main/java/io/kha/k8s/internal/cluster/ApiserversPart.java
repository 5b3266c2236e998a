package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StatusValues;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;

/** Reads the version of each master's own apiserver. */
final class ApiserversPart extends ApiPart {
    private static final String VERSION = "/version";

    @Override
    List<String> paths(Cluster cluster) {
        var urls = new ArrayList<String>();
        for (var master : cluster.masters()) {
            urls.add(EndpointAnswers.server(master, cluster) + VERSION);
        }
        return urls;
    }

    @Override
    void addFromApi(Seen api, Fleet fleet, StatusValues status) {
        for (var master : fleet.cluster().masters()) {
            var version = api.api(EndpointAnswers.server(master, fleet.cluster()) + VERSION);
            status.host(master.name()).apiserverVersion =
                    version.found() ? Doc.parse(version.body()).text("gitVersion") : "";
        }
    }
}
