package io.kha.internal.remedy;

import io.kha.Cluster;
import io.kha.Fix;
import io.kha.Wording;
import io.kha.step.Fleet;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A call or a setting that a message names: as Java, and as the command or a definition's file has it. The form is chosen where the
 * message is made, so that no finished text is searched. It must not get into an operation, which is the same for both forms.
 *
 * <p>{@code %s} stands for an argument. A collection becomes a list of names, and the command writes a constant in lower case.
 *
 * <p>As a part of a {@link Remedies}, a constant is also the action that {@link Actions} gives it. {@code in} gives only the words, for a mention.
 *
 * @hidden
 */
public enum Remedy {
    // Operations
    PLAN("kha.plan(cluster)", "`kha plan`"),
    APPLY("kha.plan(cluster)", "`kha apply`"),
    NEW_PLAN("a new plan of kha.plan(cluster)", "the definition again"),
    RETRY("plan again", "plan again"),
    PLAN_ABSENT("kha.plan(cluster, Absent.hosts(name))", "`kha apply --absent NAME`"),
    PLAN_WITHOUT("plan(cluster, Absent.hosts(%s))", "--absent %s"),
    STAGES("plan and apply each of kha.stages(cluster)", "run `kha apply` without a saved plan"),
    HOLD(".holdVersion(..) or .holdWorkers(..)", "`holdVersion` or `holdWorkers`"),
    ACCEPT_PDBS(".maintenance(m -> m.acceptPdbs(List.of(%s)))", "`maintenance: {acceptPdbs: [%s]}`"),
    MERGE_SETTINGS("give the cluster the settings `%s`", "merge `%s` into the definition"),
    ACCEPT_LOSSES("plan = plan.acceptingLosses(%s);", "--accept-loss %s"),
    ACCEPT_ALL_LOSSES("plan = plan.acceptingAllLosses(\"%s\");", "--confirm %s"),
    NO_HANDOVER("Ssh.withoutHandover()", "--no-handover"),
    SAVE_PLAN("Plan.toJson", "kha plan --out"),
    TAKE_OVER("Kha.takeOver", "kha take-over"),
    TAKE_OVER_AGAIN("call takeOver again", "run `kha take-over` again"),
    ADOPT("kha.adopt(master)", "`kha adopt MASTER`"),
    ACCESS("kha.access(cluster)", "`kha kubeconfig FILE`"),
    ANY_ACCESS("kha.access", "`kha kubeconfig`"),
    CERTIFICATES("kha.certificates", "`kha status`"),
    STATUS_CERTIFICATES("status(cluster).certificates()", "`kha status`"),
    DIAGNOSE("kha.diagnose(cluster, file)", "`kha diagnose FILE`"),
    BACKUP_FROM("kha.backup(cluster, backup, \"%s\")", "`kha backup FILE --survivor %s`"),
    BACKUP_FROM_ANY("kha.backup", "`kha backup --survivor`"),
    BACKUP_KEY("Backup.at(file).encrypted(passphrase)", "--encryption-key FILE"),
    SNAPSHOTS("kha.snapshots(cluster)", "`kha snapshots`"),
    COPY_SNAPSHOT("kha.copy(cluster, snapshot, backup)", "`kha backup FILE --snapshot HOST:NAME`"),
    RESTORE("kha.planRestore(cluster, backup)", "`kha restore FILE`"),
    RESTORE_WITHOUT("planRestore(cluster, backup, Absent.hosts(%s))", "--absent %s"),
    RESTORE_UNREAD("call planRestore(cluster, backup) first, then apply the plan", "run `kha restore FILE`"),
    UNDO_RESTORE("kha.planUndoRestore(cluster)", "`kha restore --undo`"),
    UNDO_AGAIN("call planUndoRestore again", "run `kha restore --undo` again"),
    RENEW("kha.planRenewal(cluster)", "`kha renew`"),
    RENEW_WITHOUT("planRenewal(cluster, Absent.hosts(%s))", "`kha renew --absent %s`"),
    ROTATE("kha.planRotation", "`kha rotate`"),
    ROTATE_STAGE("kha.planRotation(cluster, Rotation.%s)", "`kha rotate %s`"),
    ROTATE_KEYS("kha.planRotation(cluster, Rotation.%s, keys)", "`kha rotate %s KEY..`"),
    RESET_HOST("planHostReset(cluster, \"%s\")", "`kha reset %s`"),
    RESET_HOSTS("planHostReset", "`kha reset HOST`"),
    RESET("kha.planReset(cluster)", "`kha reset --cluster`"),
    RESET_CLUSTER("planReset", "`kha reset --cluster`"),
    RESET_WITHOUT("planReset(cluster, Absent.hosts(%s))", "`kha reset --cluster --absent %s`"),
    BUNDLE_ARCHITECTURES(".architectures(..)", "`kha bundle --arch`"),
    BUNDLE_IMAGE(".image(..)", "--image"),
    BUNDLE_HELM(".helm(..)", "--helm"),
    OTHER_CACHE("use another cache directory", "name another directory with --cache"),
    SECRETS(", or provide them with Definition.read(file, name -> ...)", ""),

