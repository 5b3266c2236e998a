package io.kha.internal.step;

import static io.kha.internal.step.Trait.AWAITS_NODES;
import static io.kha.internal.step.Trait.CHANGES_NODES;
import static io.kha.internal.step.Trait.DELETES_NODES;
import static io.kha.internal.step.Trait.DESTROYS_CLUSTER;
import static io.kha.internal.step.Trait.DRAINS_FOR_RESET;
import static io.kha.internal.step.Trait.DROPS_WAITS;
import static io.kha.internal.step.Trait.ENDS_RESTORE;
import static io.kha.internal.step.Trait.INSTALLS_PROGRAMS;
import static io.kha.internal.step.Trait.JOINS;
import static io.kha.internal.step.Trait.JUDGES_HOSTS;
import static io.kha.internal.step.Trait.KEEPS_STATIC_PODS;
import static io.kha.internal.step.Trait.MAINTAINS;
import static io.kha.internal.step.Trait.NEEDS_ALL_WORKERS;
import static io.kha.internal.step.Trait.NEEDS_NEW_NODES;
import static io.kha.internal.step.Trait.NEEDS_ONE_AUTHORITY;
import static io.kha.internal.step.Trait.NEEDS_ONE_SIGNER;
import static io.kha.internal.step.Trait.NEEDS_PRESENT_DATA;
import static io.kha.internal.step.Trait.OPENS_NODES;
import static io.kha.internal.step.Trait.PLACES_FILES_OF_FLAGS;
import static io.kha.internal.step.Trait.PURGES;
import static io.kha.internal.step.Trait.RENEWS;
import static io.kha.internal.step.Trait.REPAIRS;
import static io.kha.internal.step.Trait.REPLACES_DATA;
import static io.kha.internal.step.Trait.RESETS_HOST;
import static io.kha.internal.step.Trait.RUNS_KUBEADM;
import static io.kha.internal.step.Trait.SETS_CONTROL_PLANE;
import static io.kha.internal.step.Trait.SETS_KUBELET;
import static io.kha.internal.step.Trait.SETS_VERSION;
import static io.kha.internal.step.Trait.YIELDS_TO_JOINS;

import io.kha.PlannedStep;
import io.kha.Rotation;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * kha's own steps, each with the {@link Trait}s that others ask for. A constant spells its id: {@code HOST_NETWORK_MANAGER} is {@code
 * host/network-manager}. Saved plans and users' recipes have these ids, so none is ever renamed.
 */
