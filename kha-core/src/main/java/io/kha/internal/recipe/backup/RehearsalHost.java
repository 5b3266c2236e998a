package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.ReadName;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.ScriptText;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A master as the place of a rehearsal: the programs and the room that it has, and the command that it runs. */
public record RehearsalHost(Host master, Cluster cluster, Inventory inventory) {
    /** The script's exit status if the backup is at fault. */
    public static final int BAD_BACKUP = 3;

    public static final String ENCRYPTION = "encryption.yaml";

    /** An argument of bash, whose input is the backup. */
    static final String SCRIPT = ScriptText.of("common") + "remove_alarms() {\n" + ScriptText.of("restore-alarms")
            + "}\n" + ScriptText.of("rehearse");

    private static final Pattern ROOM = Pattern.compile("(\\d+) (\\d+)\n");

    /** For etcd, the apiserver and kubectl, with what the script leaves to the cluster. */
    private static final long PROGRAMS_MIB = 1024;

    /** An apiserver holds all Secrets even without its cache: 145 MiB of them took 965 MiB. */
    private static final long DATABASE_COPIES = 7;

    /** The container runtime and systemd need {@code /run} too. */
    private static final long SPARE_MIB = 64;

    private String etcd() {
        if (cluster.etcd().isStacked()) {
            return cluster.runtime().toString();
        }
        if (cluster.etcdMembers().contains(master)) {
            return Runtimes.runsEtcd(cluster) ? "container" : "installed";
        }
        return inventory.programs().keySet().containsAll(List.of("etcd", "etcdctl")) ? "sent" : "installed";
    }

    private List<String> command(String verb) {
        return List.of(
                "bash",
                "-c",
                SCRIPT,
                "rehearse",
                verb,
                cluster.binaries().isPresent() ? "unit" : cluster.runtime().toString(),
                etcd());
    }

    private Read.Command look() {
        return new Read.Command(command("look"), Duration.ofMinutes(1), true);
    }

    public List<Read<?>> reads() {
        return Lists.with(Lists.concat(Ownership.READS, RunningSettings.reads(), Machine.reads(inventory)), look());
    }

    /** The programs that go along with the backup. Members get etcdutl only from a restore. */
    public Map<String, Content.Local> programs(Fleet fleet) {
        var programs =
                new TreeMap<>(Machine.files(fleet.seen(master), inventory).programs());
        programs.keySet()
                .retainAll(
                        switch (etcd()) {
                            case "sent" -> List.of("etcd", "etcdctl", "etcdutl");
                            case "installed" -> List.of("etcdutl");
                            default -> List.<String>of();
                        });
        return programs;
    }

    /** The MiB of memory that are available. */
    public long memory(Fleet fleet) {
        return free(fleet, 1);
    }

    private long free(Fleet fleet, int group) {
        var room = ROOM.matcher(fleet.seen(master).get(look()).out());
        return room.matches() ? Long.parseLong(room.group(group)) >> 10 : 0;
    }

    /** Why this master cannot rehearse a snapshot of so many bytes, with and without compression. */
    public Optional<String> obstacle(Fleet fleet, long packed, long bytes) {
        if (!fleet.answers(master)) {
            return Optional.of(
                    cluster.outForRepair().contains(master)
                            ? "it is out for repair"
                            : "it" + Repairs.silence(master, fleet) + ": "
                                    + Repairs.regainAccess(List.of(master), fleet)
                                            .map(remedy -> remedy.text(cluster.wording()))
                                            .orElse("start it, or check the connection to it"));
        }
        try {
            var look = fleet.seen(master).get(look());
            if (!Ownership.isOurs(master, fleet)) {
                return Optional.of("it is not a master of " + cluster.name() + ": check the definition, or apply it");
            }
            if (!look.ok()) {
                return Optional.of(
                        look.err().isBlank()
                                ? "it timed out while kha looked for its etcd and kube-apiserver binaries"
                                : look.err().strip());
            }
            long sent = (packed
                            + programs(fleet).values().stream()
                                    .mapToLong(Content::size)
                                    .sum())
                    >> 20;
            long needed = 2 * sent + DATABASE_COPIES * (bytes >> 20) + PROGRAMS_MIB;
            if (memory(fleet) < needed) {
                return Optional.of("it has " + memory(fleet) + " MiB of memory available, and " + needed
                        + " MiB are needed: free or add memory");
            }
            return free(fleet, 2) >= sent + SPARE_MIB
                    ? Optional.empty()
                    : Optional.of("/run has " + free(fleet, 2) + " MiB free, and " + (sent + SPARE_MIB)
                            + " MiB are needed: enlarge it with `mount -o remount,size=SIZE /run`");
        } catch (UnknownRead e) {
            return Optional.of("cannot read " + ReadName.of(e.read()) + ": " + e.reason());
        }
    }

    /** The rehearsal of an input that has files of these names and sizes, one after the other. */
    public Op.Exec run(Content.Local input, Map<String, Long> files, BackupContents contents, RunningSettings running) {
        var argv = new ArrayList<>(command("run"));
        argv.add(running.etcdPrefix());
        argv.add(files.entrySet().stream()
                .map(file -> file.getKey() + "=" + file.getValue())
                .collect(Collectors.joining(" ")));
        var services = contents.settings().getOrDefault("serviceSubnet", cluster.serviceSubnet());
        argv.add("--service-cluster-ip-range=" + services);
        // The apiserver wants an address of the Services' family that is not the loopback's.
        argv.add("--advertise-address=" + (services.split(",", -1)[0].contains(":") ? "2001:db8::1" : "192.0.2.1"));
        if (files.containsKey(ENCRYPTION)) {
            argv.add("--" + EncryptionConfig.FLAG + "=" + ENCRYPTION);
        }
        argv.addAll(running.flagsOfKinds());
        return new Op.Exec(argv, input, null, Duration.ofMinutes(30).plusSeconds(input.size() / 200_000), Map.of());
    }
}