    // What an operator does in an incident
    REACH("make %s reachable", "make %s reachable"),
    KEEP_OFF("keep the lost hosts powered off", "keep the lost hosts powered off"),
    FIX_LOGIN("check the user and the key", "check the user and the key"),
    REPAIR_DISK("repair or replace the disk", "repair or replace the disk"),
    ALLOW_EVICTION("let the PDB allow an eviction", "let the PDB allow an eviction"),
    MAKE_ROOM("fix what prevents the pods from running", "fix what prevents the pods from running"),
    GIVE_KEYS("define the encryption keys again", "define the encryption keys again"),
    AS_IN_BACKUP("change the definition to match the backup", "change the definition to match the backup"),
    WITHOUT_CHANGE("apply the definition without that change", "apply the definition without that change"),
    ADD_MASTER("add a master", "add a master"),
    FORGET("delete %s from the definition", "delete %s from the definition"),
    KEEP_MASTERS("move %s from .leaving(..) back to .masters(..)", "move %s from `leaving` back to `masters`"),
    END_REPAIR("remove %s from .outForRepair(..)", "remove %s from `outForRepair`"),
    SET_ENDPOINT("with the endpoint %s", "with the endpoint %s"),
    SET_VERSION(".kubernetes(\"%s\")", "`kubernetes: %s`"),

    // SSH authentication
    USER("Ssh.as in the program", "`ssh: {user: NAME}`"),
    OTHER_USER(
            "log in with Ssh.as(\"%1$s\"), or give the cluster .ssh(s -> s.user(\"%1$s\"))",
            "pass `--user %1$s`, or write `ssh: {user: %1$s}` in the definition"),
    PASSWORDS("to Ssh in the program", "in KHA_SSH_PASSWORD, KHA_SSH_PASSPHRASE or KHA_SUDO_PASSWORD"),
    SUDO("Ssh.as(user), which uses sudo", "--user NAME"),
    SUDO_PASSWORD("set one", "set KHA_SUDO_PASSWORD"),
    CREDENTIALS(
            "a .key(..), an .agent(..) or a .password(..)", "--key FILE, start an ssh-agent, or set KHA_SSH_PASSWORD"),
    KEY(".key(..)", "--key"),
    KEY_ITSELF("with .key(Secret.of(..))", "in a file, with --key FILE"),
    PASSPHRASE("with .passphrase(..)", "in KHA_SSH_PASSPHRASE"),
    NO_PASSPHRASE("remove .passphrase(..)", "unset KHA_SSH_PASSPHRASE"),
    NO_SSH_PASSWORD("remove .password(..)", "unset KHA_SSH_PASSWORD"),
    HOST_KEYS(".unknownHostKeys(..)", "`kha host-keys`"),
    AGENT(" and give .agent(..)", ""),
    PIN(".pin(\"%s\", \"%s\")", "--pin %s=%s"),
    KNOWN_HOSTS(".knownHosts(..)", "--known-hosts FILE"),
    SSH_CONFIG(".config(..)", "--ssh-config FILE"),
    CONNECT_TIMEOUT(".connectTimeout(..)", "--connect-timeout SECONDS"),
    SYSTEM_SSH("Ssh.system()", "--system-ssh"),
    PASSWORDS_AND_JUMPS(
            "set passwords and jump hosts in Ssh",
            "set KHA_SSH_PASSWORD and KHA_SUDO_PASSWORD, and name jump hosts in `ssh.jump`"),
    REACHED_AT("tell Ssh where to reach it: .reachedAt(\"%s\", \"%s\")", "give it `ssh: {address: \"%2$s\"}`"),