public enum StepId {
    // spotless:off
    ADDONS_BEFORE_NODES, ADDONS_INSTALLED, ADDONS_NOTED, ADDONS_OBJECTS_REMOVED(PURGES), ADDONS_POD_SECURITY,
    ADDONS_FIELDS_NOTED(NEEDS_PRESENT_DATA),
    ADOPT_KUBE_PROXY, ADOPT_NODE,
    BACKUP_SNAPSHOT,
    BINARIES_ADDONS(DROPS_WAITS), BINARIES_CERTIFICATES(DROPS_WAITS), BINARIES_CONTROL_PLANE(DROPS_WAITS),
    BINARIES_CONTROL_PLANE_SET(SETS_VERSION, DROPS_WAITS, SETS_CONTROL_PLANE),
    BINARIES_DOCKER_BRIDGE(DROPS_WAITS), BINARIES_EXPIRED(DROPS_WAITS),
    BINARIES_FLAGS_APISERVER(DROPS_WAITS), BINARIES_FLAGS_CONTROLLER_MANAGER(DROPS_WAITS),
    BINARIES_FLAGS_FLANNELD(DROPS_WAITS), BINARIES_FLAGS_KUBELET(DROPS_WAITS), BINARIES_FLAGS_PROXY(DROPS_WAITS),
    BINARIES_FLAGS_SCHEDULER(DROPS_WAITS), BINARIES_FLANNEL_NETWORK(DROPS_WAITS), BINARIES_FLANNELD(DROPS_WAITS),
    BINARIES_FLANNELD_SET(DROPS_WAITS), BINARIES_KUBECONFIGS(DROPS_WAITS), BINARIES_LABELS(DROPS_WAITS),
    BINARIES_NODE(CHANGES_NODES, DROPS_WAITS), BINARIES_NODE_SET(DROPS_WAITS, MAINTAINS), BINARIES_PROGRAMS(DROPS_WAITS),
    BINARIES_SETTINGS(DROPS_WAITS), BINARIES_SIGNED(DROPS_WAITS), BINARIES_TRUST(DROPS_WAITS),
    BINARIES_REQUESTS,
    CHARTS_HELM, CHARTS_HELM_REMOVED(NEEDS_PRESENT_DATA), CHARTS_REMOVED(NEEDS_PRESENT_DATA),
    CHARTS_FAILED(NEEDS_PRESENT_DATA), CHARTS_OBJECTS_MOVED, CHARTS_RENDERED, CHARTS_SPARED(NEEDS_PRESENT_DATA),
    CLOUD_CONTROLLER, CLOUD_INITIALIZED,
    CLUSTER_FOUNDING(NEEDS_ALL_WORKERS),
    CLUSTER_INFO_ENDPOINT("cluster-info/endpoint"),
    CONTROL_PLANE_READY("control-plane/ready"),
    DESTROY_CLUSTER(RESETS_HOST, DESTROYS_CLUSTER),
    DNS_READY, DNS_REPLICAS, DNS_SETTINGS, DNS_SPREAD,
    DRAINS_ENDED(MAINTAINS), DRAINS_PACED(MAINTAINS, YIELDS_TO_JOINS),
    ENCRYPTION_ENDED, ENCRYPTION_FIRST, ENCRYPTION_KEYS, ENCRYPTION_REWRITTEN,
    ENDPOINT_ABSENT_PROXIES(REPAIRS), ENDPOINT_APISERVERS(REPAIRS), ENDPOINT_KEEPALIVED, ENDPOINT_NGINX, ENDPOINT_PROXY(REPAIRS),
    ENDPOINT_PROXY_APISERVERS(REPAIRS),
    ETCD_CONFIGURED(MAINTAINS), ETCD_DATA, ETCD_DEFRAGMENTED(MAINTAINS), ETCD_FLAGS, ETCD_FORMED, ETCD_GUARDED, ETCD_HEALTHY, ETCD_IDENTITY,
    ETCD_JOINED, ETCD_NEXT_PROGRAM, ETCD_PROGRAM, ETCD_QUORUM, ETCD_RENEWED(MAINTAINS, REPAIRS, RENEWS), ETCD_TELLS, ETCD_UNDIVIDED, ETCD_UNIT(MAINTAINS),
    ETCD_WHOLE, ETCD_WRITABLE, ETCD_SHRUNK(NEEDS_PRESENT_DATA),
    EXISTING_ETCD_DATA("existing-etcd/data"), EXISTING_ETCD_FILES("existing-etcd/files"),
    FLANNEL_READY,
    HARDENING_HOST, HARDENING_MODES_RELEASED, HARDENING_STACKED(MAINTAINS), HARDENING_UNDONE(MAINTAINS),
    HOST_ADDRESS, HOST_CLAIM, HOST_FACTS(JUDGES_HOSTS), HOST_FILES, HOST_FIREWALL(REPAIRS), HOST_HOSTS(REPAIRS), HOST_IDENTITY, HOST_MODULES,
    HOST_NETWORK_MANAGER, HOST_PACKAGES, HOST_PROXY, HOST_REPOSITORIES, HOST_SELINUX, HOST_SWAP, HOST_SYSCTL, HOST_TIME,
    HOST_ORIGINALS, HOST_UPDATED,
    IMAGES_LOADED, IMAGES_MIRRORS, IMAGES_MIRRORS_USED, IMAGES_PULLED,
    JOIN_TOKEN,
    KUBE_PROXY_ABSENT("kube-proxy/absent"), KUBE_PROXY_ENDPOINT("kube-proxy/endpoint"),
    KUBE_PROXY_READY("kube-proxy/ready"), KUBE_PROXY_SETTINGS("kube-proxy/settings"),
    KUBEADM_ETCD_SERVERS, KUBEADM_ETCD_SERVERS_STORED, KUBEADM_EXPIRED, KUBEADM_KUBECTL_USERS(NEEDS_NEW_NODES),
    KUBEADM_INIT(RUNS_KUBEADM, CHANGES_NODES, SETS_KUBELET, NEEDS_ONE_AUTHORITY),
    KUBEADM_JOIN(RUNS_KUBEADM, JOINS, SETS_KUBELET),
    KUBEADM_JOIN_CONTROL_PLANE(RUNS_KUBEADM, JOINS, CHANGES_NODES, SETS_KUBELET, NEEDS_ONE_SIGNER),
    KUBEADM_JOIN_STACKED(RUNS_KUBEADM, JOINS, SETS_KUBELET, NEEDS_ONE_SIGNER), KUBEADM_RENEWED(NEEDS_ONE_SIGNER, REPAIRS, RENEWS),
    KUBELET_CERTIFICATE, KUBELET_CERTIFICATE_READ(REPAIRS, RENEWS), KUBELET_DRIVER, KUBELET_EXPIRED, KUBELET_FLAGS, KUBELET_REGISTERED(REPAIRS),
    KUBELET_REPORTS(REPAIRS), KUBELET_RUNS, KUBELET_POOL(SETS_KUBELET),
    KUBERNETES_PRESENT, KUBERNETES_FILES(INSTALLS_PROGRAMS), KUBERNETES_PACKAGES(INSTALLS_PROGRAMS),
    LEAVING_CHECKED, LEAVING_DRAINED(NEEDS_NEW_NODES), LEAVING_ETCD(NEEDS_NEW_NODES), LEAVING_FIREWALL(NEEDS_NEW_NODES), LEAVING_PACED(NEEDS_NEW_NODES), LEAVING_ROUTES(NEEDS_NEW_NODES), LEAVING_VIP,
    LEAVING_NODES(CHANGES_NODES, DELETES_NODES), LEAVING_RESET(RESETS_HOST, NEEDS_NEW_NODES),
    MAINTENANCE_ALLOWED,
    NETWORK_BRIDGE(REPAIRS), NETWORK_FIT, NETWORK_FLANNEL, NETWORK_MANIFEST, NETWORK_READY, NETWORK_RESTARTED,
    NODE_CONFIGS(REPAIRS), NODE_FILES, NODE_REWRITTEN(REPAIRS),
    NODES_LISTED(NEEDS_NEW_NODES), NODES_ROLES, NODES_MARKS(OPENS_NODES, CHANGES_NODES, NEEDS_NEW_NODES), NODES_READY(AWAITS_NODES, NEEDS_NEW_NODES),
    PKI_ETCD_CLIENT, PKI_ETCD_MEMBERS, PKI_LINKED, PKI_AUTHORITIES,
    PKI_SERVICE_ACCOUNTS,
    REPAIR_DRAINED(NEEDS_PRESENT_DATA, REPAIRS, YIELDS_TO_JOINS), REPAIR_ENDED(OPENS_NODES, NEEDS_PRESENT_DATA, REPAIRS),
    RENEW_ALLOWED, RENEW_CERTIFICATES(REPAIRS), RENEW_CONTROL_PLANE(REPAIRS), RENEW_NODE(REPAIRS),
    RESET_DRAINED(DRAINS_FOR_RESET), RESET_PACED, RESET_HOST(RESETS_HOST), RESET_NODES(DELETES_NODES),
    RESTORE_BEGUN, RESTORE_REBUILT, RESTORE_TRIED,
    RESTORE_ALLOWED(NEEDS_ONE_AUTHORITY), RESTORE_CHECKED(NEEDS_ONE_AUTHORITY), RESTORE_COMMITTED(NEEDS_ONE_AUTHORITY),
    RESTORE_DONE(NEEDS_ONE_AUTHORITY, ENDS_RESTORE, NEEDS_NEW_NODES), RESTORE_GIVEN_UP(NEEDS_ONE_AUTHORITY),
    RESTORE_KEYS(NEEDS_ONE_AUTHORITY), RESTORE_NODES(NEEDS_ONE_AUTHORITY), RESTORE_NOTED(NEEDS_ONE_AUTHORITY),
    RESTORE_PREPARED(NEEDS_ONE_AUTHORITY), RESTORE_QUORUM(NEEDS_ONE_AUTHORITY), RESTORE_RESTARTED(NEEDS_ONE_AUTHORITY),
    RESTORE_SERVING(NEEDS_ONE_AUTHORITY), RESTORE_STOPPED(NEEDS_ONE_AUTHORITY), RESTORE_SWAPPED(REPLACES_DATA, NEEDS_ONE_AUTHORITY),
    RESTORE_UNDONE(NEEDS_ONE_AUTHORITY),
    ROTATION_JOINED(REPAIRS), ROTATION_KEYS(REPAIRS),
    RUNTIME_ACCESS, RUNTIME_ACCESS_CHANGED, RUNTIME_DOCKER_PROXY(MAINTAINS, YIELDS_TO_JOINS), RUNTIME_IPC, RUNTIME_PROGRAMS, RUNTIME_READY,
    RUNTIME_SETTINGS, RUNTIME_SETTINGS_USED,
    SETTINGS_ADDONS, SETTINGS_DROPPED_FILES(MAINTAINS), SETTINGS_ENDPOINT, SETTINGS_FILES(PLACES_FILES_OF_FLAGS), SETTINGS_FORMER_VIP,
    SETTINGS_KUBELET_CERTIFICATE, SETTINGS_KUBELETS_KNOWN, SETTINGS_NOTED(REPAIRS), SETTINGS_RECOVERED,
    SETTINGS_ADDRESS(SETS_KUBELET), SETTINGS_CONTROL_PLANE(NEEDS_ONE_AUTHORITY, SETS_CONTROL_PLANE),
    SETTINGS_KUBELET(SETS_KUBELET),
    SETTINGS_KUBELET_STATE(SETS_KUBELET, YIELDS_TO_JOINS),
    SMOKE_APPLICATION,
    SNAPSHOT_RESTORE, SNAPSHOT_RESTORE_AWAITED, SNAPSHOT_ROTATION, SNAPSHOT_ROTATION_AWAITED, SNAPSHOT_UPGRADE,
    SNAPSHOT_UPGRADE_AWAITED,
    STACKED_DEAD_MEMBERS(REPAIRS), STACKED_FLAGS(MAINTAINS), STACKED_FLAGS_STORED(MAINTAINS), STACKED_HEALTHY(NEEDS_NEW_NODES), STACKED_IDENTITY(NEEDS_NEW_NODES), STACKED_KIND,
    STACKED_NEXT_ETCD,
    SYSTEM_MODULES, SYSTEM_PACKAGES, SYSTEM_PORTS, SYSTEM_SERVICES, SYSTEM_SYSCTL,
    TIMER_SET, TIMER_TRIED,
    UPGRADE_ADDONS, UPGRADE_ADDONS_SPARED, UPGRADE_CONTAINERD(MAINTAINS, YIELDS_TO_JOINS, KEEPS_STATIC_PODS),
    UPGRADE_HOST(MAINTAINS, YIELDS_TO_JOINS), UPGRADE_IMAGES,
    UPGRADE_KUBELET_FLAGS, UPGRADE_RUNTIME(MAINTAINS, YIELDS_TO_JOINS),
    UPGRADE_CONTROL_PLANE(SETS_VERSION, NEEDS_ONE_AUTHORITY, MAINTAINS), UPGRADE_DEAD_NODES(DELETES_NODES),
    UPGRADE_KUBELET(CHANGES_NODES, INSTALLS_PROGRAMS, NEEDS_ONE_AUTHORITY, MAINTAINS, YIELDS_TO_JOINS),

