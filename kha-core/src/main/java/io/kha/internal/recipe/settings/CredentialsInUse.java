package io.kha.internal.recipe.settings;

import static io.kha.Kubeadm.Component.APISERVER;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Secret;
import io.kha.Version;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.PemText;
import io.kha.internal.pki.ServiceAccountKeys;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses flags with which an API server would reject the tokens or certificates that clients hold, or those that another API server
 * issues during the rolling restart. What only some masters accept is an edit by hand, on which no client can rely.
 */
record CredentialsInUse(Seen seen, Fleet fleet) {
    private static final String AUDIENCES = "api-audiences";
    private static final String KEYS = "service-account-key-file";
    private static final String SIGNER = "service-account-signing-key-file";
    private static final String CLIENTS = "client-ca-file";
    private static final String CA = PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE;
    private static final String STOP = "kubeadm.stopAccepting";
    private static final String ARGS = "kubeadm.extraArgs.apiserver.";
    private static final Map<String, String> USUAL =
            Map.of(KEYS, PkiFiles.TOKEN_PUBLIC_KEY, SIGNER, PkiFiles.TOKEN_KEY, CLIENTS, CA);

    /** The file that has the API server's flags. */
    static Read.File flags(Cluster cluster) {
        return cluster.binaries().isPresent()
                ? Read.text(UnitFiles.flagFile(UnitProgram.APISERVER, cluster))
                : Apiservers.MANIFEST;
    }

    Optional<Decision> refusal() {
        return issuers()
                .or(this::audiences)
                .or(this::signer)
                .or(() -> files(KEYS))
                .or(this::clusterCa)
                .or(() -> files(CLIENTS))
                .or(this::tooEarly);
    }

    /** Refuses to stop accepting what pods have had no time to replace. */
    private Optional<Decision> tooEarly() {
        var issuers = dropped(AccountIssuers.FLAG);
        var audiences = dropped(AUDIENCES);
        var keys = dropped(KEYS);
        var dropped = Lists.concat(issuers, audiences, keys).stream().distinct().toList();
        if (dropped.isEmpty() || fleet.isApplying()) { // a running apply is in the history itself
            return Optional.empty();
        }
        return TokenHistory.of(fleet)
                .replaced(apply -> issuers.contains(
                                given(AccountIssuers.FLAG, apply).getFirst())
                        || (!audiences.isEmpty() && Collections.disjoint(given(AUDIENCES, apply), wanted(AUDIENCES)))
                        || (!keys.isEmpty() && !given(SIGNER, apply).equals(wanted(SIGNER))))
                .filter(fleet.now()::isBefore)
                .map(time -> Reported.refused(
                        fleet,
                        STOP,
                        "pods may hold tokens that need " + String.join(", ", dropped) + " until " + time,
                        "Those pods would lose the API until their kubelets replace the tokens",
                        Remedies.of(Retry.after("wait until then, and plan again"))
                                .or(Remedies.manual("or revert this edit for now"))));
    }

    /** Warns of the entries of {@code stopAccepting} that end nothing, and never have. */
    List<Diagnostic> idleEntries() {
        var history = TokenHistory.of(fleet);
        var flags = List.of(AccountIssuers.FLAG, AUDIENCES, KEYS, CLIENTS);
        var idle = new ArrayList<>(stopped());
        idle.removeIf(history::predates);
        for (var flag : flags) {
            Stream.concat(
                            running(flag, seen).stream(),
                            history.applies().stream().flatMap(it -> given(flag, it).stream()))
                    .filter(value -> !wanted(flag).contains(value))
                    .forEach(value -> idle.removeIf(value::equals));
        }
        var accepted = flags.stream()
                .flatMap(flag -> running(flag, seen).stream())
                .distinct()
                .toList();
        return idle.stream()
                .map(entry -> Reported.warning(
                        fleet,
                        STOP,
                        Diagnostics.of(Shown.quoted(entry)
                                        + " matches no former issuer, audience or file, so it has no effect")
                                .withDetail(". ", "The API servers accept " + String.join(", ", accepted)),
                        Remedies.manual("correct the entry, or remove it")))
                .toList();
    }

    /** The values in use that {@code stopAccepting} ends now. */
    private List<String> dropped(String flag) {
        return inUse(flag).stream()
                .filter(value -> stopped().contains(value) && !wanted(flag).contains(value))
                .toList();
    }

