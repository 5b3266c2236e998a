package io.kha.internal.operations;

import io.kha.Access;
import io.kha.Binaries;
import io.kha.CertificateStatus;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.JoinCommand;
import io.kha.Secret;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.Statuses;
import io.kha.internal.model.Balancer;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.pki.PublicKeyDigest;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.binaries.RequestsMade;
import io.kha.internal.recipe.certificates.CertificatesPart;
import io.kha.internal.recipe.certificates.PersonalKubeconfig;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.kubeadm.JoinToken;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The calls that give out certificates, requests, kubeconfigs and tokens. */
public record Credentials(Engine engine, Cluster cluster) {
    static final Read.File ADMIN = Read.secret(Kubeconfig.ADMIN);

    public Credentials {
        Objects.requireNonNull(cluster, "cluster");
    }

    /** All certificates on all hosts. */
    public List<CertificateStatus> certificates() throws InterruptedException {
        var part = new CertificatesPart();
        var fleet =
                engine.read(cluster, cluster.hosts(), host -> part.reads(new Scope(host, cluster, Inventory.EMPTY)));
        engine.requireOwnHosts();
        var status = Statuses.of(
                cluster,
                fleet.now(),
                all -> cluster.hosts().forEach(host -> {
                    try {
                        part.add(fleet.seen(host), fleet, all);
                    } catch (UnknownRead u) {
                        all.unknown(String.valueOf(u.getMessage()));
                    }
                }));
        if (!status.unknown().isEmpty()) {
            throw ErrorCodes.lacking(
                    fleet,
                    cluster.hosts(),
                    ErrorCode.UNREADABLE_STATE,
                    "the list of certificates would be incomplete: " + String.join("; ", status.unknown()),
                    Remedies.of(Remedy.STATUS_CERTIFICATES, " lists what can be read"));
        }
        return status.certificates();
    }

    /** A master's admin.conf, which is not for people. */
    public Access admin() throws InterruptedException {
        return new Access(admin(masters(List.of(ADMIN))));
    }

    private Secret admin(Fleet fleet) {
        return kubeconfig(fleet).orElseThrow(() -> ErrorCodes.noMasterHas(fleet, "a control plane"));
    }

    /** A new kubeconfig for an administrator. */
    public Access administrator() throws InterruptedException {
        var fleet = masters(Lists.with(PersonalKubeconfig.READS, ADMIN));
        var admin = admin(fleet);
        boolean bound = PersonalKubeconfig.isBound(admin) || hasBinding();
        return fromOutside(PersonalKubeconfig.administrator(admin, bound, fleet, engine.source()));
    }

    private boolean hasBinding() throws InterruptedException {
        var fleet = engine.read(cluster, cluster.masters(), master -> List.of(binding(master)));
        return fleet.answering(cluster.masters()).stream()
                .anyMatch(master -> Known.orElse(
                        () -> fleet.seen(master).get(binding(master)).ok(), false));
    }

    private Read.Command binding(Host master) {
        var path = PersonalKubeconfig.binding(cluster);
        return Read.passing(Apiservers.get(Kubeconfig.ADMIN, Names.apiserver(master, cluster), path)
                .toArray(String[]::new));
    }

    /** The nodes' proxies serve nobody else, so others get the address of a master: the first whose apiserver is ready. */
    private Access fromOutside(Secret kubeconfig) throws InterruptedException {
        if (!cluster.endpoint().isLocal()
                || cluster.masters().stream()
                        .anyMatch(master ->
                                master.address().equals(cluster.endpoint().address()))) {
            return new Access(kubeconfig);
        }
        var fleet = engine.read(cluster, cluster.masters(), master -> List.of(ready(master)));
        var answering = fleet.answering(cluster.masters());
        var master = answering.stream()
                .filter(each -> fleet.seen(each).get(ready(each)).ok())
                .findFirst()
                .orElse(cluster.masters().getFirst());
        return new Access(Kubeconfig.at(kubeconfig, Names.apiserver(master, cluster)));
    }

    private Read.Command ready(Host master) {
        return Read.passing(Apiservers.get(
                        Kubeconfig.ADMIN,
                        Names.apiserver(master, cluster),
                        Release.of(cluster).readiness())
                .toArray(String[]::new));
    }

    /** The administrator's kubeconfig from any master that answers and has one. */
    Optional<Secret> kubeconfig() throws InterruptedException {
        return kubeconfig(masters(List.of(ADMIN)));
    }

    private Optional<Secret> kubeconfig(Fleet fleet) {
        return cluster.masters().stream()
                .flatMap(master -> kubeconfig(fleet.seen(master)).stream())
                .findFirst()
                .map(config -> Kubeconfig.atEndpoint(config, cluster));
    }

    private static Optional<Secret> kubeconfig(Seen master) {
        // Another master may have one.
        return Known.orEmpty(() -> Optional.ofNullable(master.get(ADMIN).secret())
                .filter(config -> !config.revealText().isBlank()));
    }

