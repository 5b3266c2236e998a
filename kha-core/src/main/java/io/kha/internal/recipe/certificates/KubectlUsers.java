package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gives users of a master a kubeconfig with their {@link UserCredentials}, and renews it. What kubectl has changed in the file since, such
 * as a namespace or a second cluster, stays.
 */
public final class KubectlUsers extends NamedStep implements Unrepaired.Renewing {
    private static final String REASON = "a kubeconfig is missing, or has an outdated certificate";

    private final boolean renewing;
    private final boolean bindingFollows;

    public KubectlUsers() {
        this(false);
    }

    /** @param bindingFollows whether a later step of the recipe gives the administrators' group its rights */
    public KubectlUsers(boolean bindingFollows) {
        this(false, bindingFollows);
    }

    private KubectlUsers(boolean renewing, boolean bindingFollows) {
        super(StepId.KUBEADM_KUBECTL_USERS, "users have a kubeconfig");
        this.renewing = renewing;
        this.bindingFollows = bindingFollows;
    }

    /** Only renews the kubeconfigs of those users whom the last apply had too. */
    @Override
    public Step inRenewal(Unrepaired skipped) {
        return new KubectlUsers(true, false);
    }

    private static boolean wasApplied(String user, Fleet fleet) {
        return History.of(fleet).applied().stream()
                .flatMap(last -> YamlTrees.ifReadable(last.definition()).stream())
                .allMatch(tree -> tree.at("/kubeadm/kubectlUsers").toString().contains('"' + user + '"'));
    }

    /** The reads for {@link #certificates}. */
    static List<Read<?>> userReads(Scope scope) {
        return scope.cluster().kubeadm().kubectlUsers().stream()
                .<Read<?>>map(UserHome::read)
                .toList();
    }

    /** The users' certificates from a CA, by the paths of their kubeconfigs. */
    static Map<String, String> certificates(Seen master, Cluster cluster, String ca) {
        var all = new TreeMap<String, String>();
        for (var user : cluster.kubeadm().kubectlUsers()) {
            var home = UserHome.of(user, master);
            home.fields().administrator(List.of(ca)).ifPresent(pem -> all.put(home.path(), pem));
        }
        return all;
    }

