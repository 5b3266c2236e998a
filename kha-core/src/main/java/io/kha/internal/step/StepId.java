package io.kha.internal.step;

import static io.kha.internal.step.Area.ADDON;
import static io.kha.internal.step.Area.ADDONS;
import static io.kha.internal.step.Area.ADOPTION;
import static io.kha.internal.step.Area.BINARIES;
import static io.kha.internal.step.Area.CERTIFICATES;
import static io.kha.internal.step.Area.COMPONENTS;
import static io.kha.internal.step.Area.CONFIGURATION;
import static io.kha.internal.step.Area.DNS;
import static io.kha.internal.step.Area.ENCRYPTION;
import static io.kha.internal.step.Area.ENDPOINT;
import static io.kha.internal.step.Area.ETCD;
import static io.kha.internal.step.Area.HARDENING;
import static io.kha.internal.step.Area.HOST_NAMES;
import static io.kha.internal.step.Area.IMAGES;
import static io.kha.internal.step.Area.INIT;
import static io.kha.internal.step.Area.JOIN;
import static io.kha.internal.step.Area.KEYS;
import static io.kha.internal.step.Area.KUBELET;
import static io.kha.internal.step.Area.KUBE_PROXY;
import static io.kha.internal.step.Area.NETWORK;
import static io.kha.internal.step.Area.NODES;
import static io.kha.internal.step.Area.OS;
import static io.kha.internal.step.Area.OTHER;
import static io.kha.internal.step.Area.REMOVAL;
import static io.kha.internal.step.Area.RESET;
import static io.kha.internal.step.Area.RESTORE;
import static io.kha.internal.step.Area.ROTATION;
import static io.kha.internal.step.Area.RUNTIME;
import static io.kha.internal.step.Area.SNAPSHOT;
import static io.kha.internal.step.Area.TIMER;
import static io.kha.internal.step.Area.UPDATE;
import static io.kha.internal.step.Area.UPGRADE;
import static io.kha.internal.step.Declaration.builds;
import static io.kha.internal.step.Declaration.configures;
import static io.kha.internal.step.Declaration.followsJoins;
import static io.kha.internal.step.Declaration.installs;
import static io.kha.internal.step.Declaration.joins;
import static io.kha.internal.step.Declaration.maintains;
import static io.kha.internal.step.Declaration.repairs;
import static io.kha.internal.step.Declaration.vital;
import static io.kha.internal.step.InRestore.AFTER_SWAP;
import static io.kha.internal.step.InRestore.DATA_UNKNOWN;
import static io.kha.internal.step.InRestore.LEFT;
import static io.kha.internal.step.InRestore.NEEDED;
import static io.kha.internal.step.InRestore.NEVER;
import static io.kha.internal.step.InRestore.ON_NEW_HOSTS;
import static io.kha.internal.step.InRestore.UNLESS_EDITED;
import static io.kha.internal.step.InRestore.WITHOUT_BACKUP;
import static io.kha.internal.step.Need.DRAIN;
import static io.kha.internal.step.Need.EARLIER_JOINS;
import static io.kha.internal.step.Need.NEW_ENDPOINT;
import static io.kha.internal.step.Need.NEW_NODES;
import static io.kha.internal.step.Need.OWN_OBJECTS;
import static io.kha.internal.step.Need.READY_ADDONS;
import static io.kha.internal.step.Need.VERSION;
import static io.kha.internal.step.Trait.ADDS_MASTERS;
import static io.kha.internal.step.Trait.ADOPTS;
import static io.kha.internal.step.Trait.AWAITS_NODES;
import static io.kha.internal.step.Trait.CHANGES_MEMBERS;
import static io.kha.internal.step.Trait.CHANGES_NODES;
import static io.kha.internal.step.Trait.CREATES_OBJECTS;
import static io.kha.internal.step.Trait.DELETES_NODES;
import static io.kha.internal.step.Trait.DESTROYS_CLUSTER;
import static io.kha.internal.step.Trait.DRAINS_FOR_RESET;
import static io.kha.internal.step.Trait.DROPS_WAITS;
import static io.kha.internal.step.Trait.ENDS_RESTORE;
import static io.kha.internal.step.Trait.INSTALLS_PROGRAMS;
import static io.kha.internal.step.Trait.IN_RENEWAL;
import static io.kha.internal.step.Trait.JUDGES_HOSTS;
import static io.kha.internal.step.Trait.KEEPS_PODS;
import static io.kha.internal.step.Trait.KEEPS_STATIC_PODS;
import static io.kha.internal.step.Trait.NEEDS_ALL_WORKERS;
import static io.kha.internal.step.Trait.NEEDS_NODE_FILES;
import static io.kha.internal.step.Trait.NEEDS_ONE_AUTHORITY;
import static io.kha.internal.step.Trait.NEEDS_ONE_SIGNER;
import static io.kha.internal.step.Trait.NEEDS_ONLY_QUORUM;
import static io.kha.internal.step.Trait.OPENS_NODES;
import static io.kha.internal.step.Trait.PLACES_FILES_OF_FLAGS;
import static io.kha.internal.step.Trait.PREPARES_JOINS;
import static io.kha.internal.step.Trait.PURGES;
import static io.kha.internal.step.Trait.RENEWS;
import static io.kha.internal.step.Trait.REPLACES_DATA;
import static io.kha.internal.step.Trait.REPLACES_RUNTIME;
import static io.kha.internal.step.Trait.RESETS_HOST;
import static io.kha.internal.step.Trait.REVERTS_EDITS;
import static io.kha.internal.step.Trait.RUNS_KUBEADM;
import static io.kha.internal.step.Trait.SETS_CONTROL_PLANE;
import static io.kha.internal.step.Trait.SETS_KUBELET;
import static io.kha.internal.step.Trait.SETS_SOURCES;
import static io.kha.internal.step.Trait.SETS_TIMER;
import static io.kha.internal.step.Trait.SETS_VERSION;
import static io.kha.internal.step.Trait.YIELDS_TO_JOINS;

