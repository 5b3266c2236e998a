package io.kha.internal.checks;

import io.kha.CloudProvider;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks that a cloud's controller can find the machine of each node. */
final class CloudCheck implements Check {
    private static final String WHERE = "cloudProvider";
    private static final List<String> FLAGS = List.of("cloud-provider", "provider-id");

    /** Without blanks, quotes and variables: kubeadm writes the id into a file of systemd's as it is. */
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/@=+()-]{0,1023}");

    @Override
    public void check(Draft draft, Findings findings) {
        var cloud = draft.cloudProvider();
        if (cloud == null) {
            return;
        }
        if (VersionCheck.lacks(draft, Release::isMaintained)) {
            findings.error(
                    WHERE,
                    "kha does not support a cloud provider for Kubernetes before 1.15",
                    Remedies.either("use a later version", KeyEdits.remove("cloudProvider")));
        }
        if (!ReadErrors.of(cloud).isEmpty()) {
            findings.manifest(
                    WHERE + ".controller",
                    ReadErrors.code(cloud),
                    ReadErrors.of(cloud),
                    "give the file, the URL or the text of the cloud-controller-manager's manifest");
        }
        for (var flag : FLAGS) {
            if (draft.kubeadm().extraArgs(Kubeadm.Component.KUBELET).containsKey(flag)) {
                findings.error(
                        "kubeadm.extraArgs.kubelet",
                        "cloudProvider sets the flag " + flag + " already",
                        KeyEdits.remove("the flag", "kubeadm.extraArgs.kubelet." + flag));
            }
        }
        for (int i = 0; i < draft.pools().size(); i++) {
            var pool = draft.pools().get(i);
            if (FLAGS.stream().anyMatch(pool.kubeletArgs()::containsKey)
                    || pool.kubelet().containsKey("providerID")) {
                findings.error(
                        "pools[" + i + "]",
                        "cloudProvider already sets the kubelets' cloud provider and provider IDs",
                        Remedies.manual("remove these settings from the pool"));
            }
        }
        var nodes = Lists.concat(draft.masters(), draft.workers());
        ids(cloud, Lists.concat(nodes, draft.leaving()), findings);
        var unnamed = nodes.stream()
                .filter(node -> !Ip.isDnsName(node.address())
                        && node.name().equals(Host.of(node.address()).name())
                        && !cloud.providerIds().containsKey(node.name()))
                .map(node -> Shown.plain(node.name()))
                .toList();
        if (!unnamed.isEmpty()) {
            findings.error(
                    WHERE,
                    Diagnostics.of(
                                    "the cloud controller manager cannot find the machines of nodes that are named after their addresses")
                            .withDetail(": ", String.join(", ", unnamed)),
                    Remedies.of("give these hosts the names that their machines have in the cloud, or their ids: "
                            + findings.syntax(Remedy.PROVIDER_ID)));
        }
    }

    private static void ids(CloudProvider cloud, List<Host> nodes, Findings findings) {
        var names = nodes.stream().map(Host::name).collect(Collectors.toSet());
        var owners = new HashMap<String, String>();
        cloud.providerIds().forEach((host, id) -> {
            var where = WHERE + ".providerId." + Shown.plain(host);
            var other = owners.putIfAbsent(id, host);
            if (!names.contains(host)) {
                findings.error(
                        where,
                        "no master or worker has the name " + Shown.quoted(host),
                        Remedies.either(
                                "write the host's name",
                                KeyEdits.remove("the id", WHERE + ".external.providerId." + Shown.plain(host))));
            }
            if (!ID.matcher(id).matches()) {
                findings.error(
                        where,
                        Shown.quoted(id) + " is not a provider id",
                        "write it as the cloud does, such as hcloud://4711, in letters, digits and . _ : / @ = + ( ) -");
            } else if (other != null) {
                findings.error(
                        where, Shown.plain(other) + " has the same id", "give each host the id of its own machine");
            }
        });
    }
}