    /** Reads the masters, and fails unless they say which cluster is meant. */
    private Fleet masters(List<? extends Read<?>> wanted) throws InterruptedException {
        List<Read<?>> reads = Lists.concat(Ownership.READS, wanted);
        var fleet = engine.read(cluster, cluster.masters(), _ -> reads);
        Ownership.requireOneCluster(fleet);
        return fleet;
    }

    /** A new kubeconfig for a person. */
    public Access person(String user, Duration life, String... groups) throws InterruptedException {
        var request = PersonalKubeconfig.request(user, life, groups);
        return fromOutside(PersonalKubeconfig.of(request, masters(PersonalKubeconfig.READS), engine.source()));
    }

    /** Creates a token for joining, and returns the command that uses it. Masters that do not answer are left out. */
    public JoinCommand joinCommand(Duration life) throws InterruptedException {
        var kubeconfig = admin().kubeconfig();
        var token = joinToken(life);
        var pin = "";
        if (cluster.kubernetes().atLeast(1, 8)) { // earlier kubeadms trust whoever knows the token
            var ca = Kubeconfig.authority(kubeconfig)
                    .orElseThrow(() -> ErrorCode.CERTIFICATE_PROBLEM.exception(
                            "the administrator's kubeconfig has no CA certificate", "make a new " + Kubeconfig.ADMIN));
            pin = " --discovery-token-ca-cert-hash sha256:" + PublicKeyDigest.of(ca);
        }
        var text = "kubeadm join " + cluster.endpoint().hostPort() + " --token "
                + token.token().revealText() + pin;
        return new JoinCommand(Secret.of(text), token.end());
    }

    private JoinToken joinToken(Duration life) throws InterruptedException {
        if (cluster.binaries().isPresent()) {
            throw ErrorCode.UNSUPPORTED.exception(
                    "there is no join command, because a cluster whose definition sets `binaries` has no kubeadm to join with",
                    "add the host to the definition's workers");
        }
        if (Balancer.onEveryNode(cluster)) {
            throw ErrorCode.UNSUPPORTED.exception(
                    "the endpoint of " + cluster.name()
                            + " is a proxy on every node, and a host that joins by a command has none",
                    "add the host to the definition's workers");
        }
        if (cluster.cloudProvider().isPresent()) {
            throw ErrorCode.UNSUPPORTED.exception(
                    "the cluster has a cloudProvider, and a host that joins by a command would lack the kubelet's flags for it",
                    "add the host to the definition's workers");
        }
        if (KubeletServing.isOn(cluster)) {
            throw ErrorCode.UNSUPPORTED.exception(
                    "the cluster's kubelets need serving certificates from kha, and a host that joins by a command would have none",
                    "add the host to the definition's workers");
        }
        var token = JoinToken.create(engine.source(), life);
        var recipe = Recipe.of(List.of(Placement.onApi(token)));
        var masters = cluster.masters().stream().map(Host::name).collect(Collectors.toSet());
        engine.carryOut(cluster, ClusterJob.apply(recipe, Inventory.EMPTY, masters), "no token was created");
        return token;
    }

    /** Has the hosts make their requests, and writes those into the definition's folder that need a signature. */
    public List<Path> requests(String... absent) throws InterruptedException {
        if (cluster.binaries().flatMap(Binaries::signedIn).isEmpty()) {
            throw Remedies.of("to get signing requests for an external CA, set ", Remedy.SIGNED_IN)
                    .exception(
                            ErrorCode.UNSUPPORTED,
                            cluster.wording(),
                            "kha signs the certificates of " + cluster.name() + " itself");
        }
        var names = HostNames.of(cluster, absent);
        engine.carryOut(
                cluster,
                ClusterJob.apply(RequestsMade.recipe(), Inventory.EMPTY, names),
                "no certificate signing request was created");
        var fleet = engine.read(cluster, cluster.hosts(), host -> RequestsMade.reads(host, cluster));
        var silent = cluster.hosts().stream()
                .filter(host -> !fleet.answers(host) && !names.contains(host.name()))
                .filter(host -> !cluster.outForRepair().contains(host))
                .toList();
        if (!silent.isEmpty()) {
            throw ErrorCodes.lacking(
                    fleet,
                    silent,
                    ErrorCode.HOST_UNREACHABLE,
                    "the hosts " + silent + " no longer answer",
                    Remedy.REACH.on(silent).as("make them reachable, then call requests again"));
        }
        var open = RequestsMade.open(fleet);
        open.forEach((file, request) -> {
            try {
                Files.writeString(file, request);
            } catch (IOException e) {
                throw ErrorCode.LOCAL_IO.exception(file + " cannot be written: " + IoErrors.reason(e), e);
            }
        });
        return List.copyOf(open.keySet());
    }
}
