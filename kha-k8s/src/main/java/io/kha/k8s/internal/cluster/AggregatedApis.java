package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import java.util.List;

/** {@code api/aggregated}: every APIService has a server, whoever has made it. */
final class AggregatedApis extends ApiCheck {
    static final String PATH = "/apis/apiregistration.k8s.io/v1/apiservices";

    AggregatedApis() {
        super("api/aggregated", PATH);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        for (var each : Doc.list(api, PATH)) {
            var available = each.condition("Available");
            var service = each.at("spec", "service");
            if (service.has("name") && available.text("status").equals("False")) {
                findings.warning(
                        "",
                        "the APIService " + each.name() + " is unavailable, so deleted namespaces stay Terminating: "
                                + Shown.plain(available.text("reason")),
                        Remedies.of(
                                        "check the pods of the Service ",
                                        service.text("namespace"),
                                        "/",
                                        service.text("name"))
                                .or(
                                        "if it is gone for good, run ",
                                        Remedies.command(List.of(), "kubectl delete apiservice " + each.name())));
            }
        }
    }
}
