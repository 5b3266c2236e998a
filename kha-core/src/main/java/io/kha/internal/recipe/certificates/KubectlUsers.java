package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Help;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies a master's administrator's kubeconfig to users of the master. A copy that kubectl has changed since, for example to set a
 * namespace, stays as long as its certificate is the administrator's.
 */
public final class KubectlUsers extends NamedStep implements Unrepaired.Renewing {
    private static final String CERTIFICATE = "client-certificate-data";
    private static final String AUTHORITY = "certificate-authority-data";
    private static final String FIELDS = "(server|" + AUTHORITY + "|" + CERTIFICATE + "): *[^ ]+";
    private static final Pattern FIELD = Pattern.compile(FIELDS);

    /** Prints a user's ids and home, and of the user's kubeconfig its mode, its owner and what is no secret. */
    private static final String SCRIPT =
            "id=$(id -u \"$0\"):$(id -g \"$0\") && home=$(getent passwd \"$0\" | cut -d: -f6)"
                    + " && [ -n \"$home\" ] || exit 1; echo \"$id\"; echo \"$home\"; cd \"$home/.kube\" 2>/dev/null || exit 0; echo;"
                    + " [ ! -e config ] || { stat -L -c '%a %u:%g' config; grep -aoE '" + FIELDS
                    + "' config; }; exit 0";

    private final boolean renewing;

    public KubectlUsers() {
        this(false);
    }

    private KubectlUsers(boolean renewing) {
        super(StepId.KUBEADM_KUBECTL_USERS, "users have a kubeconfig");
        this.renewing = renewing;
    }

    /** Only replaces the copies of those users whom the last apply had too. */
    @Override
    public Step inRenewal(Unrepaired skipped) {
        return new KubectlUsers(true);
    }

    private static boolean wasApplied(String user, Fleet fleet) {
        return History.of(fleet).applied().stream()
                .flatMap(last -> YamlTrees.ifReadable(last.definition()).stream())
                .allMatch(tree -> tree.at("/kubeadm/kubectlUsers").toString().contains('"' + user + '"'));
    }

    private static Read.Command read(String user) {
        return Read.command("sh", "-c", SCRIPT, user);
    }

