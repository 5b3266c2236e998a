package io.kha;

import io.kha.Calls.Kind;
import io.kha.internal.drill.DrillRun;
import io.kha.internal.operations.DeepVerification;
import io.kha.internal.operations.Histories;
import io.kha.internal.operations.HostCheckRun;
import io.kha.internal.operations.HostNames;
import io.kha.internal.operations.TakeOver;
import io.kha.internal.progress.Meter;
import io.kha.internal.recipe.backup.SnapshotName;
import io.kha.internal.step.Source;
import io.kha.internal.util.Build;
import io.kha.internal.util.CheckReturnValue;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Recipe;
import io.kha.transport.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Builds and operates clusters. Start with {@link #over}:
 *
 * <pre>{@code
 * try (var kha = Kha.over(Ssh.as("ops").key("~/.ssh/id_ed25519"))) {
 *     var plan = kha.plan(cluster); // changes nothing
 *     System.out.print(plan.summary());
 *     kha.apply(plan, Progress.console()).orThrow();
 * }
 * }</pre>
 *
 * <dl>
 *   <dt>Build, change or upgrade a cluster
 *   <dd>{@link #checkHosts checkHosts}, {@link #plan(Cluster) plan}, {@link #apply(Plan) apply}, {@link #start(Plan) start}, {@link #stages stages}
 *   <dt>Inspect it
 *   <dd>{@link #status status}, {@link #verify verify}, {@link #history(Cluster) history}, {@link #diagnose diagnose}, {@link #drill(Cluster) drill}
 *   <dt>Get access, and keep certificates valid
 *   <dd>{@link #access(Cluster) access}, {@link #certificates certificates}, {@link #planRenewal(Cluster) planRenewal}, {@link #planRotation planRotation}
 *   <dt>Back it up and restore it
 *   <dd>{@link #backup(Cluster, Backup) backup}, {@link #snapshots snapshots}, {@link #rehearse(Cluster, Backup) rehearse},
 *       {@link #planRestore(Cluster, Backup) planRestore}
 *   <dt>Adopt or reset it
 *   <dd>{@link #adopt(Host) adopt}, {@link #adoptEdits adoptEdits}, {@link #planHostReset planHostReset}, {@link #planReset(Cluster) planReset}
 * </dl>
 *
 * <p>A method whose name begins with {@code plan} changes nothing, and returns a {@link Plan} to pass to {@code apply}.
 *
 * <p><b>Threads.</b> A {@code Kha} is thread-safe, and its methods block. Calls take turns; a waiting call can be interrupted or cancelled.
 * {@code status}, {@code verify}, {@code access}, {@code certificates}, {@code history}, {@code snapshots}, {@code stages}, {@code adopt} and
 * {@code adoptEdits} do not wait for an apply. A listener that calls the same {@code Kha} gets a {@link KhaException}.
 *
 * <p><b>Hosts.</b> Connections stay open until a call with another definition, or {@link #close()}. Each call looks up the DNS names of hosts,
 * and an apply uses the addresses of its plan. A host whose name does not resolve is unreachable, and a name with an unusable address causes an
 * {@link InvalidClusterException}. Masters of another cluster cause the error {@link ErrorCode#OTHER_CLUSTER}.
 *
 * <p><b>Waiting.</b> The calls that do not wait for an apply run one at a time, with their own connections and threads.
 * Every 12 seconds, an apply that waits for its turn tells the listeners of the {@code Kha}; its own listener gets
 * events once it starts. When they are interrupted, a drill, {@code checkHosts} and {@code verifyDeeply} clean up
 * first, so they can take longer to stop.
 */
public final class Kha implements AutoCloseable {
    private final KhaSetup setup;
    private final Recipe recipe;
    private final Calls calls;

    private Kha(Transport transport, KhaOptions options) {
        this.setup = new KhaSetup(options);
        this.recipe = setup.recipe;
        this.calls = new Calls(transport, options, setup.api);
    }

    /** Creates a {@code Kha} with the standard recipe. Closing it closes the transport. */
    public static Kha over(Transport transport) {
        return over(transport, _ -> {});
    }

    /** Creates a {@code Kha} with options. Closing it closes the transport. */
    public static Kha over(Transport transport, Consumer<? super Builder> options) {
        var builder = new Builder();
        options.accept(builder);
        return new Kha(Objects.requireNonNull(transport, "transport"), builder.options);
    }

    /** This kha's version, with its commit and that commit's date if the build knew them. The text is for people. */
    public static String version() {
        return Build.current().toString();
    }

    /** The steps that build clusters. */
    public Recipe recipe() {
        return recipe;
    }

    /**
     * Tries the ports and protocols that the definition needs between its hosts, the MTU, and the disks of etcd. Works on bare hosts and
     * on a running cluster. Installs nothing, takes no locks and no ports, and leaves nothing behind. A host where something cannot be
     * tried is an error in the report.
     */
    public Report checkHosts(Cluster cluster) {
        return calls.work("checkHosts", cluster, it -> new HostCheckRun(it.engine(), it.resolved(cluster)).run());
    }

    /**
     * Reads every host and returns the changes that an apply would make. Changes nothing. A host that does not answer is an error in the
     * plan. {@linkplain Downloads Downloads} the binaries that the hosts need, unless the cache has them.
     *
     * @throws InterruptedRunException if the calling thread is interrupted
     * @throws KhaException if a download fails, or this {@code Kha} is closed
     */
    @CheckReturnValue
    public Plan plan(Cluster cluster) {
        return plan(cluster, Absent.hosts());
    }

    /**
     * Like {@link #plan(Cluster)}, but allows some hosts to be absent, now and when the plan is applied.
     *
     * <p>They do not select the hosts to change: a plan always covers all. A named worker that answers is left out too, with a warning, if
     * the plan would otherwise be refused because of it, as for a full disk or a wrong clock. Masters and members of etcd that answer are
     * never left out.
     *
     * @throws IllegalArgumentException if the cluster has no host of such a name
     */
    @CheckReturnValue
    public Plan plan(Cluster cluster, Absent absent) {
        return plan(cluster, Progress.none(), absent);
    }

    /** Like {@link #plan(Cluster)}, with a listener for the progress of downloads, such as {@link Progress#console()}. */
    @CheckReturnValue
    public Plan plan(Cluster cluster, Consumer<? super Event> listener) {
        return plan(cluster, listener, Absent.hosts());
    }

    /** Like {@link #plan(Cluster, Absent)}, with a listener for the progress of downloads. */
    @CheckReturnValue
    public Plan plan(Cluster cluster, Consumer<? super Event> listener, Absent absent) {
        return planned("plan", cluster, it -> it.plan(cluster, recipe, listener, absent.words()));
    }

    /**
     * Applies a plan. Does at most what the plan shows: leaves out what is no longer needed, and fails where more is needed.
     *
     * <p>Refuses a plan with {@linkplain Plan#destroys() losses} that the program has neither {@linkplain Plan#acceptingLosses accepted}
     * nor asked for by name. {@code planReset}, {@code planHostReset}, {@code planRestore} and {@code planUndoRestore} ask for their own
     * losses, unless the plan was saved and read again. A definition asks for those of its leaving hosts and {@linkplain Addons#purge
     * purged} add-ons.
     *
     * @throws KhaException if the plan has errors or losses that are not accepted, or this {@code Kha} is closed; nothing is changed then
     * @throws InterruptedRunException if the calling thread is interrupted. Commands that are running on hosts go on. A running request to
     *     the Kubernetes API is aborted and not repeated; it may still take effect
     */
    public Outcome apply(Plan plan) {
        return apply(plan, Progress.none());
    }

    /**
     * Like {@link #apply(Plan)}, and reports progress to a listener, on the calling thread. If the listener throws an exception, the apply
     * goes on: kha logs the exception, and {@link Outcome.Applied} has it as a warning. An {@link Error} ends the apply, and is thrown.
     */
    public Outcome apply(Plan plan, Consumer<? super Event> listener) {
        return apply(plan, listener, Cancellation.create());
    }

    /** Like {@link #apply(Plan, Consumer)}, with a cancellation, a deadline or a maintenance window that can stop the apply. */
    public Outcome apply(Plan plan, Consumer<? super Event> listener, Cancellation cancellation) {
        return apply(plan, listener, cancellation, Absent.hosts());
    }

    /**
     * Like {@link #apply(Plan, Consumer, Cancellation)}, but allows hosts to be absent in addition to those of the plan.
     *
     * @throws IllegalArgumentException if the plan's cluster has no host of such a name
     */
    public Outcome apply(Plan plan, Consumer<? super Event> listener, Cancellation cancellation, Absent absent) {
        var own = Objects.requireNonNull(cancellation, "cancellation").child();
        var work = applying(plan, listener, own, absent, new Meter());
        return calls.run("apply", plan.cluster().name(), Kind.PLANNING, own, () -> own.beforeStart(plan), work);
    }

    /**
     * Begins to {@linkplain #apply(Plan) apply} a plan in the background, and returns its handle.
     *
     * @throws KhaException if the plan has errors or losses that are not accepted, or this {@code Kha} is closed; nothing is changed then
     */
    @CheckReturnValue
    public Run start(Plan plan) {
        return start(plan, Progress.none(), Cancellation.create());
    }

    /** Like {@link #start(Plan)}, with a listener, which the run's own thread calls, and with a deadline or a maintenance window. */
    @CheckReturnValue
    public Run start(Plan plan, Consumer<? super Event> listener, Cancellation cancellation) {
        var own = Objects.requireNonNull(cancellation, "cancellation").child();
        var meter = new Meter();
        var work = applying(plan, listener, own, Absent.hosts(), meter);
        meter.begin(Consent.required(plan.orThrow()));
        var name = plan.cluster().name();
        return new Run(
                calls.start("apply", name, Kind.PLANNING, own, () -> own.beforeStart(plan), work), meter, own, calls);
    }

    /**
     * Returns the definitions to plan and apply in turn, for an upgrade over several minor versions. The last is the given one. Those before
     * it have the versions between, and hold the workers for as long as the skew allows. Changes nothing. After an interruption, call this again.
     *
     * <p>The list has only the given definition if no stage is needed, or if its source of binaries has only one version. In that case its
     * {@linkplain #plan plan} says what to do.
     *
     * @throws KhaException if the definition holds a worker that would be too far behind, does not fit a version between, or skips to a version that kha does not know; or if no master that answers tells the running version
     */
    public List<Cluster> stages(Cluster cluster) {
        return calls.read("stages", cluster, it -> it.stages(cluster));
    }

    /**
     * Plans one of the {@link #stages} of an upgrade that is under way. Unlike {@link #plan(Cluster)}, it waits up to {@link
     * Builder#reconnectTimeout} for hosts, their DNS names and downloads, and tells the {@link Builder#listener listeners} with an {@link
     * Event.Warned}.
     */
    @CheckReturnValue
    public Plan planStage(Cluster stage) {
        return planStage(stage, Absent.hosts());
    }

    /** Like {@link #planStage(Cluster)}, but allows some hosts to be absent. */
    @CheckReturnValue
    public Plan planStage(Cluster stage, Absent absent) {
        return planned("planStage", stage, it -> it.planStage(stage, recipe, absent.words()));
    }

    /**
     * Immediately stops any other run that writes to this cluster's hosts. Use it if another run is stuck. The locks of a run whose machine
     * has died are released within a minute without this call.
     *
     * <p>Every host that answers refuses all further writes of the other run; an operation that is already running on the host may still
     * finish. If the other run uses SSH, its connections are closed, and with them its access to the Kubernetes API. A run with an API
     * client of its own stops before its next write, because it no longer holds the locks of most masters; a write that is being sent may
     * still arrive.
     *
     * @throws KhaException if a host did not answer or refused, with the reasons; the other hosts were taken over
     */
    public void takeOver(Cluster cluster) {
        calls.work("takeOver", cluster, it -> TakeOver.of(it.engine(), it.resolved(cluster)));
    }

    /**
     * Returns the state of a cluster: hosts and nodes, leaders, the holder of the VIP, etcd and certificates. Changes nothing and takes no
     * locks. Executes once on each host, in parallel. The result includes unreachable hosts, with the reason. Its health is that of
     * {@link #verify}, whose checks it makes too.
     */
    public ClusterStatus status(Cluster cluster) {
        return calls.report(
                "status", cluster, it -> setup.target(it, it.resolved(cluster)).status());
    }

    /**
     * Checks whether the cluster works as defined and is highly available. Changes nothing. If a check throws an exception, the report has
     * it as a finding, and the other checks still run.
     */
    public Report verify(Cluster cluster) {
        return calls.report("verify", cluster, it -> setup.verified(setup.target(it, it.resolved(cluster))));
    }

    /**
     * Does {@link #verify}, and then starts a pod on each node to try what applications need: logs, exec, signals, the network between
     * nodes with packets of full size, a Service, and DNS. Works air-gapped. Locks the masters meanwhile, and deletes the pods again, also
     * those of a run that was killed. What could not be tried is a finding.
     */
    public Report verifyDeeply(Cluster cluster) {
        return calls.work("verifyDeeply", cluster, it -> {
            var target = setup.target(it, it.resolved(cluster));
            return DeepVerification.after(setup.verified(target), target);
        });
    }

    /**
     * Returns the cluster's last applies with their definitions, the newest first. Changes nothing, and needs no API.
     *
     * @throws KhaException if no master answers
     */
    public List<Revision> history(Cluster cluster) {
        return calls.read("history", cluster, it -> it.history(cluster));
    }

    /**
     * Returns the history without a definition, from this master and the others that its history names. The {@link Builder#listener
     * listeners} get an {@link Event.Warned} for each of those that does not answer.
     */
    public List<Revision> history(Host master) {
        return calls.run("history", "", Kind.FINDING, it -> it.history(master, Wording.JAVA));
    }

    /** Returns the history that a backup's file had when it was written. Needs no host. */
    public static List<Revision> history(Backup backup) {
        return history(backup, Wording.JAVA);
    }

    /** Like {@link #history(Backup)}, with this wording of remedies. */
    public static List<Revision> history(Backup backup, Wording wording) {
        return Histories.revisions(Histories.of(backup, wording));
    }

    /**
     * Writes a ZIP archive for a ticket, of at most 50 MB before compression: the status, the findings, the plan and the definition, and
     * from each host the journals, the logs of the system's pods, the output of failed commands, and the settings. Secrets are masked. If
     * this {@code Kha} ran the cluster's last apply, with an equal definition, and it failed, the archive has that failure too.
     *
     * <p>Changes nothing, takes no locks, and works without the API. Hosts that do not answer are left out; the result names them.
     *
     * @throws KhaException if the file exists or cannot be written
     */
    public Diagnosis diagnose(Cluster cluster, Path file) {
        Objects.requireNonNull(file, "file");
        return calls.diagnose(
                cluster,
                it -> it.diagnosis(it.resolved(cluster), recipe, setup.checks, setup.parts)
                        .into(file));
    }

    /**
     * Returns what {@link #run(Drill)} would stop to show that a cluster is highly available. Changes nothing.
     *
     * @throws KhaException if the cluster is not healthy; the message lists the findings
     */
    public Drill drill(Cluster cluster) {
        return drill(cluster, _ -> {});
    }

    /** Like {@link #drill(Cluster)}, with options. */
    public Drill drill(Cluster cluster, Consumer<? super Drill.Options> options) {
        return calls.work("drill", cluster, it -> {
            var drill = Drill.of(it.resolved(cluster), options);
            DrillRun.requireHealthy(setup.target(it, drill.cluster()));
            return drill;
        });
    }

    /**
     * Carries out a drill: stops each part on a healthy cluster, waits until another host has taken over, and puts the part back. Puts
     * everything back also if this method fails. If this process dies, the hosts do so themselves within two minutes.
     *
     * @throws KhaException if the cluster is not healthy at the beginning; then nothing was stopped
     */
    public DrillReport run(Drill drill) {
        return run(drill, _ -> {}, Cancellation.create());
    }

    /**
     * Like {@link #run(Drill)}, with a listener and a cancellation.
     *
     * @param listener receives a line about each thing that happens, on the calling thread
     * @param cancellation can end the drill, which first puts back what it has stopped
     */
    public DrillReport run(Drill drill, Consumer<? super String> listener, Cancellation cancellation) {
        var own = cancellation.child();
        return calls.run("run", drill.cluster().name(), Kind.WORKING, own, Calls.notBegun(own), it -> {
            try (var target = setup.target(it, drill.cluster())) {
                return new DrillRun(target, drill, listener::accept, own, own::code).run();
            }
        });
    }

    /**
     * Returns a new kubeconfig for an administrator, which is valid for a year, or for a shorter {@link Pki#leafValidity}. Changes nothing.
     * With an external CA, it is a master's own.
     *
     * @throws KhaException if no master that answers has a control plane, or if only an expired kubeconfig is to be had
     */
    public Access access(Cluster cluster) {
        return calls.read("access", cluster, it -> it.credentials(cluster).administrator());
    }

    /**
     * Returns a new kubeconfig for a person, who has the rights that RBAC gives the name and the groups. Changes nothing.
     *
     * @param life how long the certificate is valid, at most as long as the CA. Kubernetes cannot revoke it earlier
     * @throws KhaException if no master that answers has the CA's key
     */
    public Access access(Cluster cluster, String user, Duration life, String... groups) {
        return calls.read("access", cluster, it -> it.credentials(cluster).person(user, life, groups));
    }

    /**
     * Creates a token in the cluster, and returns the command with which hosts that kha does not reach join as workers.
     *
     * @param life how long hosts can join with the command
     * @throws KhaException if no master that answers has a control plane, the token cannot be created, the endpoint is a
     *     {@link NodeProxy}, the definition has {@link Binaries} or a {@link CloudProvider}, or kubelets need {@linkplain Pki#kubeletServingCertificates serving certificates}
     */
    public JoinCommand joinCommand(Cluster cluster, Duration life) {
        return calls.work("joinCommand", cluster, it -> {
            var credentials = it.credentials(cluster);
            setup.requireApi();
            return credentials.joinCommand(life);
        });
    }

    /** Returns every certificate on the hosts, sorted by expiry date. Throws a {@link KhaException} if a host does not answer. */
    public List<CertificateStatus> certificates(Cluster cluster) {
        return calls.read("certificates", cluster, it -> it.credentials(cluster).certificates());
    }

    /**
     * Has the hosts make keys that they lack, and writes certificate requests into the directory of {@link Binaries#signedIn}.
     *
     * @return the requests whose certificates are missing, wrong or about to expire; {@code NAME.csr} is to get {@code NAME.crt} beside it
     */
    public List<Path> requests(Cluster cluster) {
        return requests(cluster, Absent.hosts());
    }

    /** Like {@link #requests(Cluster)}, but allows some hosts to be absent. */
    public List<Path> requests(Cluster cluster, Absent absent) {
        return calls.work("requests", cluster, it -> it.requests(cluster, absent.words()));
    }

    /**
     * Returns a plan that only renews the certificates that have expired or expire within {@link Pki#renewBefore()}, and restarts what
     * uses them; it is empty if none is due. It drains nothing, downloads nothing, and needs no API. No edit of the definition takes
     * effect, and the history stays as it is, so a nightly job can apply it. What is due on a damaged node, or on a master that is out for
     * repair, is {@link Plan#postponed() postponed}.
     */
    @CheckReturnValue
    public Plan planRenewal(Cluster cluster) {
        return planRenewal(cluster, Absent.hosts());
    }

    /**
     * Like {@link #planRenewal(Cluster)}, but allows some hosts to be absent. These keep their certificates, due or not, without
     * postponing anything.
     */
    @CheckReturnValue
    public Plan planRenewal(Cluster cluster, Absent absent) {
        return planned("planRenewal", cluster, it -> it.renew(cluster, absent.words()));
    }

    /**
     * Returns the plan for a stage of a rotation, which needs all hosts. After an interruption, call this again with the same stage.
     *
     * @param keys what to replace; later stages need none, and take no others. A CA becomes the definition's, or else a new one
     */
    @CheckReturnValue
    public Plan planRotation(Cluster cluster, Rotation stage, Rotation.Key... keys) {
        return planned("planRotation", cluster, it -> it.rotate(cluster, stage, keys));
    }

    /**
     * Writes a snapshot of etcd and the cluster's keys into a new file or a stream, and checks them. Needs a quorum of etcd and one master.
     * If etcd has an alarm, the {@link Builder#listener listeners} get an {@link Event.Warned}.
     *
     * @return the size of the snapshot in bytes, without compression
     */
    public long backup(Cluster cluster, Backup backup) {
        return calls.work("backup", cluster, it -> it.backup(cluster, backup).run(it.listener));
    }

    /**
     * Writes a backup from the disk of one member of etcd, for when the quorum is lost for good. The member need not run, and its data is
     * only read. The backup has every write that had reached this member. Needs one master, for the keys.
     *
     * @param survivor the name of a member that has its data
     * @return the size of the snapshot in bytes, without compression
     * @throws IllegalArgumentException if etcd has no member of that name in the definition
     * @throws KhaException if another member of the same etcd answers and has newer data; the message names it
     */
    public long backup(Cluster cluster, Backup backup, String survivor) {
        return calls.work("backup", cluster, it -> it.backup(cluster, backup).from(survivor, it.listener));
    }

    /**
     * Returns the snapshots that kha has kept before upgrades, rotations and restores, and those of a {@link SnapshotTimer}, the newest first.
     * The {@link Builder#listener listeners} get an {@link Event.Warned} for each host that does not answer. A reset deletes a host's
     * snapshots, so {@link #copy} one first.
     */
    public List<KeptSnapshot> snapshots(Cluster cluster) {
        return calls.read("snapshots", cluster, it -> it.snapshots(cluster));
    }

    /**
     * Writes a kept snapshot with its keys into a new backup file, and checks the file. Needs only the snapshot's host, and for one of
     * a timer a master with the keys.
     *
     * @return the size of the snapshot in bytes, without compression
     */
    public long copy(Cluster cluster, KeptSnapshot snapshot, Backup backup) {
        return calls.work("copy", cluster, it -> it.copy(cluster, snapshot, backup));
    }

    /**
     * Restores a backup into a scratch etcd and apiserver without a network, and reads its objects. They run in the memory of the master
     * that has most of it available, which is locked meanwhile. The cluster is not changed, and nothing is left behind.
     *
     * @return the result, also for a backup that does not work: see {@link Rehearsal#passed()}
     * @throws KhaException if the backup could not be tried, for example because no master has enough memory
     */
    public Rehearsal rehearse(Cluster cluster, Backup backup) {
        return calls.work("rehearse", cluster, it -> it.rehearsal(cluster).of(backup));
    }

    /** Like {@link #rehearse(Cluster, Backup)}, for a kept snapshot. */
    public Rehearsal rehearse(Cluster cluster, KeptSnapshot snapshot) {
        return calls.work(
                "rehearse", cluster, it -> it.rehearsal(cluster).of(snapshot.master(), SnapshotName.of(snapshot)));
    }

    /**
     * Checks a backup, and returns a plan that <b>rolls the cluster back</b> to it, on the same hosts or on bare ones. The definition needs the
     * backup's minor version of Kubernetes. Hosts that do not fit the backup are wiped and join again, as {@link Plan#destroys()} says. Changes nothing until
     * this {@code Kha} applies the plan. After an interruption, call this again: the new plan goes on from there.
     */
    public Plan planRestore(Cluster cluster, Backup backup) {
        return planRestore(cluster, backup, Absent.hosts());
    }

    /**
     * Like {@link #planRestore(Cluster, Backup)}, but goes on without workers that do not answer or are unfit. The restore does not restart
     * their kubelets: run {@code systemctl restart kubelet} on those that kept running.
     *
     * @param absent the workers that may be left out, as in {@link #plan}
     * @throws IllegalArgumentException if a name is not that of a worker, or if the worker is a member of etcd
     */
    public Plan planRestore(Cluster cluster, Backup backup, Absent absent) {
        return Consent.toRestore(
                planned("planRestore", cluster, it -> it.restore(cluster, recipe, backup, absent.words())));
    }

    /** Checks a kept snapshot, and returns a plan that <b>rolls the cluster back</b> to it, as {@link #planRestore(Cluster, Backup)} does. */
    public Plan planRestore(Cluster cluster, KeptSnapshot snapshot) {
        return planRestore(cluster, snapshot, Absent.hosts());
    }

    /** Like {@link #planRestore(Cluster, Backup, Absent)}, for a kept snapshot. */
    public Plan planRestore(Cluster cluster, KeptSnapshot snapshot, Absent absent) {
        return Consent.toRestore(
                planned("planRestore", cluster, it -> it.restore(cluster, recipe, snapshot, absent.words())));
    }

    /**
     * Returns a plan that rolls back to the data from before the last restore, and brings the cluster up. Needs no backup and no API. If
     * no member has the backup's data yet, the plan gives the restore up, and nothing is lost. Otherwise it <b>discards what was written
     * since the restore</b>. After an interruption, call this again. Once the restore is undone, the plan is empty.
     */
    @CheckReturnValue
    public Plan planUndoRestore(Cluster cluster) {
        return planUndoRestore(cluster, Absent.hosts());
    }

    /**
     * Like {@link #planUndoRestore(Cluster)}, but allows some workers to be absent.
     *
     * @throws IllegalArgumentException if a name is not that of a worker, or is that of a member of etcd
     */
    @CheckReturnValue
    public Plan planUndoRestore(Cluster cluster, Absent absent) {
        return Consent.toRestore(
                planned("planUndoRestore", cluster, it -> it.undoRestore(cluster, recipe, absent.words())));
    }

    /**
     * Reads the definition of a cluster that kubeadm made; {@link Cluster#warnings()} names what the definition lacks. Changes nothing:
     * only the apply of its first plan does.
     *
     * <p>A cluster with a {@linkplain #history(Host) history} gives the definition of its newest revision, as a {@linkplain
     * DefinitionReader confined reader} reads it. If that names a file, a variable, a secret, a manifest's URL or a download mirror, the
     * definition is read from the hosts instead, and a warning says so. To allow these, parse {@link Revision#definition()} yourself.
     *
     * @param master any master of the cluster
     * @throws KhaException if the cluster cannot be adopted; the message lists the reasons
     */
    public Cluster adopt(Host master) {
        return adopt(master, Wording.JAVA);
    }

    /** Like {@link #adopt(Host)}, with this {@link Cluster#wording()}, which also holds for the reasons and warnings. */
    public Cluster adopt(Host master, Wording wording) {
        return calls.run("adopt", "", Kind.FINDING, it -> Adoption.of(it, master, wording, setup::requireApi));
    }

    /**
     * Returns the cluster with the edits by hand that {@link #verify} reports, and with the files that their flags name. Changes
     * nothing; {@link Definition#write} puts the result into the definition's file. Its {@link Cluster#warnings()} name the edits that
     * were left out, and those for which the next apply restarts something, such as an edit that only some masters have.
     *
     * @throws KhaException if a node or the API cannot be read
     */
    @CheckReturnValue
    public Cluster adoptEdits(Cluster cluster) {
        return calls.read("adoptEdits", cluster, it -> Adoption.withEdits(it, cluster, setup.checks));
    }

    /**
     * Returns a plan that drains hosts, deletes their nodes and resets them. The next apply of the definition joins them again. Refuses etcd
     * members and the last master. To remove hosts for good, see {@link Cluster.Builder#retire}.
     *
     * @param names the names of hosts of the cluster
     */
    @CheckReturnValue
    public Plan planHostReset(Cluster cluster, String... names) {
        return Consent.toAll(planned("planHostReset", cluster, it -> it.resetHosts(cluster, names)));
    }

    /**
     * Returns a plan that <b>destroys the whole cluster</b> with all data of etcd. Binaries, packages and images stay on the hosts, and
     * hosts of other clusters are left alone. To reset single hosts, use {@link #planHostReset}.
     */
    @CheckReturnValue
    public Plan planReset(Cluster cluster) {
        return planReset(cluster, Absent.hosts());
    }

    /**
     * Like {@link #planReset(Cluster)}, which <b>destroys the whole cluster</b>, but allows some hosts to be absent. These stay as they
     * are.
     */
    @CheckReturnValue
    public Plan planReset(Cluster cluster, Absent absent) {
        var names = absent.words();
        return Consent.toAll(
                calls.run("planReset", Calls.name(cluster), Kind.PLANNING, it -> it.resetCluster(cluster, names)));
    }

    /**
     * Cancels a running apply, drill, plan or reading call and all calls that wait, and waits until the running calls have ended. Then closes the connections
     * and ends kha's threads. Continues if a part fails to close, and throws the first exception at the end. Further
     * calls have no effect.
     */
    @Override
    public void close() {
        calls.close();
    }

    /** Names the transport, and says whether calls are running. */
    @Override
    public String toString() {
        return calls.toString();
    }

    private Plan planned(String call, Cluster cluster, Calls.Work<Plan> planning) {
        return calls.run(call, Calls.name(cluster), Kind.PLANNING, it -> {
            var plan = LostSettings.addTo(planning.run(it), cluster);
            return setup.incomplete ? MissingApi.addTo(plan) : plan;
        });
    }

    private Calls.Work<Outcome> applying(
            Plan plan, Consumer<? super Event> listener, Cancellation own, Absent absent, Meter meter) {
        var cluster = Objects.requireNonNull(plan, "plan").cluster();
        Objects.requireNonNull(listener, "listener");
        return it -> {
            plan.orThrow();
            setup.requireApi(); // the plan may have been made elsewhere
            var names = HostNames.of(cluster, absent.words());
            return own.explain(it.shown(Consent.required(plan), recipe, names, listener, meter, own));
        };
    }

    /** Options of a {@link Kha}. Not thread-safe. */
    public static final class Builder {
        private final KhaOptions options = new KhaOptions();

        private Builder() {}

        /** Sets the steps that build clusters. The default is {@link Recipe#standard}. */
        public Builder recipe(Recipe recipe) {
            options.recipe = Objects.requireNonNull(recipe, "recipe");
            return this;
        }

        /** Sets the client for the Kubernetes API. The default is the recipe's client, otherwise that of the module kha-k8s. */
        public Builder api(ClusterApi api) {
            options.api = Objects.requireNonNull(api, "api");
            return this;
        }

        /** Sets who applies, for the {@linkplain Revision#author() history} of clusters. The default is the name of the JVM's user. */
        public Builder author(String author) {
            options.author = Objects.requireNonNull(author, "author");
            return this;
        }

        /** Adds a check to {@link Kha#verify}. */
        public Builder check(Check check) {
            options.checks.add(Objects.requireNonNull(check, "check"));
            return this;
        }

        /**
         * Sets the executor for blocking work, such as reading from hosts. kha does not shut it down. By default, kha uses its own daemon
         * threads. If the executor rejects a task, the call ends with the executor's exception, and the hosts are unlocked.
         *
         * <p>The executor must run every task that it accepts; otherwise a call can wait forever. kha only notices dropped tasks of an
         * {@link java.util.concurrent.ExecutorService} that was shut down.
         *
         * <p>Supply platform threads: kha stops work by interrupting it, and interrupting a virtual thread that is
         * blocked in a socket write closes the whole SSH connection. Leave spare threads for calls such as
         * {@code status}, which run alongside an apply. If the executor runs tasks on the calling thread, a
         * cancellation cannot stop a waiting task.
         */
        public Builder executor(Executor executor) {
            options.executor = Objects.requireNonNull(executor, "executor");
            return this;
        }

        /**
         * Adds a listener for the start and end of every call, the events of every apply, the progress of downloads, and warnings. It gets one
         * event at a time, on the thread that made the call. While it blocks, reading calls go on, and the blocked thread delivers their
         * events afterwards. Its exceptions are logged, and stop no call. A listener that is given to
         * {@code apply} is called after this one.
         *
         * <p>For tracing, open a span on {@link Event.CallStarted}, and close it on the {@link Event.CallEnded} that
         * has the same {@code run()}. Listeners see the SLF4J MDC of the calling thread.
         */
        public Builder listener(Consumer<? super RunEvent> listener) {
            options.listener = options.listener.andThen(listener);
            return this;
        }

        /**
         * Adds a log for people: a line with the time for each connection, step, operation, and command that reads a host. Secrets are
         * masked, and the wording may change. Any thread calls the consumer, one at a time and with the caller's MDC.
         */
        public Builder log(Consumer<? super String> lines) {
            options.logs.add(Objects.requireNonNull(lines, "lines"));
            return this;
        }

        /** Shares digests and unpacked binaries with other instances. kha does not close the cache. By default, each has its own. */
        public Builder fileCache(FileCache cache) {
            options.fileCache = Objects.requireNonNull(cache, "cache");
            return this;
        }

        /**
         * Sets the directory that keeps {@linkplain Downloads downloaded} binaries. Several processes can share it. By default, each {@code Kha}
         * downloads into a temporary directory, which {@link Kha#close()} removes. Unless a {@link #fileCache} is given, the directory also keeps the
         * digests of local binaries and images, and unpacked archives of binaries, so that a later process reads only what has changed.
         */
        public Builder downloadCache(Path folder) {
            options.downloadCache = Objects.requireNonNull(folder, "folder");
            return this;
        }

        /** Sets the source of time, random numbers and keys. The default is the transport's clock and this machine's random numbers. */
        Builder source(Source source) {
            options.source = Objects.requireNonNull(source, "source");
            return this;
        }

        /**
         * Sets how the DNS names of hosts are looked up. The default is {@link Transport#resolve}, which for real hosts asks this machine.
         *
         * @param resolver returns all addresses of a name; none if the name is unknown
         */
        public Builder resolver(Function<String, List<String>> resolver) {
            options.resolver = Objects.requireNonNull(resolver, "resolver");
            return this;
        }

        /**
         * Sets how many hosts are worked on at once. The default is 16.
         *
         * @throws IllegalArgumentException if the number is not positive
         */
        public Builder parallelism(int parallelism) {
            if (parallelism < 1) {
                throw new IllegalArgumentException("parallelism must be at least 1, not " + parallelism);
            }
            options.parallelism = parallelism;
            return this;
        }

        /**
         * Sets how long an apply or {@link Kha#planStage} keeps trying to reach a host or the Kubernetes API, for each outage. The default is two minutes. With
         * zero, it reconnects without waiting. Other calls, such as {@code plan} and {@code verify}, do not wait for this time.
         *
         * @throws IllegalArgumentException if the time is negative
         */
        public Builder reconnectTimeout(Duration timeout) {
            if (Objects.requireNonNull(timeout, "timeout").isNegative()) {
                throw new IllegalArgumentException("reconnectTimeout must be zero or more, not " + timeout);
            }
            options.reconnectTimeout = timeout;
            return this;
        }
    }
}