    // Each add-on has steps of its own: see ofAddon.
    CHART("chart"), CHART_OBJECTS("chart-objects"), CHART_READY("chart-ready"), CHART_RENDERED("chart-rendered"),
    CHART_REPAIRED("chart-repaired"),
    MANIFESTS("manifests"), MANIFESTS_KINDS("manifests-kinds"), MANIFESTS_OBJECTS("manifests-objects"),
    MANIFESTS_READY("manifests-ready"),

    // Each stage of a rotation has steps of its own: see in.
    STAGE_ALLOWED, STAGE_BEGUN, STAGE_CLUSTER_CA, STAGE_FRONT_PROXY_CA, STAGE_ETCD_CA, STAGE_SERVICE_ACCOUNTS,
    STAGE_SIGNING, STAGE_CERTIFICATES, STAGE_TOKENS, STAGE_ETCD, STAGE_CONTROL_PLANE, STAGE_NODES, STAGE_PROVEN,
    STAGE_OBJECTS, STAGE_PODS_LISTED, STAGE_PODS, STAGE_TIMER, STAGE_DONE, STAGE_CLEARED, STAGE_OVER;
    // spotless:on

    private static final Map<String, StepId> BY_ID = Stream.of(values())
            .takeWhile(step -> step != CHART)
            .collect(Collectors.toUnmodifiableMap(StepId::id, step -> step));

