package io.kha.examples.temporal;

import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.step.Fleet;
import io.kha.transport.Digests;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A saved plan in a workflow's history.
 *
 * @param id a digest of the definition and the plan, which an approval names
 * @param summary the plan in a few lines for the approver, with everything that it destroys
 * @param document the plan's JSON in gzip and Base64, because Temporal limits a payload to 2 MB
 */
public record Proposal(String id, Kind kind, String summary, String document) {
    private static final Set<String> RENEWALS =
            Set.of("etcd/renewed", "pki/etcd-client", "pki/etcd-members", "kubeadm/renewed", "binaries/certificates");

    /** What follows new certificates in a cluster from binaries. */
    private static final Pattern RESTARTS = Pattern.compile("binaries/(kubeconfigs|.*-set)");

    /** What a plan does: nothing, only renew certificates, more, or destroy something. Only a person approves the last kind. */
    public enum Kind {
        EMPTY,
        RENEWAL,
        CHANGE,
        DESTRUCTIVE
    }

    static Proposal of(String definition, Plan plan) {
        var json = plan.toJson();
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(json.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var id = Digests.sha256((definition + json).getBytes(StandardCharsets.UTF_8))
                .substring(0, 32);
        var proposal = new Proposal(
                id, kindOf(plan), plan.summary(), Base64.getEncoder().encodeToString(packed.toByteArray()));
        PayloadLimit.require("the definition and its plan", definition, proposal);
        return proposal;
    }

    private static Kind kindOf(Plan plan) {
        if (plan.isUpToDate()) {
            return Kind.EMPTY;
        }
        if (plan.isDestructive()) {
            return Kind.DESTRUCTIVE;
        }
        // After a restart of the apiservers, plans list the API's steps as "known after apply".
        var certain = plan.steps().stream()
                .filter(step -> !(step.open() && step.host().equals(Fleet.API.name())) && !onlyWaits(step))
                .map(PlannedStep::id)
                .toList();
        var units = certain.contains("binaries/certificates");
        return !certain.isEmpty()
                        && certain.stream()
                                .allMatch(id -> RENEWALS.contains(id)
                                        || (units && RESTARTS.matcher(id).matches()))
                ? Kind.RENEWAL
                : Kind.CHANGE;
    }

    private static boolean onlyWaits(PlannedStep step) {
        return step.ops().stream().allMatch(op -> Set.of("await", "condition").contains(op.kind()));
    }

    /** The plan as {@link Plan#read} takes it. */
    public String json() {
        try (var in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(document)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