    // Settings that plans and operations name
    LEAVING(".leaving(..)", "`leaving`"),
    OUT_FOR_REPAIR(".outForRepair(..)", "`outForRepair`"),
    HOST("Host.of(\"%s\", \"%s\")", "{name: %s, address: \"%s\"}"),
    HOST_ADDRESS("Host.of(\"%1$s\", address), in YAML {name: %1$s, address: ..}", "{name: %s, address: ..}"),
    NODE_HOST("Host.of(\"%s\", \"%s\")", "`{name: %s, address: \"%s\"}`"),
    NODE_PREFIX(".nodePrefix(..)", "`nodePrefix`"),
    MTU(".mtu(..)", "`network.mtu`"),
    DNS_UPSTREAM(".dns(d -> d.upstream(..))", "`dns.upstream`"),
    APISERVER_PROXY(".kubeadm(k -> k.apiserverProxy(true))", "`kubeadm: {apiserverProxy: true}`"),
    VIP_INTERFACE("Endpoint.vip(address).on(name)", "`endpoint.on`"),
    INTERFACE(".on(name)", "`endpoint.on`"),
    SET_NODE_PROXY(".endpoint(Endpoint.nodeProxy())", "`endpoint: nodeProxy`"),
    NGINX_PACKAGED(".nginx(n -> n.packaged())", "`nginx: {mode: packaged}` in `endpoint`"),
    ETCD_IMAGE(".etcd(Etcd.external().image(\"%s\"))", "`etcd: {image: \"%s\"}`"),
    ETCD_PROGRAMS(".etcd(Etcd.external().programs(folder))", "`etcd: {programs: DIR}`"),
    ETCD_DATA(".etcd(Etcd.external().dataDir(..))", "`etcd: {dataDir: DIR}`"),
    SET_ETCD_MODE(".etcd(Etcd.external().%s())", "`etcd: {mode: %s}`"),
    ETCD_FLAG("Etcd.%s().extraArgs(Map.of(\"%s\", \"%s\"))", "`extraArgs: {%2$s: %3$s}` in `etcd`"),
    ETCD_PEER_PORT(".peerPort(..)", "`etcd.peerPort`"),
    DEFINE_EXTERNAL("define Etcd.external()", "remove `existing` or `stacked` from `etcd`"),
    DEFINE_STACKED("define Etcd.stacked()", "write `etcd: {stacked: true}`"),
    EXISTING_ETCD("Etcd.existing(..)", "`etcd.existing`"),
    ETCD_CREDENTIALS("Etcd.existing(e -> e.credentials(authority, certificate, key))", "in `etcd.existing`"),
    PROGRAMS_FOLDER(".programs(Programs.folder(..))", "`programs: {folder: DIR}`"),
    PROGRAMS_APT(".programs(Programs.apt())", "no `programs` at all"),
    PROGRAMS_ARCHIVE("Programs.archive(..)", "`programs: {archive: FILE}`"),
    PROGRAMS_PRESENT("Programs.present()", "`programs: present`"),
    CGROUPS_V1(
            ".kubeadm(k -> k.kubelet(Map.of(\"failCgroupV1\", false)).ignorePreflight(\"SystemVerification\"))",
            "`kubeadm: {kubelet: {failCgroupV1: false}, ignorePreflight: [SystemVerification]}`"),
    SELINUX_PERMISSIVE(".system(s -> s.selinuxPermissive())", "`system: {selinuxPermissive: true}`"),
    IGNORE_PREFLIGHT(".kubeadm(k -> k.ignorePreflight(\"%s\"))", "`kubeadm: {ignorePreflight: [%s]}`"),
    KUBEADM_TIMEOUT(".kubeadm(k -> k.timeout(Duration.ofMinutes(%s)))", "`kubeadm: {timeout: %sm}`"),
    EXTRA_VOLUMES(".kubeadm(k -> k.extraVolumes(..))", "`kubeadm.extraVolumes`"),
    SIGNED_IN(".binaries(Binaries.units().signedIn(folder))", "`binaries: {signedIn: DIR}`"),
    CLUSTER_CA(".pki(p -> p.clusterCa(..))", "`pki.clusterCa`"),