import io.kha.ErrorCode;
import io.kha.PlannedStep;
import io.kha.Rotation;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * kha's own steps, each with its {@link Declaration}. A constant spells its id: {@code HOST_NETWORK_MANAGER} is {@code
 * host/network-manager}. Saved plans and users' recipes have these ids, so none is ever renamed.
 */
public enum StepId {
    // spotless:off
    ADDONS_BEFORE_NODES(builds(ADDONS)), ADDONS_INSTALLED(builds(ADDONS)), ADDONS_NOTED(builds(ADDONS)
            .harmless("these are kha's records of what it installs, and of what it found there", "patch */kube-system/configmaps/kha-manifests", "patch */kube-system/configmaps/kha-job-*", "patch */kube-system/secrets/kha-found")),
    ADDONS_OBJECTS_REMOVED(builds(ADDONS, PURGES)), ADDONS_POD_SECURITY(builds(ADDONS)
            .namesLosses("patch /api/v1/namespaces/*", "delete */kube-system/configmaps/kha-pod-security")),
    ADDONS_FIELDS_NOTED(builds(ADDONS).inRestore(DATA_UNKNOWN)
            .harmless("the Secret is kha's, and keeps the marks that objects still need", "patch */kube-system/secrets/kha-fields", "delete */kube-system/secrets/kha-fields")),
    ADOPT_KUBE_PROXY(vital(ADOPTION, KEEPS_PODS)),
    ADOPT_NODE(vital(ADOPTION, ADOPTS)
            .harmless("the kubelet's flags only get labels and taints that its node has already", "write /var/lib/kubelet/kubeadm-flags.env")
            .harmless("an installer's kubelet keeps its binaries, flags and fields, in kubeadm's places", "script move-programs", "write /var/lib/kubelet/config.yaml", "write /etc/systemd/system/kubelet.service*")),
    BACKUP_SNAPSHOT(builds(SNAPSHOT)
            .harmless("only the temporary snapshot of this backup is deleted, and those of interrupted ones", "script snapshot", "script snapshot-replay")),
    BINARIES_CERTIFICATES(vital(CERTIFICATES, DROPS_WAITS)), BINARIES_ADDONS(builds(COMPONENTS, DROPS_WAITS)
            .harmless("the objects are kha's, and the plan names the fields that it overwrites", "patch */kube-system/*/coredns", "patch */kube-system/*/kube-dns", "patch /apis/rbac.*/kha:*")),
    BINARIES_CONTROL_PLANE(vital(COMPONENTS, DROPS_WAITS)),
    BINARIES_CONTROL_PLANE_SET(builds(COMPONENTS, SETS_VERSION, DROPS_WAITS, SETS_CONTROL_PLANE).gives(VERSION)),
    BINARIES_DOCKER_BRIDGE(builds(COMPONENTS, DROPS_WAITS).coded(ErrorCode.NETWORK_PROBLEM)),
    BINARIES_EXPIRED(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    BINARIES_FLAGS_APISERVER(builds(COMPONENTS, DROPS_WAITS).coded(ErrorCode.INVALID_DEFINITION)),
    BINARIES_FLAGS_CONTROLLER_MANAGER(builds(COMPONENTS, DROPS_WAITS).coded(ErrorCode.INVALID_DEFINITION)),
    BINARIES_FLAGS_FLANNELD(builds(COMPONENTS, DROPS_WAITS).coded(ErrorCode.INVALID_DEFINITION)),
    BINARIES_FLAGS_KUBELET(builds(COMPONENTS, DROPS_WAITS).coded(ErrorCode.INVALID_DEFINITION)),
    BINARIES_FLAGS_PROXY(builds(COMPONENTS, DROPS_WAITS).coded(ErrorCode.INVALID_DEFINITION)),
    BINARIES_FLAGS_SCHEDULER(builds(COMPONENTS, DROPS_WAITS).coded(ErrorCode.INVALID_DEFINITION)),
    BINARIES_FLANNEL_NETWORK(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.NETWORK_PROBLEM)),
    BINARIES_FLANNELD(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.NETWORK_PROBLEM)),
    BINARIES_FLANNELD_SET(builds(COMPONENTS, DROPS_WAITS)),
    BINARIES_KUBECONFIGS(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    BINARIES_LABELS(vital(COMPONENTS, DROPS_WAITS)),
    BINARIES_NODE(vital(COMPONENTS, CHANGES_NODES, DROPS_WAITS).gives(NEW_NODES).coded(ErrorCode.NODE_PROBLEM)),
    BINARIES_NODE_SET(maintains(COMPONENTS, DROPS_WAITS).inRestore(ON_NEW_HOSTS)),
    BINARIES_PROGRAMS(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.HOST_UNFIT)),
    BINARIES_SETTINGS(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.UNSAFE_CHANGE)),
    BINARIES_SIGNED(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    BINARIES_TRUST(vital(COMPONENTS, DROPS_WAITS).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    BINARIES_REQUESTS(vital(COMPONENTS).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    CHARTS_HELM(builds(ADDONS)), CHARTS_HELM_REMOVED(builds(ADDONS).inRestore(DATA_UNKNOWN)),
    CHARTS_REMOVED(builds(ADDONS).inRestore(DATA_UNKNOWN)), CHARTS_FAILED(builds(ADDONS).inRestore(DATA_UNKNOWN)
            .harmless("the record of a failed revision gets the objects that the release has", "patch */secrets/sh.helm.release.*")),
    CHARTS_RENDERED(builds(ADDONS)), CHARTS_OBJECTS_MOVED(builds(ADDONS)
            .harmless("objects that a chart of the definition gives only get marks that keep them from being deleted", "script helm-objects")),
    CHARTS_SPARED(builds(ADDONS).inRestore(DATA_UNKNOWN)
            .harmless("Helm's record only gets marks that keep objects from being deleted", "patch */secrets/sh.helm.release.*")),
    CLOUD_CONTROLLER(builds(NODES).coded(ErrorCode.ADDON_PROBLEM)),
    CLOUD_INITIALIZED(builds(NODES).coded(ErrorCode.ADDON_PROBLEM)),
    CLUSTER_DEFAULTS(vital(OS)),
    CLUSTER_FOUNDING(builds(OTHER, NEEDS_ALL_WORKERS).inRestore(AFTER_SWAP)),
    CLUSTER_INFO_ENDPOINT("cluster-info/endpoint", vital(ENDPOINT)),
    CONTROL_PLANE_READY("control-plane/ready", vital(COMPONENTS)),
    DESTROY_CLUSTER(builds(RESET, RESETS_HOST, DESTROYS_CLUSTER)),
    DNS_READY(builds(DNS)), DNS_REPLICAS(builds(DNS)), DNS_SPREAD(builds(DNS)), DNS_SETTINGS(builds(DNS)
            .harmless("the record is kha's, and the definition has no settings of the DNS any more", "delete */configmaps/kha-dns")),
    DRAINS_ENDED(maintains(NODES).coded(ErrorCode.DRAIN_BLOCKED)),
    DRAINS_PACED(maintains(NODES, YIELDS_TO_JOINS).inRestore(NEEDED).coded(ErrorCode.DRAIN_BLOCKED)),
    ENCRYPTION_ENDED(configures(ENCRYPTION, PREPARES_JOINS)), ENCRYPTION_FIRST(configures(ENCRYPTION, PREPARES_JOINS)),
    ENCRYPTION_KEYS(vital(ENCRYPTION, PREPARES_JOINS)), ENCRYPTION_REWRITTEN(configures(ENCRYPTION, PREPARES_JOINS)),
    ENDPOINT_ABSENT_PROXIES(repairs(ENDPOINT)), ENDPOINT_APISERVERS(repairs(ENDPOINT)),
    ENDPOINT_KEEPALIVED(vital(ENDPOINT)), ENDPOINT_NGINX(vital(ENDPOINT)), ENDPOINT_PROXY(repairs(ENDPOINT)),
    ENDPOINT_PROXY_APISERVERS(repairs(ENDPOINT)),
    ETCD_CONFIGURED(maintains(ETCD).inRestore(ON_NEW_HOSTS)), ETCD_DATA(vital(ETCD)),
    ETCD_DEFRAGMENTED(maintains(ETCD, DROPS_WAITS).inRestore(NEEDED)), ETCD_FLAGS(builds(ETCD).coded(ErrorCode.INVALID_DEFINITION)),
    ETCD_FORMED(vital(ETCD)), ETCD_GUARDED(vital(ETCD)), ETCD_HEALTHY(vital(ETCD)), ETCD_IDENTITY(vital(ETCD)),
    ETCD_JOINED(vital(ETCD, CHANGES_MEMBERS)), ETCD_NEXT_PROGRAM(vital(ETCD)), ETCD_PROGRAM(vital(ETCD)),
    ETCD_QUORUM(builds(ETCD).inRestore(AFTER_SWAP).coded(ErrorCode.ETCD_QUORUM)),
    ETCD_RENEWED(repairs(CERTIFICATES, RENEWS).givesOnly().coded(ErrorCode.ETCD_QUORUM)), ETCD_TELLS(vital(ETCD)),
    ETCD_UNDIVIDED(builds(ETCD).inRestore(AFTER_SWAP)), ETCD_UNIT(maintains(ETCD).inRestore(NEEDED)),
    ETCD_WHOLE(builds(ETCD).inRestore(NEVER).coded(ErrorCode.UNFINISHED_WORK)), ETCD_WRITABLE(vital(ETCD)),
    ETCD_SHRUNK(builds(ETCD).givesOnly().inRestore(DATA_UNKNOWN)),
    EXISTING_ETCD_DATA("existing-etcd/data", vital(ETCD)), EXISTING_ETCD_FILES("existing-etcd/files", vital(ETCD)
            .harmless("the definition names these paths for etcd's credentials, and a running master gets new ones only after etcd has accepted them", "write *", "remove *")),
    FLANNEL_READY(builds(NETWORK)),
    HARDENING_HOST(vital(HARDENING)), HARDENING_MODES_RELEASED(builds(HARDENING)),
    HARDENING_STACKED(maintains(HARDENING).inRestore(UNLESS_EDITED)),
    HARDENING_UNDONE(maintains(HARDENING).inRestore(UNLESS_EDITED)),
    HOST_ADDRESS(vital(OS)), HOST_CLAIM(vital(OS).coded(ErrorCode.OTHER_CLUSTER)
            .harmless("no container uses the link, and the host is no node", "run ip link delete *")),
    HOST_FACTS(vital(OS, JUDGES_HOSTS)), HOST_FILES(builds(OS, SETS_SOURCES)), HOST_FIREWALL(repairs(OS)),
    HOST_HOSTS(repairs(HOST_NAMES)), HOST_IDENTITY(vital(OS).coded(ErrorCode.OTHER_CLUSTER)), HOST_MODULES(vital(OS)),
    HOST_NETWORK_MANAGER(builds(OS)), HOST_PACKAGES(builds(OS)), HOST_PROXY(builds(OS, SETS_SOURCES)),
    HOST_SELINUX(vital(OS)), HOST_SWAP(vital(OS)), HOST_REPOSITORIES(builds(OS, SETS_SOURCES)
            .harmless("the step keeps a copy of the host's own file, and the plan's diff shows what is replaced", "write /etc/yum.repos.d/*", "write /etc/apt/sources.list.d/*")),
    HOST_SYSCTL(vital(OS)), HOST_TIME(builds(OS)), HOST_ORIGINALS(vital(OS)), HOST_UPDATED(vital(OS)),
    IMAGES_LOADED(builds(IMAGES)), IMAGES_MIRRORS(builds(IMAGES, SETS_SOURCES)),
    IMAGES_MIRRORS_USED(builds(IMAGES, SETS_SOURCES)), IMAGES_PULLED(builds(IMAGES)),
    JOIN_TOKEN(vital(OTHER).coded(ErrorCode.NODE_PROBLEM)),
    KUBE_PROXY_ABSENT("kube-proxy/absent", builds(KUBE_PROXY)
            .harmless("the definition has no kube-proxy, and kubeadm made these objects", "delete */kube-system/*/kube-proxy")),
    KUBE_PROXY_ENDPOINT("kube-proxy/endpoint", vital(KUBE_PROXY)),
    KUBE_PROXY_READY("kube-proxy/ready", builds(KUBE_PROXY)),
    KUBE_PROXY_SETTINGS("kube-proxy/settings", builds(KUBE_PROXY)),
    KUBEADM_ETCD_SERVERS(vital(CONFIGURATION).coded(ErrorCode.NODE_PROBLEM)),
    KUBEADM_ETCD_SERVERS_STORED(vital(CONFIGURATION).coded(ErrorCode.NODE_PROBLEM)),
    KUBEADM_EXPIRED(vital(CERTIFICATES, IN_RENEWAL)),
    KUBEADM_KUBECTL_USERS(followsJoins(CONFIGURATION, IN_RENEWAL, ADDS_MASTERS).inRestore(ON_NEW_HOSTS).coded(ErrorCode.HOST_UNFIT)
            .harmless("the step changes only this cluster's entries in a kubeconfig", "write */.kube/config", "run setpriv * write-kubeconfig *")),
    KUBEADM_INIT(vital(INIT, RUNS_KUBEADM, CHANGES_NODES, SETS_KUBELET, NEEDS_ONE_AUTHORITY)),
    KUBEADM_JOIN(joins(JOIN, RUNS_KUBEADM, SETS_KUBELET)
            .harmless("the new worker gets the proxy that the others have", "write /etc/kubernetes/manifests/*.yml", "script set-endpoint")),
    KUBEADM_JOIN_CONTROL_PLANE(joins(JOIN, RUNS_KUBEADM, CHANGES_NODES, SETS_KUBELET, NEEDS_ONE_SIGNER, ADDS_MASTERS)
            .needs(EARLIER_JOINS)),
    KUBEADM_JOIN_STACKED(joins(JOIN, RUNS_KUBEADM, SETS_KUBELET, NEEDS_ONE_SIGNER, ADDS_MASTERS, CHANGES_MEMBERS)
            .needs(EARLIER_JOINS)),
    KUBEADM_RENEWED(repairs(CERTIFICATES, IN_RENEWAL, NEEDS_ONE_SIGNER, RENEWS, PREPARES_JOINS)),
    KUBELET_CERTIFICATE(vital(KUBELET).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    KUBELET_CERTIFICATE_READ(repairs(KUBELET, RENEWS).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    KUBELET_DRIVER(vital(KUBELET)), KUBELET_EXPIRED(vital(KUBELET, IN_RENEWAL).coded(ErrorCode.CERTIFICATE_PROBLEM)
            .harmless("the link is replaced only if its certificate is missing or about to expire", "run ln -sfn */pki/kubelet-server-kha.pem */pki/kubelet-server-current.pem")),
    KUBELET_FLAGS(builds(KUBELET)), KUBELET_REGISTERED(repairs(KUBELET).inRestore(NEVER)),
    KUBELET_REPORTS(repairs(KUBELET, IN_RENEWAL)), KUBELET_RUNS(vital(KUBELET)), KUBELET_POOL(builds(KUBELET, SETS_KUBELET)),
    KUBERNETES_PRESENT(vital(BINARIES)), KUBERNETES_FILES(vital(BINARIES, INSTALLS_PROGRAMS)),
    KUBERNETES_PACKAGES(vital(BINARIES, INSTALLS_PROGRAMS)
            .harmless("only the names of Kubernetes' packages are added to those that updates leave out", "script hold-packages", "write /etc/dnf/dnf.conf", "write /etc/yum.conf")),
    LEAVING_CHECKED(builds(REMOVAL).inRestore(WITHOUT_BACKUP)),
    LEAVING_DRAINED(followsJoins(REMOVAL).gives(DRAIN).inRestore(WITHOUT_BACKUP).coded(ErrorCode.DRAIN_BLOCKED)),
    LEAVING_ETCD(followsJoins(REMOVAL, CHANGES_MEMBERS).inRestore(WITHOUT_BACKUP).coded(ErrorCode.ETCD_QUORUM)),
    LEAVING_FIREWALL(followsJoins(REMOVAL)), LEAVING_PACED(followsJoins(REMOVAL).inRestore(WITHOUT_BACKUP)),
    LEAVING_ROUTES(followsJoins(REMOVAL)), LEAVING_VIP(builds(REMOVAL).inRestore(WITHOUT_BACKUP)),
    LEAVING_NODES(builds(REMOVAL, CHANGES_NODES, DELETES_NODES).needsOnly(DRAIN).inRestore(WITHOUT_BACKUP)),
    LEAVING_RESET(followsJoins(REMOVAL, RESETS_HOST).inRestore(WITHOUT_BACKUP)),
    MAINTENANCE_ALLOWED(builds(OTHER).inRestore(WITHOUT_BACKUP)),
    NETWORK_BRIDGE(repairs(NETWORK)), NETWORK_FIT(vital(NETWORK)), NETWORK_FLANNEL(builds(NETWORK)),
    NETWORK_MANIFEST(builds(NETWORK)), NETWORK_READY(builds(NETWORK)), NETWORK_RESTARTED(builds(NETWORK)
            .harmless("the network's pods only restart", "patch /apis/apps/*/daemonsets/*", "patch /apis/apps/*/deployments/*")),
    NETWORK_POLICIES(builds(NETWORK)
            .harmless("the objects are kha's, and hold no data", "patch */kha-network-policies", "delete */kha-network-policies")),
    NETWORK_POLICIES_READY(builds(NETWORK)),
    NODE_CONFIGS(repairs(CONFIGURATION).coded(ErrorCode.NODE_PROBLEM)),
    NODE_FILES(vital(CONFIGURATION, IN_RENEWAL).coded(ErrorCode.NODE_PROBLEM)
            .harmless("a power cut has left the file half written, and the network's plugin makes it again", "remove /var/lib/cni/*")),
    NODE_REWRITTEN(repairs(CONFIGURATION).coded(ErrorCode.NODE_PROBLEM)),
    NODES_LISTED(followsJoins(NODES)), NODES_ROLES(builds(NODES, DROPS_WAITS).inRestore(NEVER)),
    NODES_MARKS(followsJoins(NODES, OPENS_NODES, CHANGES_NODES)), NODES_READY(followsJoins(NODES, AWAITS_NODES)),
    PKI_ETCD_CLIENT(vital(KEYS)), PKI_ETCD_MEMBERS(vital(KEYS)), PKI_LINKED(vital(KEYS)),
    PKI_AUTHORITIES(vital(KEYS)), PKI_SERVICE_ACCOUNTS(vital(KEYS)),
    REPAIR_DRAINED(repairs(NODES, YIELDS_TO_JOINS).inRestore(DATA_UNKNOWN).coded(ErrorCode.DRAIN_BLOCKED)),
    REPAIR_ENDED(repairs(NODES, OPENS_NODES).inRestore(LEFT)),
    RBAC_ADMINS(builds(CONFIGURATION, DROPS_WAITS)
            .harmless("the binding only gets the group whose name it has", "patch /apis/rbac.*/kubeadm:cluster-admins")),
    RENEW_ALLOWED(builds(CERTIFICATES)), RENEW_CERTIFICATES(repairs(CERTIFICATES)),
    RENEW_CONTROL_PLANE(repairs(CERTIFICATES)), RENEW_NODE(repairs(CERTIFICATES)),
    RESET_DRAINED(builds(RESET, DRAINS_FOR_RESET).coded(ErrorCode.DRAIN_BLOCKED)), RESET_PACED(builds(RESET)),
    RESET_HOST(builds(RESET, RESETS_HOST)), RESET_NODES(builds(RESET, DELETES_NODES)),
    RESTORE_BEGUN(vital(RESTORE)), RESTORE_TRIED(vital(RESTORE)), RESTORE_REBUILT(vital(RESTORE)
            .harmless("the node only stops trusting a CA that the restored cluster does not have", "script restore-trust")
            .namesLosses("script rebuild", "write /etc/kubernetes/pki/*", "remove /etc/kubernetes/pki/*", "remove /var/lib/kha/restore-wiping", "remove /var/lib/kha/rotation*")),
    RESTORE_ALLOWED(vital(RESTORE, NEEDS_ONE_AUTHORITY)), RESTORE_CHECKED(vital(RESTORE, NEEDS_ONE_AUTHORITY)),
    RESTORE_COMMITTED(vital(RESTORE, NEEDS_ONE_AUTHORITY)),
    RESTORE_DONE(followsJoins(RESTORE, NEEDS_ONE_AUTHORITY, ENDS_RESTORE)),
    RESTORE_GIVEN_UP(vital(RESTORE, NEEDS_ONE_AUTHORITY)), RESTORE_KEYS(vital(RESTORE, NEEDS_ONE_AUTHORITY)
            .harmless("only those of the backup's files are written that the host lacks; they may be in any volume of the apiserver", "write *")),
    RESTORE_NOTED(vital(RESTORE, NEEDS_ONE_AUTHORITY)), RESTORE_NODES(vital(RESTORE, NEEDS_ONE_AUTHORITY)
            .harmless("the node came with the backup, and its host is gone or was installed anew", "delete /api/v1/nodes/*")),
    RESTORE_PREPARED(vital(RESTORE, NEEDS_ONE_AUTHORITY)), RESTORE_QUORUM(vital(RESTORE, NEEDS_ONE_AUTHORITY)),
    RESTORE_RESTARTED(vital(RESTORE, NEEDS_ONE_AUTHORITY)), RESTORE_SERVING(vital(RESTORE, NEEDS_ONE_AUTHORITY)),
    RESTORE_STOPPED(vital(RESTORE, NEEDS_ONE_AUTHORITY)
            .harmless("the kubelet starts these pods again, with their volumes", "script restore-pods")),
    RESTORE_SWAPPED(vital(RESTORE, REPLACES_DATA, NEEDS_ONE_AUTHORITY)),
    RESTORE_UNDONE(vital(RESTORE, NEEDS_ONE_AUTHORITY)),
    ROTATION_JOINED(repairs(ROTATION, ADDS_MASTERS)), ROTATION_KEYS(repairs(ROTATION)
            .harmless("without its markers, a stage repeats its work on the host", "remove /var/lib/kha/rotation-*")
            .harmless("a host of this cluster that is no node yet gets the keys of its running masters", "write /etc/kubernetes/pki/*")),
    RUNTIME_ACCESS(builds(RUNTIME)), RUNTIME_ACCESS_CHANGED(builds(RUNTIME, SETS_SOURCES, NEEDS_NODE_FILES).givesOnly()),
    RUNTIME_DOCKER_PROXY(maintains(RUNTIME, YIELDS_TO_JOINS)), RUNTIME_IPC(builds(RUNTIME)),
    RUNTIME_PROGRAMS(builds(RUNTIME)), RUNTIME_READY(vital(RUNTIME)), RUNTIME_SETTINGS(builds(RUNTIME)),
    RUNTIME_SETTINGS_USED(builds(RUNTIME)),
    SETTINGS_ADDONS(configures(CONFIGURATION)
            .harmless("kubeadm makes only the objects that are missing", "script put-back-addon")),
    SETTINGS_DROPPED_FILES(maintains(CONFIGURATION).inRestore(LEFT)
            .harmless("a copy and its line in the list go only after the file has been restored from it", "remove /var/lib/kha/originals-*", "write /var/lib/kha/originals", "remove /var/lib/kha/originals")
            .namesLosses("run rm -rf /etc/kubernetes/files/*", "remove *")),
    SETTINGS_ENDPOINT(vital(CONFIGURATION).gives(NEW_ENDPOINT)),
    SETTINGS_FILES(vital(CONFIGURATION, PLACES_FILES_OF_FLAGS).coded(ErrorCode.DRIFT)),
    SETTINGS_FORMER_VIP(builds(CONFIGURATION).needs(READY_ADDONS).givesOnly()),
    SETTINGS_KUBELET_CERTIFICATE(configures(CONFIGURATION, NEEDS_NODE_FILES).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    SETTINGS_KUBELETS_KNOWN(builds(CONFIGURATION).inRestore(NEVER).coded(ErrorCode.CERTIFICATE_PROBLEM)),
    SETTINGS_NOTED(repairs(CONFIGURATION, ADDS_MASTERS)), SETTINGS_RECOVERED(vital(CONFIGURATION)),
    SETTINGS_STORED(vital(CONFIGURATION).inRestore(NEVER)
            .harmless("the ConfigMaps only get settings that the nodes run with, and the validity of future certificates", "patch */kube-system/configmaps/kubeadm-config", "patch */kube-system/configmaps/kubelet-config*")),
    SETTINGS_ADDRESS(vital(CONFIGURATION, SETS_KUBELET)),
    SETTINGS_CONTROL_PLANE(configures(CONFIGURATION, NEEDS_ONE_AUTHORITY, SETS_CONTROL_PLANE)
            .namesLosses("run rm -rf /var/lib/kha/settings/files-before")),
    SETTINGS_ISSUER(configures(CONFIGURATION)
            .harmless("the file only gets a further flag", "write /etc/systemd/system/kube-apiserver.service", "write /etc/kubernetes/apiserver")),
    SETTINGS_KUBELET(configures(CONFIGURATION, SETS_KUBELET)
            .harmless("only values go that the definition had and now changes", "write /etc/default/kubelet", "write /etc/sysconfig/kubelet")),
    SETTINGS_KUBELET_STATE(builds(CONFIGURATION, SETS_KUBELET, YIELDS_TO_JOINS, NEEDS_ONLY_QUORUM).inRestore(NEVER)),
    SMOKE_APPLICATION(builds(OTHER).coded(ErrorCode.ADDON_PROBLEM)
            .harmless("the objects are kha's", "patch /api/v1/namespaces/kha-smoke", "patch */namespaces/kha-smoke/*/kha-smoke")),
    SNAPSHOT_RESTORE_AWAITED(vital(SNAPSHOT)), SNAPSHOT_ROTATION(builds(SNAPSHOT)), SNAPSHOT_RESTORE(vital(SNAPSHOT)
            .harmless("only the pieces of interrupted snapshots are deleted", "script snapshot-rescue")),
    SNAPSHOT_ROTATION_AWAITED(builds(SNAPSHOT)), SNAPSHOT_UPGRADE(builds(SNAPSHOT).inRestore(AFTER_SWAP)),
    SNAPSHOT_UPGRADE_AWAITED(builds(SNAPSHOT).inRestore(AFTER_SWAP)),
    STACKED_DEAD_MEMBERS(repairs(ETCD, CHANGES_MEMBERS).gives(EARLIER_JOINS, NEW_NODES)),
    STACKED_FLAGS(maintains(ETCD, NEEDS_NODE_FILES).inRestore(LEFT).coded(ErrorCode.INVALID_DEFINITION)),
    STACKED_FLAGS_STORED(maintains(ETCD).inRestore(ON_NEW_HOSTS)), STACKED_HEALTHY(followsJoins(ETCD, ADDS_MASTERS)),
    STACKED_IDENTITY(followsJoins(ETCD, ADDS_MASTERS)), STACKED_KIND(vital(ETCD).coded(ErrorCode.UNSAFE_CHANGE)),
    STACKED_NEXT_ETCD(builds(ETCD).inRestore(NEVER)),
    SYSTEM_MODULES(builds(OS)), SYSTEM_PACKAGES(builds(OS)),
    SYSTEM_PORTS(builds(OS)), SYSTEM_SERVICES(builds(OS)),
    SYSTEM_SYSCTL(builds(OS)
            .harmless("the definition names the setting, and kha notes its earlier value", "sysctl *", "script sysctl-back")),
    TIMER_SET(builds(TIMER, SETS_TIMER)), TIMER_TRIED(builds(TIMER)),
    UPGRADE_ADDONS(builds(UPGRADE, PREPARES_JOINS).inRestore(NEVER)),
    UPGRADE_ADDONS_SPARED(builds(UPGRADE).inRestore(NEVER)),
    UPGRADE_CONTAINERD(maintains(RUNTIME, YIELDS_TO_JOINS, KEEPS_STATIC_PODS, REPLACES_RUNTIME, NEEDS_ONLY_QUORUM)
            .coded(ErrorCode.UNSAFE_CHANGE)),
    UPGRADE_HOST(maintains(UPDATE, YIELDS_TO_JOINS)),
    UPGRADE_IMAGES(builds(IMAGES, PREPARES_JOINS).inRestore(NEVER).coded(ErrorCode.UNSAFE_CHANGE)),
    UPGRADE_KUBELET_FLAGS(builds(UPGRADE).inRestore(NEVER).coded(ErrorCode.INVALID_DEFINITION)),
    UPGRADE_RUNTIME(maintains(RUNTIME, YIELDS_TO_JOINS, REPLACES_RUNTIME, NEEDS_ONLY_QUORUM)
            .coded(ErrorCode.UNSAFE_CHANGE)),
    UPGRADE_CONTROL_PLANE(maintains(UPGRADE, SETS_VERSION, NEEDS_ONE_AUTHORITY, PREPARES_JOINS)
            .gives(VERSION).coded(ErrorCode.VERSION_SKEW)),
    UPGRADE_DEAD_NODES(builds(UPGRADE, DELETES_NODES).inRestore(NEVER).coded(ErrorCode.UNSAFE_CHANGE)
            .harmless("the master is dead, and the definition has another host in its place; leaving/nodes names what goes with it", "delete /api/v1/nodes/*")),
    UPGRADE_KUBELET(maintains(UPGRADE, CHANGES_NODES, INSTALLS_PROGRAMS, NEEDS_ONE_AUTHORITY, YIELDS_TO_JOINS, NEEDS_ONLY_QUORUM)
            .coded(ErrorCode.VERSION_SKEW)
            .harmless("the file only loses flags of kubeadm with which the new kubelet would not start", "write /var/lib/kubelet/kubeadm-flags.env")),
    // Each add-on has steps of its own: see ofAddon.
    CHART("chart", installs(ADDON, CREATES_OBJECTS)),
    CHART_OBJECTS("chart-objects", installs(ADDON, REVERTS_EDITS).givesOnly(OWN_OBJECTS)),
    CHART_READY("chart-ready", installs(ADDON).needs(OWN_OBJECTS).givesOnly(READY_ADDONS)),
    CHART_RENDERED("chart-rendered", installs(ADDON)),
    CHART_REPAIRED("chart-repaired", installs(ADDON, CREATES_OBJECTS)
            .harmless("only objects that are missing are made", "script helm-repair")),
    MANIFESTS("manifests", installs(ADDON, CREATES_OBJECTS)),
    MANIFESTS_KINDS("manifests-kinds", installs(ADDON)),
    MANIFESTS_OBJECTS("manifests-objects", installs(ADDON, CREATES_OBJECTS, REVERTS_EDITS).givesOnly(OWN_OBJECTS)),
    MANIFESTS_READY("manifests-ready", installs(ADDON).needs(OWN_OBJECTS).givesOnly(READY_ADDONS)),
    // Each stage of a rotation has steps of its own: see in.
    STAGE_ALLOWED(builds(ROTATION)), STAGE_BEGUN(builds(ROTATION)), STAGE_CLUSTER_CA(builds(ROTATION)),
    STAGE_FRONT_PROXY_CA(builds(ROTATION)), STAGE_ETCD_CA(builds(ROTATION)), STAGE_SERVICE_ACCOUNTS(builds(ROTATION)),
    STAGE_SIGNING(builds(ROTATION)), STAGE_CERTIFICATES(builds(ROTATION)), STAGE_TOKENS(builds(ROTATION)),
    STAGE_ETCD(builds(ROTATION)), STAGE_CONTROL_PLANE(builds(ROTATION)), STAGE_NODES(builds(ROTATION)),
    STAGE_PROVEN(builds(ROTATION)), STAGE_OBJECTS(builds(ROTATION)), STAGE_PODS_LISTED(builds(ROTATION)),
    STAGE_TIMER(builds(ROTATION)), STAGE_DONE(builds(ROTATION)), STAGE_PODS(builds(ROTATION)
            .namesLosses("patch /apis/apps/*")),
    STAGE_CLEARED(builds(ROTATION)), STAGE_OVER(builds(ROTATION));
    // spotless:on

    private static final Map<String, StepId> BY_ID = Stream.of(values())
            .takeWhile(step -> step != CHART)
            .collect(Collectors.toUnmodifiableMap(StepId::id, step -> step));

    private final String id;

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its lists
    private final Declaration declared;

    StepId(Declaration declared) {
        this.id = word(name().replaceFirst("_", "/"));
        this.declared = declared;
    }

    /** For an id whose group has several words. */
    StepId(String id, Declaration declared) {
        this.id = id;
        this.declared = declared;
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

    public Declaration declared() {
        return declared;
    }

    boolean has(Trait trait) {
        return declared.traits().contains(trait);
    }
}
