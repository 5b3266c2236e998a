package io.kha.internal.remedy;

import io.kha.Fix.Action;
import io.kha.Host;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.SecretRule;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What each {@link Remedy} means to a program. Ids and the names of arguments are stable, and listed in the reference of JSON. */
final class Actions {
    private Actions() {}

    static Action of(Remedy remedy, List<Object> arguments) {
        Object first = arguments.isEmpty() ? List.of() : arguments.get(0);
        var text = Remedy.forCommand(first).toString();
        return switch (remedy) {
            case PLAN -> call("plan");
            case APPLY, NEW_PLAN, PLAN_ABSENT -> call("apply");
            case STAGES -> call("apply-stages");
            case RETRY, PLAN_WITHOUT, RESTORE_WITHOUT ->
                Action.of(Action.CALL, "retry", names(first), Map.of("plan", "new"));
            case ACCEPT_LOSSES -> Action.of(Action.CALL, "accept-losses", List.of(), Map.of("kinds", text));
            case ACCEPT_ALL_LOSSES -> Action.of(Action.CALL, "accept-losses", List.of(), Map.of("cluster", text));
            case TAKE_OVER, TAKE_OVER_AGAIN -> call("take-over");
            case ADOPT -> call("adopt");
            case DIAGNOSE -> call("diagnose");
            case CERTIFICATES, STATUS_CERTIFICATES -> call("status");
            case ACCESS, ANY_ACCESS -> call("kubeconfig");
            case SNAPSHOTS -> call("snapshots");
            case COPY_SNAPSHOT -> call("copy-snapshot");
            case BACKUP_FROM, BACKUP_FROM_ANY -> on(call("backup-survivor"), first);
            case RESTORE, RESTORE_UNREAD -> call("restore");
            case UNDO_RESTORE, UNDO_AGAIN -> call("undo-restore");
            case RENEW, RENEW_WITHOUT -> on(call("renew"), first);
            case ROTATE -> call("rotate");
            case ROTATE_STAGE, ROTATE_KEYS -> Action.of(Action.CALL, "rotate", List.of(), Map.of("stage", text));
            case RESET_HOST, RESET_HOSTS -> on(call("reset-hosts"), first);
            case RESET, RESET_CLUSTER, RESET_WITHOUT -> on(call("reset-cluster"), first);

            case LEAVING -> edit("move-hosts", "leaving");
            case OUT_FOR_REPAIR -> edit("add-hosts", "outForRepair");
            case END_REPAIR -> on(edit("remove-hosts", "outForRepair"), first);
            case FORGET -> on(edit("remove-hosts", ""), first);
            case HOST -> Action.of(Action.EDIT, "rename-host", List.of(), Map.of("name", text));
            case KEEP_MASTERS -> on(edit("move-hosts", "masters"), first);
            case ADD_MASTER, MASTERS -> edit("add", "masters");
            case ACCEPT_PDBS -> edit("add", "maintenance.acceptPdbs", json(names(first)));
            case IGNORE_PREFLIGHT -> edit("add", "kubeadm.ignorePreflight", json(names(first)));
            case MERGE_SETTINGS -> text.contains(SecretRule.MASK) ? edit("merge", "") : edit("merge", "", text);
            case SET_VERSION -> set("kubernetes", text);
            case DOWNLOAD_VERSION ->
                set("downloads.versions." + text, arguments.get(1).toString());
            case CONTAINERD -> set("runtime", "containerd");
            case DOCKER -> set("runtime", "docker");
            case ETCD_UNIT -> set("etcd.mode", "unit");
            case DOWNLOADS -> set("downloads", Map.of());
            case SET_NODE_PROXY, NODE_PROXY -> set("endpoint", "nodeProxy");
            case NGINX_PACKAGED -> set("endpoint.nginx.mode", "packaged");
            case APISERVER_PROXY -> set("kubeadm.apiserverProxy", true);
            case KUBEADM_TIMEOUT -> set("kubeadm.timeout", text + "m");
            case ETCD_IMAGE -> set("etcd.image", text);
            case SET_ETCD_MODE -> set("etcd.mode", text);
            case ETCD_FLAG ->
                set("etcd.extraArgs." + arguments.get(1), arguments.get(2).toString());
            case DEFINE_STACKED -> set("etcd.stacked", true);
            case PROGRAMS_PRESENT, SET_PRESENT -> set("programs", "present");
            case PROGRAMS_APT -> edit("remove", "programs");
            case SELINUX_PERMISSIVE -> set("system.selinuxPermissive", true);
            case CGROUPS_V1 ->
                edit("merge", "kubeadm", "{kubelet: {failCgroupV1: false}, ignorePreflight: [SystemVerification]}");
            case VERSION -> edit("set", "kubernetes");
            case SET_VIP -> edit("set", "endpoint.vip");
            case SET_FLANNEL, NETWORK_CILIUM -> edit("set", "network");
            case SET_DUAL_STACK -> edit("set", "dualStack");
            case HELM -> edit("set", "addons.helm");
            case GIVE_KEYS -> edit("set", "kubeadm.encryptionKeys");
            case ENFORCE_POLICIES -> set("network.enforcePolicies", true);
            case MTU -> edit("set", "network.mtu");
            case DNS_UPSTREAM -> edit("set", "dns.upstream");
            case VIP_INTERFACE, INTERFACE -> edit("set", "endpoint.on");
            case DEFINE_EXTERNAL -> edit("set", "etcd");
            case ETCD_PROGRAMS -> edit("set", "etcd.programs");
            case ETCD_DATA -> edit("set", "etcd.dataDir");
            case ETCD_PEER_PORT -> edit("set", "etcd.peerPort");
            case EXISTING_ETCD, ETCD_CREDENTIALS -> edit("set", "etcd.existing");
            case PROGRAMS_FOLDER, PROGRAMS_ARCHIVE, SET_ARCHIVE -> edit("set", "programs");
            case EXTRA_VOLUMES -> edit("set", "kubeadm.extraVolumes");
            case SIGNED_IN -> edit("set", "binaries.signedIn");
            case CLUSTER_CA -> edit("set", "pki.clusterCa");
            case SET_ENDPOINT -> Action.of(Action.MANUAL, "use-endpoint", List.of(), Map.of("address", text));

            case REACH -> on(manual("make-reachable"), first);
            case FIX_LOGIN -> on(manual("fix-login"), first);
            case OTHER_USER -> manual("fix-login"); // no edit, because the name comes from the host
            case KEEP_OFF -> manual("keep-off");
            case REPAIR_DISK -> manual("repair-disk");
            case ALLOW_EVICTION -> manual("allow-eviction");
            case MAKE_ROOM -> manual("let-pods-run");
            case WITHOUT_CHANGE -> manual("apply-without-change");
            case AS_IN_BACKUP -> manual("match-backup");
            default -> manual("manual");
        };
    }