    /** A flag's values in an earlier definition. */
    private List<String> given(String flag, TokenHistory.Apply apply) {
        var values = apply.values(flag);
        if (flag.equals(AUDIENCES)) {
            return values.isEmpty() ? given(AccountIssuers.FLAG, apply) : items(values);
        }
        if (values.isEmpty()) {
            return List.of(USUAL.getOrDefault(flag, String.join("", AccountIssuers.usual(fleet.cluster()))));
        }
        return values.stream().map(this::asDefined).toList();
    }

    private Optional<Decision> issuers() {
        var flag = AccountIssuers.FLAG;
        var wanted = AccountIssuers.of(fleet.cluster());
        var signing = running(flag, seen).stream()
                .limit(1)
                .filter(inUse(flag)::contains)
                .findFirst();
        if (signing.isPresent() && !wanted.stream().limit(1).toList().contains(signing.get())) {
            var version = Pending.runningVersion(seen, fleet.cluster()).map(Version::parse);
            if (!version.orElse(fleet.cluster().kubernetes()).atLeast(1, 22)) {
                return refused(
                        flag,
                        "a new service account issuer would invalidate the tokens of all pods",
                        "Before Kubernetes 1.22, an API server accepts only one issuer",
                        Remedies.set(ARGS + flag, signing.get())
                                .as("keep the issuer " + signing.get() + " until the cluster runs Kubernetes 1.22"));
            }
            if (stopped().contains(signing.get())) {
                return Optional.of(
                        Reported.refused(
                                fleet,
                                STOP,
                                "the API servers still sign the tokens of pods as " + signing.get(),
                                Remedies.set(
                                                STOP,
                                                stopped().stream()
                                                        .filter(it -> !it.equals(signing.get()))
                                                        .toList())
                                        .as(
                                                "take it out of stopAccepting, and put it back two hours after the new issuer is applied")));
            }
        }
        return kept(flag, wanted, lost(flag, wanted), "the tokens of the issuer ");
    }

    /** A token names all audiences of the API server that issued it, and is valid where one of them is known. */
    private Optional<Decision> audiences() {
        var given = items(fleet.cluster().kubeadm().extraArg(APISERVER, AUDIENCES));
        if (given.isEmpty() && AccountIssuers.values(AUDIENCES, text(seen)).isEmpty()) {
            return Optional.empty(); // they are the issuers, before and after
        }
        var wanted = wanted(AUDIENCES);
        var used = inUse(AUDIENCES);
        var shared = !Collections.disjoint(wanted, used) || isPatched(AUDIENCES, used);
        return kept(AUDIENCES, wanted, shared ? lost(AUDIENCES, wanted) : used, "tokens for the audience ");
    }

    private Optional<Decision> signer() {
        var signer = wanted(SIGNER).getLast();
        var keys = wanted(KEYS);
        if (isSame(SIGNER) && isSame(KEYS)) {
            return Optional.empty();
        }
        var key = defined(List.of(signer));
        if (key.isEmpty() || !defined(keys).containsAll(key)) {
            return refused(
                    KEYS,
                    "the API servers would reject the tokens that they sign",
                    "No file of " + KEYS + " has the public key of " + signer,
                    Remedies.set(
                                    ARGS + KEYS,
                                    Lists.concat(
                                                    keys,
                                                    List.of(
                                                            signer.equals(PkiFiles.TOKEN_KEY)
                                                                    ? PkiFiles.TOKEN_PUBLIC_KEY
                                                                    : signer))
                                            .stream()
                                            .distinct()
                                            .toList())
                            .as("add a file with that key to the list of " + KEYS));
        }
        var former = running(SIGNER, seen).getLast();
        return present(written(KEYS, seen)).containsAll(key)
                ? Optional.empty()
                : refused(
                        SIGNER,
                        "API servers that have yet to restart would reject the tokens of the new signing key",
                        "Every API server must accept a key before any of them signs with it",
                        Remedies.set(ARGS + SIGNER, former)
                                .as("apply the new " + KEYS + " with the former signing key " + former
                                        + " first, and then the new signing key")
                                .or("or let kha replace its own key with ", Remedy.ROTATE.mention()));
    }

