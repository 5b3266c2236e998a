package io.kha.internal.recipe.certificates;

import io.kha.ErrorCode;
import io.kha.Secret;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.util.Shown;
import io.kha.step.Fleet;
import io.kha.step.Source;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A kubeconfig for a person, whose certificate the cluster's authority signs. No host keeps anything of it. */
public final class PersonalKubeconfig {
    private static final Read.File KEY = Read.secret(CaFiles.CLUSTER.key());

    /** What is read of the masters. */
    public static final List<Read<?>> READS = List.of(KEY, Read.text(CaFiles.CLUSTER.certificate()));

    private PersonalKubeconfig() {}

    /** Checks what the certificate is to say. */
    public static LeafRequest request(String user, Duration life, String... groups) {
        if (life.compareTo(Duration.ofMinutes(1)) < 0 || life.toDays() > 36_500) {
            throw new IllegalArgumentException(
                    "the certificate's lifetime must be one minute to 36500 days, not " + Shown.time(life));
        }
        Stream.concat(Stream.of(user), Stream.of(groups))
                .filter(name ->
                        name.isBlank() || name.length() > 64 || name.chars().anyMatch(Character::isISOControl))
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException(
                            "the name of a user or group must be one line of 1 to 64 characters, not "
                                    + Shown.quoted(name));
                });
        return LeafRequest.client(user, groups).validity(life);
    }

    public static Secret of(LeafRequest request, Fleet fleet, Source source) {
        var cluster = fleet.cluster();
        if (OutsideAuthority.outside(cluster)) {
            throw ErrorCode.UNSUPPORTED.exception(
                    "an external CA signs the certificates of " + cluster.name(),
                    "ask that CA for the user's certificate");
        }
        for (var master : fleet.answering(cluster.masters())) {
            var key = fleet.seen(master).get(KEY).secret();
            if (key != null) {
                var ca = CertificateAuthority.of(fleet.seen(master).text(CaFiles.CLUSTER.certificate()), key);
                var leaf = CaFiles.issuer(source, cluster).leaf(ca, request, source.now());
                return Kubeconfig.withClient(
                        cluster.name(),
                        "https://" + cluster.endpoint().hostPort(),
                        fleet.seen(master).text(CaFiles.CLUSTER.certificate()), // both authorities of a rotation
                        request.commonName(),
                        leaf);
            }
        }
        throw ErrorCodes.noMasterHas(fleet, KEY.path());
    }
}
