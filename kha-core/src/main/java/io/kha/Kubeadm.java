package io.kha;

import io.kha.internal.nodes.ControlPlanePaths;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.Lists;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Settings of the Kubernetes components, which kubeadm sets up. Immutable: every setter returns a new value. Values are checked when a
 * {@link Cluster} is built.
 */
@CheckReturnValue
public final class Kubeadm extends Setting {
    /** A component that accepts further flags. */
    public enum Component {
        APISERVER,
        CONTROLLER_MANAGER,
        SCHEDULER,
        KUBELET
    }

    /**
     * A file or directory of the masters that a static pod sees.
     *
     * @param hostPath the path on the masters
     * @param mountPath the path in the pod
     */
    public record Volume(String hostPath, String mountPath, boolean readOnly) {
        public Volume {
            Objects.requireNonNull(hostPath, "hostPath");
            Objects.requireNonNull(mountPath, "mountPath");
        }
    }

    private List<String> ignorePreflight = List.of();
    private List<String> certSans = List.of();
    private List<String> stopAccepting = List.of();
    private int bindPort = 6443;
    private Optional<Duration> timeout = Optional.empty();
    private String certificatesDir = "";
    private Map<Component, Map<String, String>> extraArgs = Map.of();
    private Map<Component, List<Volume>> extraVolumes = Map.of();
    private Map<String, Object> kubelet = Map.of();
    private Map<String, Object> kubeProxy = Map.of();
    private List<String> kubectlUsers = List.of();
    private String auditPolicy = "";
    private Optional<Boolean> encryptSecrets = Optional.empty();
    private List<Secret> encryptionKeys = List.of();
    private Map<Component, Map<String, ConfigFile>> files = Map.of();
    private Map<String, String> patches = Map.of();
    private Optional<Oidc> oidc = Optional.empty();
    private boolean apiserverProxy;
    private String authenticationConfig = "";
    private String admissionConfig = "";
    private String schedulerConfig = "";

    private Kubeadm() {}

    /** Returns kha's default settings. */
    public static Kubeadm defaults() {
        return new Kubeadm();
    }

    /** Ignores the errors of these preflight checks of kubeadm, for example {@code Swap}. */
    public Kubeadm ignorePreflight(String... checks) {
        return with(this, v -> v.ignorePreflight = Given.list("ignorePreflight", checks));
    }

    /**
     * Sets further addresses and DNS names under which clients reach the API. The apiservers' certificates contain them, besides the
     * masters and the endpoint.
     */
    public Kubeadm certSans(String... sans) {
        Objects.requireNonNull(sans, "certSans");
        return with(this, v -> v.certSans = Given.names("certSans", Arrays.asList(sans)));
    }

    /**
     * For slow hosts: sets how long kubeadm waits for each thing, such as the kubelet or the control plane, from 5 to 30 minutes. kha's own
     * limit for a run of kubeadm follows. It counts for the next run, and changes nothing on nodes that exist. Needs Kubernetes 1.13, and
     * for upgrades 1.31.
     */
    public Kubeadm timeout(Duration timeout) {
        return with(this, v -> v.timeout = Optional.of(Objects.requireNonNull(timeout, "timeout")));
    }

    /** How long kubeadm waits for each thing. The default is empty: kubeadm's own limits, such as 4 minutes for the control plane. */
    public Optional<Duration> timeout() {
        return timeout;
    }

    /** Sets the port on which the apiserver listens on every master. */
    public Kubeadm bindPort(int port) {
        return with(this, v -> v.bindPort = port);
    }

    /**
     * Sets another directory for kubeadm's certificates, such as kubespray's {@code /etc/kubernetes/ssl}. {@code /etc/kubernetes/pki} is a link to
     * it then. A running cluster can only give the directory up, by setting {@code /etc/kubernetes/pki}.
     */
    public Kubeadm certificatesDir(String folder) {
        var path = Given.path("certificatesDir", folder);
        return with(this, v -> v.certificatesDir = path.equals(ControlPlanePaths.PKI) ? "" : path);
    }

    /** kubeadm's directory for certificates; empty for {@code /etc/kubernetes/pki}. */
    public Optional<String> certificatesDir() {
        return Optional.of(certificatesDir).filter(path -> !path.isEmpty());
    }