    /** The answers once a reset has deleted the users' kubeconfigs. */
    public static Map<Read<?>, Object> afterReset(Seen master, Cluster cluster) {
        var answers = new HashMap<Read<?>, Object>();
        for (var user : cluster.kubeadm().kubectlUsers()) {
            var now = master.get(read(user));
            var home = now.out().lines().limit(3).collect(Collectors.joining("\n", "", "\n"));
            answers.put(read(user), new CommandAnswer(now.exit(), home, now.err()));
        }
        return answers;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>();
        scope.cluster().kubeadm().kubectlUsers().forEach(user -> reads.add(read(user)));
        if (!reads.isEmpty()) {
            reads.add(Roles.ADMIN);
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        boolean staysBare = renewing || PlannedFleet.postpones(fleet, StepId.KUBEADM_JOIN_CONTROL_PLANE.id());
        if (fleet.cluster().kubeadm().kubectlUsers().isEmpty() || (staysBare && !Roles.isMaster(seen))) {
            return Decision.satisfied();
        }
        var admin = seen.get(Roles.ADMIN).secret();
        if (admin == null && !Roles.isNode(seen) && RotationNote.of(fleet).isPresent()) {
            return Decision.satisfied(); // its join waits for the stage
        }
        return admin == null
                ? Reported.refused(
                        fleet,
                        seen.host().name(),
                        "the host has no " + Kubeconfig.ADMIN + " to copy to users",
                        Help.of(
                                "make a new one on the host: ",
                                Help.command(seen.host(), "kubeadm init phase kubeconfig admin")))
                : decide(seen, fleet, fields(admin.revealText()), Content.of(admin));
    }

    /** A master that has no kubeconfig yet gets one in the same apply. The CA of a cluster that exists is known before. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var known = existing(fleet);
        return decide(
                seen,
                fleet,
                known.isEmpty() ? authority(seen) : known,
                new Content.Later("the kubeconfig that kubeadm writes"));
    }

    /** The fields of a kubeconfig that a master has already; empty if none has. */
    private static Set<String> existing(Fleet fleet) {
        for (var master : fleet.answering(fleet.cluster().masters())) {
            try {
                var admin = fleet.seen(master).get(Roles.ADMIN).secret();
                if (admin != null) {
                    return fields(admin.revealText());
                }
            } catch (UnknownRead _) {
                continue; // this master gets a new one too
            }
        }
        return Set.of();
    }

    /** The CA of a master's own file, for plans that write all kubeconfigs anew; empty if that file is new too. */
    private static Set<String> authority(Seen seen) {
        return Settled.unlessPending(() -> seen.text(CaFiles.CLUSTER.certificate()))
                .filter(text -> !text.isEmpty())
                .map(text -> Set.of(AUTHORITY + ": "
                        + Base64.getEncoder().encodeToString(Content.of(text).inline())))
                .orElse(Set.of());
    }

    private static Set<String> fields(String kubeconfig) {
        return kubeconfig
                .lines()
                .flatMap(line -> FIELD.matcher(line).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private Decision decide(Seen seen, Fleet fleet, Set<String> admin, Content content) {
        var ops = new ArrayList<Op>();
        for (var user : fleet.cluster().kubeadm().kubectlUsers()) {
            var answer = seen.get(read(user));
            var lines = answer.out().lines().toList();
            if (PlannedFleet.omits(fleet, "kubectlUsers." + user, seen.host())
                    || (renewing && !(onlyOurs(Set.copyOf(lines), admin) && wasApplied(user, fleet)))) {
                continue;
            }
            if (!answer.ok() || lines.size() < 2) {
                return Decision.refused(
                        seen.host().name(),
                        "the user " + user
                                + " should get a kubeconfig, but does not exist on the host or has no home directory",
                        "create the user, or remove the name from the definition's kubectlUsers");
            }
            var owner = lines.get(0);
            var folder = lines.get(1) + "/.kube";
            var path = folder + "/config";
            if (lines.size() > 3) {
                var theirs = Set.copyOf(lines.subList(4, lines.size()));
                if (theirs.containsAll(admin)
                        && !admin.isEmpty()
                        && !(content instanceof Content.Later)
                        && lines.get(3).equals("600 " + owner)) {
                    continue;
                }
                if (!onlyOurs(theirs, admin)
                        && !(admin.isEmpty() && RotationNote.of(seen).isPresent())) { // then the apply checks

                    return Decision.refused(
                            seen.host().name(),
                            path + " is the kubeconfig of another cluster, and kha does not overwrite it",
                            "move the file away; or remove " + user + " from the definition's kubectlUsers, and merge "
                                    + Kubeconfig.ADMIN + " into the file by hand");
                }
            } else if (lines.size() < 3) {
                ops.add(new Op.MakeDirectory(folder, "0750", owner));
            }
            ops.add(new Op.WriteFile(path, "0600", owner, content));
        }
        return Decision.of("a kubeconfig is missing, or has an outdated certificate", ops);
    }

    /** Whether a kubeconfig has no other CA than the administrator's, and no second cluster, whose CA can be in a file. */
    private static boolean onlyOurs(Set<String> theirs, Set<String> admin) {
        var authorities = theirs.stream().filter(f -> f.startsWith(AUTHORITY)).toList();
        return !authorities.isEmpty()
                && authorities.stream()
                        .allMatch(one -> admin.contains(one)
                                || admin.stream()
                                        .anyMatch(ours -> !Collections.disjoint(certificates(one), certificates(ours))))
                && theirs.stream().filter(f -> f.startsWith("server")).count() == 1;
    }

    /** The authorities in a field. Each stage of a rotation keeps one of the stage before. */
    private static List<String> certificates(String field) {
        return Kubeconfig.authority(Secret.of(field)).stream()
                .flatMap(text -> Stream.of(text.strip().split("(?<=END CERTIFICATE-----)\\s*")))
                .toList();
    }
}