    /** The kubelets, the control plane and kha itself have certificates of the cluster's CA. */
    private Optional<Decision> clusterCa() {
        if (isSame(CLIENTS)) {
            return Optional.empty();
        }
        var path = wanted(CLIENTS).getLast();
        return defined(List.of(path)).containsAll(present(List.of(CA)))
                ? Optional.empty()
                : refused(
                        CLIENTS,
                        "the API servers would reject the certificates of kubelets and administrators",
                        path + " lacks the cluster's CA",
                        Remedies.manual("append " + CA + " of a master to that file")
                                .or(Remedies.remove(ARGS + CLIENTS).as("or remove the flag")));
    }

    /** A file may go if another has its keys or CAs. A file that keeps its name is the user's to edit. */
    private Optional<Decision> files(String flag) {
        var wanted = wanted(flag);
        var lost = lost(flag, wanted).stream()
                .filter(path -> !defined(wanted).containsAll(present(running(flag, seen, path))))
                .toList();
        if (flag.equals(KEYS) || lost.isEmpty()) {
            return kept(flag, wanted, lost, "tokens that are signed with the key in ");
        }
        return refused(
                flag,
                "the API servers would reject client certificates that may be in use",
                wanted.getLast() + " lacks a CA of " + lost.getFirst(),
                Remedies.set(ARGS + flag, lost.getFirst())
                        .as("keep the former file")
                        .or(stopping(lost)));
    }

    private Optional<Decision> kept(String flag, List<String> wanted, List<String> lost, String what) {
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        var all = Lists.concat(wanted, lost);
        var keep = Remedies.set(ARGS + flag, FlagValues.written(FlagValues.join(flag, all)))
                .as("set " + flag + " to [" + String.join(", ", all) + "]");
        // Without a shared audience, the API servers would also reject each other's tokens.
        var alone = flag.equals(AUDIENCES) && lost.equals(inUse(flag));
        return refused(
                flag,
                "the API servers would reject tokens that pods may hold",
                "They now accept " + what + String.join(", ", lost),
                alone ? keep.and(Remedies.of(", and drop the former in a later apply")) : keep.or(stopping(lost)));
    }

    private Remedies stopping(List<String> lost) {
        return Remedies.set(STOP, Lists.concat(stopped(), lost))
                .as("or, if no client depends on it any more, add " + String.join(", ", lost)
                        + " to kubeadm.stopAccepting");
    }

    private Optional<Decision> refused(String flag, String headline, String detail, Remedies remedies) {
        return Optional.of(
                Reported.refused(fleet, ARGS + flag, Diagnostics.of(headline).withDetail(". ", detail), remedies));
    }

    private List<String> stopped() {
        return fleet.cluster().kubeadm().stopAccepting();
    }

    private List<String> lost(String flag, List<String> wanted) {
        return inUse(flag).stream()
                .filter(value ->
                        !wanted.contains(value) && !stopped().contains(value) && !isPatched(flag, List.of(value)))
                .toList();
    }

    private boolean isPatched(String flag, List<String> values) {
        return fleet.cluster().kubeadm().patches().values().stream()
                .anyMatch(patch -> !Collections.disjoint(items(AccountIssuers.values(flag, patch)), values));
    }

    /** The values of a flag that all API servers have. */
    private List<String> inUse(String flag) {
        var masters = fleet.answering(fleet.cluster().masters()).stream()
                .map(fleet::seen)
                .filter(master -> !text(master).isEmpty())
                .toList();
        return running(flag, seen).stream()
                .filter(value ->
                        masters.stream().allMatch(it -> running(flag, it).contains(value)))
                .toList();
    }

    private String text(Seen master) {
        return master.text(flags(fleet.cluster()).path());
    }

    /** A flag's values on a master, with paths as a definition has them. */
    private List<String> running(String flag, Seen master) {
        return written(flag, master).stream().map(this::asDefined).toList();
    }

    /** Of a flag's values as the master has them, those that a definition calls this. */
    private List<String> running(String flag, Seen master, String path) {
        return written(flag, master).stream()
                .filter(it -> asDefined(it).equals(path))
                .toList();
    }