    /** The answers once a reset has deleted the users' kubeconfigs. */
    public static Map<Read<?>, Object> afterReset(Seen master, Cluster cluster) {
        var answers = new HashMap<Read<?>, Object>();
        for (var user : cluster.kubeadm().kubectlUsers()) {
            var now = master.get(UserHome.read(user));
            var home = now.out().lines().limit(3).collect(Collectors.joining("\n", "", "\n"));
            answers.put(UserHome.read(user), new CommandAnswer(now.exit(), home, now.err()));
        }
        return answers;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var users = userReads(scope);
        return users.isEmpty() ? users : Lists.concat(users, List.of(Roles.ADMIN), UserCredentials.READS);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        boolean staysBare = renewing || fleet.postpones(StepId.KUBEADM_JOIN_CONTROL_PLANE.id());
        if (fleet.cluster().kubeadm().kubectlUsers().isEmpty() || (staysBare && !Roles.isMaster(seen))) {
            return Decision.satisfied();
        }
        var admin = seen.get(Roles.ADMIN).secret();
        if (admin == null && !Roles.isNode(seen) && RotationNote.of(fleet).isPresent()) {
            return Decision.satisfied(); // its join waits for the stage
        }
        if (admin == null) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host has no " + Kubeconfig.ADMIN + " to make the users' kubeconfigs from",
                    Remedies.of(
                            "make a new one on the host: ",
                            Remedies.command(seen.host(), "kubeadm init phase kubeconfig admin")));
        }
        var credentials = new UserCredentials(admin, seen, fleet, renewing, bindingFollows);
        var ours = KubeconfigFields.of(admin.revealText());
        var ops = new ArrayList<Op>();
        for (var home : homes(seen, fleet, ours)) {
            if (!home.exists()) {
                return noUser(home, seen, fleet);
            }
            if (home.isPrivate()
                    && !home.fields().hasSeveralAdministrators(ours.authorities())
                    && credentials.areIn(home.fields())) {
                continue;
            }
            var file = home.hasFile()
                    ? Known.asked(() -> seen.get(Read.secret(home.path()))).filter(it -> it.secret() != null)
                    : Optional.<FileState>empty();
            // Root has read this text, so it counts only if the user has read the same.
            if (file.filter(it -> !home.hasRead(it.sha256())).isPresent()) {
                if (renewing) {
                    continue;
                }
                return changed(home, seen, fleet);
            }
            var own = file.map(FileState::secret).map(text -> OwnEntries.in(text.revealText(), admin.revealText()));
            var kept = own.filter(OwnEntries::areComplete);
            var fields = kept.map(OwnEntries::fields).orElseGet(home::fields);
            if (kept.isPresent() && home.isPrivate() && credentials.areIn(fields)) {
                continue;
            }
            boolean replaceable = fields.hasOnlyClusterOf(ours)
                    && own.filter(it -> it.servers().isEmpty()).isEmpty();
            if (home.isDenied() || (kept.isEmpty() && home.hasFile() && !replaceable)) {
                if (renewing) {
                    continue; // it must not hold up the cluster's own certificates
                }
                return home.isDenied() ? denied(home, seen, fleet) : foreign(home, seen);
            }
            ops.addAll(home.written(credentials.content(
                    home.user(),
                    fields,
                    fresh -> kept.map(it -> it.updated(fresh)).orElse(fresh))));
        }
        return Decision.of(REASON, ops);
    }

    /** A master that has no kubeconfig yet gets one in the same apply. The CA of a cluster that exists is known before. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var ours = existing(fleet).orElseGet(() -> authority(seen));
        var ops = new ArrayList<Op>();
        for (var home : homes(seen, fleet, ours)) {
            if (!home.exists()) {
                return noUser(home, seen, fleet);
            }
            if (home.isDenied()) {
                return denied(home, seen, fleet);
            }
            if (home.hasFile()
                    && !home.fields().isFor(ours)
                    && !(ours.lines().isEmpty() && RotationNote.of(seen).isPresent())) { // then the apply checks
                return foreign(home, seen);
            }
            ops.addAll(home.written(new Content.Later("a new kubeconfig")));
        }
        return Decision.of(REASON, ops);
    }

    /** The fields of a kubeconfig that a master has already. */
    private static Optional<KubeconfigFields> existing(Fleet fleet) {
        for (var master : fleet.answering(fleet.cluster().masters())) {
            try {
                var admin = fleet.seen(master).get(Roles.ADMIN).secret();
                if (admin != null) {
                    return Optional.of(KubeconfigFields.of(admin.revealText()));
                }
            } catch (UnknownRead _) {
                continue; // this master gets a new one too
            }
        }
        return Optional.empty();
    }

    /** The CA of a master's own file, for plans that write all kubeconfigs anew; none if that file is new too. */
    private static KubeconfigFields authority(Seen seen) {
        return Settled.unlessPending(() -> seen.text(CaFiles.CLUSTER.certificate()))
                .filter(text -> !text.isEmpty())
                .map(text -> KubeconfigFields.of(KubeconfigFields.AUTHORITY + ": "
                        + Base64.getEncoder().encodeToString(Content.of(text).inline())))
                .orElse(KubeconfigFields.NONE);
    }

    /** The homes of the users whom this plan concerns. */
    private List<UserHome> homes(Seen seen, Fleet fleet, KubeconfigFields ours) {
        return fleet.cluster().kubeadm().kubectlUsers().stream()
                .filter(user -> !fleet.omits("kubectlUsers." + user, seen.host()))
                .map(user -> UserHome.of(user, seen))
                .filter(home -> !home.isLink())
                .filter(home ->
                        !renewing || (!home.isDenied() && home.fields().isFor(ours) && wasApplied(home.user(), fleet)))
                .toList();
    }

    private static Decision noUser(UserHome home, Seen seen, Fleet fleet) {
        var answer = seen.get(UserHome.read(home.user()));
        if (!answer.out().isBlank()) { // the probe has found the user, and then failed
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "kha cannot act as the user " + home.user() + " to write a kubeconfig: "
                            + answer.err().strip(),
                    Remedies.either("install setpriv from util-linux 2.31 or later", unlisting(home, fleet)));
        }
        return Reported.refused(
                fleet,
                seen.host().name(),
                "the user " + home.user()
                        + " should get a kubeconfig, but does not exist on the host or has no home directory",
                Remedies.either("create the user", unlisting(home, fleet)));
    }

    private static Remedies unlisting(UserHome home, Fleet fleet) {
        int index = fleet.cluster().kubeadm().kubectlUsers().indexOf(home.user());
        return KeyEdits.remove("the name from the definition's kubectlUsers", "kubeadm.kubectlUsers[" + index + "]");
    }

    private static Decision denied(UserHome home, Seen seen, Fleet fleet) {
        return Reported.refused(
                fleet,
                seen.host().name(),
                "the user " + home.user() + " cannot read or replace " + home.path()
                        + ", and kha writes it as that user",
                Remedies.of("make " + home.user() + " the owner of the home directory, of " + home.directory()
                                + " and of the file; create the home directory if it is missing")
                        .or("or ", unlisting(home, fleet)));
    }

    private static Decision changed(UserHome home, Seen seen, Fleet fleet) {
        return Reported.refused(
                fleet, seen.host().name(), home.path() + " has changed while kha was reading it", Remedy.RETRY.of());
    }

    private static Decision foreign(UserHome home, Seen seen) {
        return Decision.refused(
                seen.host().name(),
                home.path() + " is the kubeconfig of another cluster, and kha does not overwrite it",
                "move the file away; or remove " + home.user() + " from the definition's kubectlUsers, and merge "
                        + Kubeconfig.ADMIN + " into the file by hand");
    }
}