    /**
     * Adds flags of a component, with names without dashes.
     * The {@code bind-address} of a control plane component may be {@code {address}}, for each master's own address.
     */
    public Kubeadm extraArgs(Component component, Map<String, String> args) {
        return flags(component, Given.sortedPlus("extraArgs", extraArgs(component), args));
    }

    /**
     * Sets a flag of a control plane component that is given once for each value, in this order, such as {@code oidc-required-claim}.
     * The values of a flag that takes a list with commas, such as {@code enable-admission-plugins}, become that list. With kubeadm, other
     * flags can repeat from Kubernetes 1.22 on.
     */
    public Kubeadm extraArg(Component component, String name, String first, String... more) {
        var values = Lists.concat(List.of(Objects.requireNonNull(first, "first")), Given.list("more", more));
        return extraArgs(component, Map.of(Objects.requireNonNull(name, "name"), FlagValues.join(name, values)));
    }

    /**
     * Lets the API servers stop accepting credentials that may be in use: the tokens of a former service account issuer, an audience that
     * leaves {@code api-audiences}, or the keys and CAs in a file that {@code service-account-key-file} or {@code client-ca-file} no
     * longer names. Otherwise a former issuer stays accepted, and the other changes are refused.
     *
     * @param values issuers, audiences and paths, as the flags have them
     */
    public Kubeadm stopAccepting(String... values) {
        return with(this, v -> v.stopAccepting = Given.list("stopAccepting", values));
    }

    /** Removes these flags of a component. */
    public Kubeadm withoutExtraArgs(Component component, Collection<String> names) {
        return flags(component, Given.minus(extraArgs(component), names));
    }

    private Kubeadm flags(Component component, Map<String, String> flags) {
        var all = new TreeMap<>(extraArgs);
        all.put(component, flags);
        all.values().removeIf(Map::isEmpty);
        return with(this, v -> v.extraArgs = Collections.unmodifiableMap(all));
    }

    /** Adds fields of the KubeletConfiguration, which override kha's own. Values are maps, lists, strings, numbers and booleans. Maps are merged, and lists replaced. */
    public Kubeadm kubelet(Map<String, ?> fields) {
        return with(this, v -> v.kubelet = Given.treePlus("kubelet", v.kubelet, fields));
    }

    /** Removes these fields of the KubeletConfiguration, such as {@code maxPods} or {@code evictionHard.memory.available}. */
    public Kubeadm withoutKubeletFields(Collection<String> paths) {
        return with(this, v -> v.kubelet = Given.treeMinus(kubelet, paths));
    }

    /** Adds fields of the KubeProxyConfiguration, which override kha's own. Values are maps, lists, strings, numbers and booleans. Maps are merged, and lists replaced. */
    public Kubeadm kubeProxy(Map<String, ?> fields) {
        return with(this, v -> v.kubeProxy = Given.treePlus("kubeProxy", v.kubeProxy, fields));
    }

    /** Removes these fields of the KubeProxyConfiguration, such as {@code mode} or {@code ipvs.strictARP}. */
    public Kubeadm withoutKubeProxyFields(Collection<String> paths) {
        return with(this, v -> v.kubeProxy = Given.treeMinus(kubeProxy, paths));
    }

    /**
     * Gives users of the masters, for example {@code root}, an administrator's kubeconfig as {@code ~/.kube/config}, so that kubectl works
     * for them. The users must exist. The certificate lasts a year; applies and renewals replace it, and keep the user's edits of the file.
     * A kubeconfig of another cluster is not overwritten. A user that the definition no longer names keeps the file.
     */
    public Kubeadm kubectlUsers(String... users) {
        return with(this, v -> v.kubectlUsers = Given.list("kubectlUsers", users));
    }

    /** Mounts further files or directories of the master into a control plane component, for flags that name them. Replaces the component's earlier volumes. */
    public Kubeadm extraVolumes(Component component, List<Volume> volumes) {
        var all = new EnumMap<Component, List<Volume>>(Component.class);
        all.putAll(extraVolumes);
        all.put(Objects.requireNonNull(component, "component"), List.copyOf(volumes));
        all.values().removeIf(List::isEmpty);
        return with(this, v -> v.extraVolumes = Collections.unmodifiableMap(all));
    }