    private List<String> written(String flag, Seen master) {
        var values = AccountIssuers.values(flag, text(master));
        if (values.isEmpty() && flag.equals(AUDIENCES)) {
            // An issuer that is accepted ahead of signing is in no token without the former ones, unless it has signed
            // before.
            var issuers = AccountIssuers.in(text(master), fleet.cluster());
            var next = AccountIssuers.of(fleet.cluster()).stream().limit(1).toList();
            return issuers.stream()
                    .filter(it -> it.equals(issuers.getFirst()) || !next.contains(it) || hasSigned(it))
                    .toList();
        }
        if (values.isEmpty()) {
            return USUAL.containsKey(flag) ? List.of(usual(flag)) : AccountIssuers.in(text(master), fleet.cluster());
        }
        return flag.equals(AUDIENCES) ? items(values) : FlagValues.split(FlagValues.inEffect(flag, values));
    }

    private boolean hasSigned(String issuer) {
        return TokenHistory.of(fleet).applies().stream()
                .anyMatch(apply -> apply.entry().ended()
                        && given(AccountIssuers.FLAG, apply).getFirst().equals(issuer));
    }

    private String asDefined(String value) {
        var certificates = fleet.cluster().kubeadm().certificatesDir().orElse(PkiFiles.USUAL) + "/";
        var usual = value.replace(certificates, PkiFiles.FOLDER).replace("/etc/kubernetes/ssl/", PkiFiles.FOLDER);
        return USUAL.containsValue(usual)
                ? usual
                : value.replaceFirst("^" + ControlPlaneFiles.DIRECTORY, ControlPlaneFiles.seenAt(APISERVER));
    }

    private static String usual(String flag) {
        return USUAL.getOrDefault(flag, "");
    }

    private static List<String> items(List<String> values) {
        return values.stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private List<String> wanted(String flag) {
        var given = fleet.cluster().kubeadm().extraArg(APISERVER, flag);
        if (!USUAL.containsKey(flag)) {
            return flag.equals(AUDIENCES) && !items(given).isEmpty()
                    ? items(given)
                    : AccountIssuers.of(fleet.cluster());
        }
        return given.isEmpty()
                ? List.of(usual(flag))
                : given.stream().map(this::asDefined).toList();
    }

    /** Whether a flag keeps its files, and none of them is one that the definition may change. Then no file needs to be read. */
    private boolean isSame(String flag) {
        var wanted = wanted(flag);
        return (wanted.equals(running(flag, seen))
                        || wanted.equals(List.of(usual(flag))) && inUse(flag).isEmpty())
                && wanted.stream()
                        .noneMatch(path ->
                                DefinedFiles.of(seen.host(), fleet.cluster()).containsKey(onHost(path)));
    }

    private String onHost(String path) {
        var cluster = fleet.cluster();
        return ControlPlaneFiles.folder(cluster, APISERVER)
                .filter(_ -> ControlPlaneFiles.has(cluster, APISERVER, path))
                .map(folder -> path.replace(ControlPlaneFiles.seenAt(APISERVER), folder))
                .orElseGet(() -> HostFileReaders.onHost(path, cluster, APISERVER));
    }

    /** The public keys and certificates in the files that the definition names. */
    private Set<String> defined(List<String> paths) {
        var files = DefinedFiles.of(seen.host(), fleet.cluster());
        return contents(
                paths.stream().map(this::onHost),
                path -> Optional.ofNullable(files.get(path))
                        .map(file -> Secret.of(file.content().inline()))
                        .or(() -> read(path)));
    }

    /** The same for the files that the running API server names. */
    private Set<String> present(List<String> paths) {
        var pod = fleet.cluster().binaries().isEmpty();
        return contents(
                paths.stream()
                        .map(path -> pod ? StaticPod.of(seen, "kube-apiserver").onHost(path) : path),
                this::read);
    }

    private Optional<Secret> read(String path) {
        return path.startsWith("/")
                ? Optional.ofNullable(seen.get(Read.secret(path)).secret())
                : Optional.empty();
    }

    private static Set<String> contents(Stream<String> paths, Function<String, Optional<Secret>> file) {
        return paths.flatMap(path -> file.apply(path).stream())
                .map(CredentialsInUse::publicPart)
                .flatMap(text -> Stream.concat(PemText.base64(text, "PUBLIC KEY"), PemText.base64(text, "CERTIFICATE")))
                .collect(Collectors.toSet());
    }

    /** A key that cannot be read matches none, so its use is refused. */
    private static String publicPart(Secret file) {
        try {
            return file.revealText().contains("PRIVATE KEY")
                    ? ServiceAccountKeys.of(file).publicKey()
                    : file.revealText();
        } catch (BadPemException _) {
            return "";
        }
    }
}