    private final String id;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of
    private final Set<Trait> traits;

    StepId(Trait... traits) {
        this.id = word(name().replaceFirst("_", "/"));
        this.traits = Set.of(traits);
    }

    /** For an id whose group has several words. */
    StepId(String id, Trait... traits) {
        this.id = id;
        this.traits = Set.of(traits);
    }

    private static String word(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Empty for the id of a user's step, of an add-on's, and of a stage's. */
    public static Optional<StepId> of(String id) {
        return Optional.ofNullable(BY_ID.get(id));
    }

    /** Like {@link #of}, but also for the id of an add-on's step, and of a stage's. */
    public static Optional<StepId> behind(String id) {
        return of(id).or(() -> EnumSet.range(CHART, STAGE_OVER).stream()
                .filter(step -> step.compareTo(STAGE_ALLOWED) < 0
                        ? id.startsWith(step.ofAddon(""))
                        : Stream.of(Rotation.values()).map(step::in).anyMatch(id::equals))
                .findFirst());
    }

    /** The id as users, recipes and plans have it. */
    public String id() {
        return id;
    }

    /** The id of this step for one add-on, such as {@code chart/NAME}. */
    public String ofAddon(String name) {
        return id + "/" + name;
    }

    /** The id of this step in one stage of a rotation, such as {@code trust-both/etcd}. */
    public String in(Rotation stage) {
        return word(stage.name()) + "/" + withoutGroup();
    }

    public String withoutGroup() {
        return id.substring(id.indexOf('/') + 1);
    }

    /** The stage of a rotation that has made a plan. */
    public static Optional<Rotation> stage(Collection<PlannedStep> planned) {
        var ids = planned.stream().map(PlannedStep::id).collect(Collectors.toSet());
        return Stream.of(Rotation.values())
                .filter(stage -> EnumSet.range(STAGE_ALLOWED, STAGE_OVER).stream()
                        .anyMatch(step -> ids.contains(step.in(stage))))
                .findFirst();
    }

    public boolean is(PlannedStep planned) {
        return planned.id().equals(id);
    }

    public boolean isAmong(List<PlannedStep> planned) {
        return planned.stream().anyMatch(this::is);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