    /**
     * Has the apiservers write {@code /var/log/kubernetes/audit/audit.log}, at most ten files of 100 MB. The flags {@code audit-log-*} change that.
     *
     * @param policy a {@code Policy} of {@code audit.k8s.io} as YAML or JSON; empty for no audit log
     */
    public Kubeadm auditPolicy(String policy) {
        return with(this, v -> v.auditPolicy = document("auditPolicy", policy));
    }

    private static String document(String name, String given) {
        var text = GivenText.unmarked(Objects.requireNonNull(given, name))
                .replace("\r\n", "\n")
                .stripTrailing();
        return text.isEmpty() ? "" : text + "\n";
    }

    /**
     * Gives a control plane component a file, on all masters. Flags and other files name it by {@link #path}. A change restarts that
     * component, one master at a time. Replaces the component's earlier file of this name.
     *
     * @param name the name of the file, without a directory
     */
    public Kubeadm file(Component component, String name, ConfigFile file) {
        var before = files(Objects.requireNonNull(component, "component"));
        var own = Given.plus(before, Objects.requireNonNull(name, "name"), Objects.requireNonNull(file, "file"));
        return with(this, v -> v.files = Given.plus(v.files, component, own));
    }

    /** Returns the path by which flags and files name a {@link #file} of a component, such as {@code /etc/kubernetes/files/apiserver/NAME}. */
    public static String path(Component component, String name) {
        return ControlPlanePaths.files(component.name()) + "/" + Objects.requireNonNull(name, "name");
    }

    /** Lets people log in with the tokens of an OpenID Connect issuer. RBAC decides what they may do. */
    public Kubeadm oidc(Oidc issuer) {
        return with(this, v -> v.oidc = Optional.of(Objects.requireNonNull(issuer, "oidc")));
    }

    /**
     * Sets the apiservers' issuers of tokens, and what they answer to anonymous requests. Needs Kubernetes 1.30, and excludes {@link #oidc(Oidc)}.
     *
     * @param configuration an {@code AuthenticationConfiguration} as YAML or JSON; empty for none
     */
    public Kubeadm authenticationConfig(String configuration) {
        return with(this, v -> v.authenticationConfig = document("authenticationConfig", configuration));
    }

    /**
     * Configures the apiservers' admission plugins, for example the defaults of {@code PodSecurity}. It enables no plugin.
     *
     * @param configuration an {@code AdmissionConfiguration} as YAML or JSON; empty for none
     */
    public Kubeadm admissionConfig(String configuration) {
        return with(this, v -> v.admissionConfig = document("admissionConfig", configuration));
    }

    /**
     * Configures the schedulers. kha adds their kubeconfig, unless the configuration names one. Needs Kubernetes 1.19.
     *
     * @param configuration a {@code KubeSchedulerConfiguration} as YAML or JSON; empty for none
     */
    public Kubeadm schedulerConfig(String configuration) {
        return with(this, v -> v.schedulerConfig = document("schedulerConfig", configuration));
    }

    /**
     * Adds kubeadm's patches of the control plane's static pods, as YAML or JSON. Each has the name of its file for kubeadm, such as {@code
     * kube-apiserver.yaml} or {@code etcd+json.yaml}. A change restarts the patched component, one master at a time. Needs Kubernetes 1.22.
     */
    public Kubeadm patches(Map<String, String> patches) {
        var all = new TreeMap<>(Given.strings("patches", patches));
        all.replaceAll((_, text) -> document("patches", text));
        return with(this, v -> v.patches = Given.sortedPlus("patches", v.patches, all));
    }

    /** Removes the patches with these names. */
    public Kubeadm withoutPatches(Collection<String> names) {
        return with(this, v -> v.patches = Given.minus(patches, names));
    }

    /**
     * Sets whether Secrets are encrypted in etcd, with a key that kha makes and keeps like the CAs. New clusters do so by default. A change
     * restarts the apiservers in turn, and stores every Secret again.
     */
    public Kubeadm encryptSecrets(boolean encrypt) {
        return with(this, v -> v.encryptSecrets = Optional.of(encrypt));
    }