    // Settings that only the checks of a definition name
    ANY_VIP("Endpoint.vip(..)", "endpoint: {vip: ...}"),
    APT_KEY(
            "set .programs(Programs.apt(a -> a.key(Path.of(\"kubernetes.asc\"))))",
            "write programs: {apt: {key: {file: kubernetes.asc}}}"),
    CONTAINERD(".runtime(ContainerRuntime.containerd())", "runtime: containerd"),
    DOCKER(".runtime(ContainerRuntime.docker())", "runtime: docker"),
    DOWNLOADS(".downloads(d -> d)", "downloads: {}"),
    DOWNLOAD_VERSION(".downloads(d -> d.version(\"%s\", \"%s\"))", "downloads: {versions: {%s: %s}}"),
    DUAL_STACK(".dualStack(..)", "dualStack"),
    ETCD_CONTAINER("Etcd.external().container()", "etcd: {mode: container}"),
    ETCD_HOSTS(".etcd(Etcd.external(a, b, c))", "etcd: {members: [a, b, c]}"),
    ETCD_SETTINGS(
            "the supported settings are .dataDir(..), .clientPort(..), .peerPort(..) and .members(..)",
            "the supported settings are etcd.dataDir, etcd.clientPort, etcd.peerPort and etcd.members"),
    ETCD_UNIT("Etcd.external().unit()", "etcd: {mode: unit}"),
    ENFORCE_POLICIES("Cni.enforcePolicies(true)", "`network: {enforcePolicies: true}`"),
    POLICY_IMAGE("Cni.policyImage(..)", "`network.policyImage`"),
    FLANNEL("Cni.flannel(..)", "network: {flannel: ...}"),
    HELM("Addons.helm(Path.of(\"linux-amd64/helm\"))", "addons: {helm: linux-amd64/helm}"),
    HOST_NAME("Host.of(name, dnsName)", "{name: .., address: ..}"),
    HOST_PORT("Host.of(\"%s\").port(%s)", "{address: %3$s, port: %2$s}"),
    HOST_RANGE("Hosts.range(first, count)", "\"%s\""),
    MASTERS(".masters(\"10.0.0.11\", ...)", "masters: [10.0.0.11, ...]"),
    MASTERS_RUN_PODS(".mastersRunPods(true)", "mastersRunPods: true"),
    MAX_PODS(".extraArgs(Component.KUBELET, Map.of(\"max-pods\", \"50\"))", "extraArgs: {kubelet: {max-pods: 50}}"),
    NETWORK_CHART("Cni.chart(..)", "network: {chart: ..., podSubnet: ...}"),
    INVENTORY_GROUPS(
            ".mastersFrom(group).workersFrom(group)", "`kha init --inventory FILE --masters GROUP --workers GROUP`"),
    NETWORK_CILIUM("Cni.cilium(..)", "network: {cilium: ..., podSubnet: ...}"),
    NETWORK_CALICO("Cni.calico(..)", "network: {calico: ..., podSubnet: ...}"),
    NGINX_CONTAINER(".nginx(n -> n.container())", "nginx: {mode: container}"),
    NODE_PROXY("Endpoint.nodeProxy()", "endpoint: nodeProxy"),
    NOT_EXISTING("use Etcd.external()", "remove the key `etcd.existing`"),
    NOT_STACKED("use Etcd.external()", "remove the key `etcd.stacked`"),
    OTHER_PROGRAMS(
            "Programs.folder(..), archive(..), present() or apt(a -> a.uri(..))",
            "programs: present, or set folder, archive or apt.uri under programs"),
    PACKAGE_VERSION(
            "set .kubernetes(\"%s\"), and the package version in Programs.apt(a -> a.version(..))",
            "write kubernetes: %s, and the package version as version beneath programs: apt:"),
    POD_SECURITY("Hardening.cis().podSecurity(..).exempt(..)", "hardening: {cis: {podSecurity: ..., exempt: [...]}}"),
    PROGRAMS_WITHOUT_APT(
            "Programs.folder(..), archive(..) or present()", "programs: {folder: ...}, {archive: ...} or present"),
    PROVIDER_ID(".providerId(host, id)", "providerId: {HOST: ID}"),
    REGISTRY_LOGIN(".login(host, user, password)", "images: {login: ...}"),
    REPOSITORY(".images(i -> i.repository(..))", "images: {repository: ...}"),
    SECOND_ADDRESS(".address(\"%s\", ...)", "%s: ..."),
    SECRET_FILE("ConfigFile.secret(..)", "{secret: {file: PATH}}"),
    FILE_MODE(
            "add .mode(\"0600\") to the ConfigFile if only root reads it; or else .mode(\"0644\") or .asPublic()",
            "add mode: \"0600\" to the file's entry if only root reads it; or else mode: \"0644\" or public: true"),
    ENCRYPT_BACKUP(
            "use Backup.to(out).encrypted(key); or Backup.to(out).unencrypted() if you protect the stream yourself",
            "run `kha backup - --encryption-key FILE`; or add --unencrypted if you protect the output yourself"),
    SETTER("call", "key"),
    SET_ARCHIVE(".programs(Programs.archive(..))", "programs: {archive: ...}"),
    SET_DUAL_STACK(".dualStack(DualStack.of(..))", "dualStack"),
    SET_FLANNEL(".network(Cni.flannel(\"10.244.0.0/16\"))", "network: {flannel: 10.244.0.0/16}"),
    SET_PRESENT(".programs(Programs.present())", "programs: present"),
    SET_VIP(".endpoint(Endpoint.vip(\"10.0.0.10\"))", "endpoint: {vip: 10.0.0.10}"),
    USER_AND_PASSWORD(".user(..) and .password(..)", "user and password"),
    VERSION(".kubernetes(\"1.37.4\")", "kubernetes: 1.37.4"),
    VIP_PREFIX("Endpoint.vip(\"%s/%s\")", "vip: %s/%s");