    /** Hosts that the definition lacks are a map from their names to their addresses, which are empty if unknown. */
    static Action on(Action it, Object hosts) {
        Map<?, ?> lacking = hosts instanceof Map<?, ?> map ? map : Map.of();
        var addresses = lacking.entrySet().stream()
                .filter(host -> !"".equals(host.getValue()))
                .map(host -> host.getKey() + "=" + host.getValue())
                .collect(Collectors.joining(","));
        var arguments = new TreeMap<>(it.arguments());
        arguments.put("addresses", addresses);
        arguments.remove("addresses", "");
        return Action.of(it.kind(), it.id(), names(hosts instanceof Map ? lacking.keySet() : hosts), arguments);
    }

    static Action manual(String id) {
        return Action.of(Action.MANUAL, id, List.of(), Map.of());
    }

    static Action command(String command) {
        return Action.of(Action.COMMAND, "run", List.of(), Map.of("command", command));
    }

    static Action set(String path, Object value) {
        return edit("set", path, json(value));
    }

    static Action edit(String id, String path) {
        return Action.of(Action.EDIT, id, List.of(), Map.of("path", path));
    }

    static Action edit(String id, String path, String yaml) {
        return Action.of(Action.EDIT, id, List.of(), Map.of("path", path, "value", yaml));
    }

    private static Action call(String id) {
        return Action.of(Action.CALL, id, List.of(), Map.of());
    }

    static String json(Object value) {
        return JsonTrees.JSON.valueToTree(value).toString();
    }

    private static List<String> names(Object some) {
        Collection<?> all = some instanceof Collection<?> many ? many : List.of(some);
        return all.stream()
                .map(it -> it instanceof Host host ? host.name() : it.toString())
                .toList();
    }
}