    /**
     * Encrypts Secrets in etcd with the first of your own keys, which backups do not contain. The other keys only decrypt. To rotate, apply {@code (next, old)}, and later {@code (next)}.
     *
     * @param keys 32 random bytes each, in base64: {@code head -c 32 /dev/urandom | base64}
     */
    public Kubeadm encryptionKeys(Secret... keys) {
        var plain = Stream.of(keys)
                .map(key -> Secret.of(GivenText.of(key.reveal()).strip()))
                .toList();
        return with(this, v -> v.encryptionKeys = plain);
    }

    /** Further files and directories that a control plane component sees. The default is none. */
    public List<Volume> extraVolumes(Component component) {
        return extraVolumes.getOrDefault(component, List.of());
    }

    /** The audit policy. The default is an empty text: no audit log. */
    public String auditPolicy() {
        return auditPolicy;
    }

    /** The files of a control plane component, by their names. The default is none. */
    public Map<String, ConfigFile> files(Component component) {
        return files.getOrDefault(component, Map.of());
    }

    /** The issuer whose tokens log people in. The default is none. */
    public Optional<Oidc> oidc() {
        return oidc;
    }

    /** The apiservers' AuthenticationConfiguration. The default is an empty text: none. */
    public String authenticationConfig() {
        return authenticationConfig;
    }

    /** The apiservers' AdmissionConfiguration. The default is an empty text: none. */
    public String admissionConfig() {
        return admissionConfig;
    }

    /** The KubeSchedulerConfiguration. The default is an empty text: none. */
    public String schedulerConfig() {
        return schedulerConfig;
    }

    /**
     * Sets whether apiservers use the hosts' proxy, for issuers of tokens and other servers with a name outside the cluster and the proxy's
     * exceptions. Needs Kubernetes 1.22, and with kubeadm a proxy without a password.
     */
    public Kubeadm apiserverProxy(boolean used) {
        return with(this, v -> v.apiserverProxy = used);
    }

    /** Whether apiservers use the hosts' proxy. The default is false. */
    public boolean hasApiserverProxy() {
        return apiserverProxy;
    }

    /** kubeadm's patches, by their names. The default is none. */
    public Map<String, String> patches() {
        return patches;
    }

    /** Whether Secrets are encrypted with kha's key; empty if the cluster keeps what it was built with. */
    public Optional<Boolean> encryptSecrets() {
        return encryptSecrets;
    }

    /** The keys for Secrets in etcd. The default is none: Secrets are stored as they are. */
    public List<Secret> encryptionKeys() {
        return encryptionKeys;
    }

    /** The preflight checks of kubeadm whose errors are ignored. The default is none. */
    public List<String> ignorePreflight() {
        return ignorePreflight;
    }

    /** Further addresses and DNS names in the apiservers' certificates. The default is none. */
    public List<String> certSans() {
        return certSans;
    }

    /** The port on which the apiserver listens on every master. The default is 6443. */
    public int bindPort() {
        return bindPort;
    }

    /** The issuers, audiences and files that the API servers may stop accepting. The default is none. */
    public List<String> stopAccepting() {
        return stopAccepting;
    }

    /** The values of a component's flag, one for each time that it is given. The default is none. */
    public List<String> extraArg(Component component, String name) {
        var joined = extraArgs(component).get(name);
        return joined == null ? List.of() : FlagValues.split(joined);
    }

    /**
     * Further flags of a component. The default is none. The values of a repeated flag are joined by U+001F, which
     * {@link #extraArgs(Component, Map)} takes back; {@link #extraArg(Component, String)} has them as a list.
     */
    public Map<String, String> extraArgs(Component component) {
        return extraArgs.getOrDefault(Objects.requireNonNull(component, "component"), Map.of());
    }

    /** Fields of the KubeletConfiguration that override kha's own. */
    public Map<String, Object> kubelet() {
        return kubelet;
    }

    /** Fields of the KubeProxyConfiguration that override kha's own. */
    public Map<String, Object> kubeProxy() {
        return kubeProxy;
    }

    /** The users of the masters that have an administrator's kubeconfig. The default is none. */
    public List<String> kubectlUsers() {
        return kubectlUsers;
    }

    @Override
    public String toString() {
        return "kubeadm settings";
    }
}