    private final String java;
    private final String command;

    Remedy(String java, String command) {
        this.java = java;
        this.command = command;
    }

    /** Returns the words and the action. */
    public Remedies of(Object... arguments) {
        return Remedies.of(new Remedies.Named(this, List.of(arguments)), Actions.of(this, List.of(arguments)));
    }

    /** Returns the words, and the action for these hosts. */
    public Remedies on(Object hosts) {
        return of(hosts).on(hosts);
    }

    /** Returns the action in other words. */
    public Remedies as(String words) {
        return of().as(words);
    }

    /** Tells to carry out an operation: a program gets a plan from its call, and the command also applies it. */
    public Remedies run(Object... arguments) {
        return Remedies.of(new Remedies.Words("apply the plan of ", "run "), of(arguments));
    }

    /** Whether an action is this constant's, with any hosts. Only for a constant whose arguments are hosts. */
    public boolean is(Fix.Action action) {
        return Actions.of(this, List.of()).equals(Actions.on(action, List.of()));
    }

    /** Returns the words without the action. */
    public Remedies mention(Object... arguments) {
        return Remedies.of(new Remedies.Named(this, List.of(arguments)));
    }

    /** Returns the form for this wording. */
    public String in(Wording wording, Object... arguments) {
        return filled(wording == Wording.JAVA ? java : command, wording, arguments);
    }

    /** Returns the form for whoever has given this cluster. */
    public String in(Cluster cluster, Object... arguments) {
        return in(cluster.wording(), arguments);
    }

    /** Returns the form for whoever has given the fleet's cluster. */
    public String in(Fleet fleet, Object... arguments) {
        return in(fleet.cluster(), arguments);
    }

    /** Returns a setting for the problems of a definition's file, which quote no keys. */
    public String inDocument(Object... arguments) {
        return filled(command.replace("`", ""), Wording.COMMAND, arguments);
    }

    /** The words of {@link #inDocument}, and the action. */
    public Remedies ofDocument(Object... arguments) {
        return of(arguments).as("").and(typed(inDocument(arguments), arguments));
    }

    /** Marks the words as something to type, if this form is a whole command or setting. */
    Object typed(String words, Object... arguments) {
        return command.matches("`[^` ]+ [^`]+`|\\w+: (\\S+|[{\\[].*[}\\]])")
                ? Remedies.Lines.typed(words, inDocument(arguments))
                : words;
    }

    /** Returns a constant, such as a stage or a key of a rotation, as whoever has given the fleet's cluster writes it. */
    public static String spelled(Enum<?> constant, Fleet fleet) {
        return filled("%s", fleet.cluster().wording(), new Object[] {constant});
    }

    private static String filled(String form, Wording wording, Object[] arguments) {
        return form.formatted(Stream.of(arguments)
                .map(each -> wording == Wording.JAVA ? forJava(each) : forCommand(each))
                .toArray());
    }

    private static Object forJava(Object argument) {
        return argument instanceof Collection<?> names
                ? names.stream()
                        .map(name -> name.equals("..") ? ".." : "\"" + name + '"')
                        .collect(Collectors.joining(", "))
                : argument;
    }

    static Object forCommand(Object argument) {
        if (argument instanceof Collection<?> names) {
            return names.stream().map(Object::toString).collect(Collectors.joining(","));
        }
        return argument instanceof Enum<?> constant
                ? constant.name().toLowerCase(Locale.ROOT).replace('_', '-')
                : argument;
    }
}
