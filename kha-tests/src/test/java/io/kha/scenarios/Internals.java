package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.internal.engine.Job;
import io.kha.internal.operations.ClusterJob;
import io.kha.internal.operations.Inventories;
import io.kha.internal.operations.Restores;
import io.kha.internal.pki.Issuer;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.binaries.RequestsMade;
import io.kha.internal.recipe.removal.ResetRecipe;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.restore.RestoreRecipe;
import io.kha.internal.recipe.rotation.RotationRecipe;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.step.StepSeries;
import io.kha.step.Recipe;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the recordings need of kha-core and no exported type tells. When that code moves, only this class follows it. */
final class Internals {
    private Internals() {}

    /** An operation of a plan that waits for programs. */
    record Wait(PlannedStep step, String operation, List<String> programs, boolean stoppable) {}

    /** Plans again, because a plan has only descriptions of its operations. */
    static List<Wait> waits(Plan plan, Job job, Kha kha) {
        var engine = field(field(field(kha, "calls"), "main"), "engine");
        var cluster = plan.cluster();
        var planner = call(engine, "planner", cluster, job, call(engine, "begin", cluster));
        var waits = new ArrayList<Wait>();
        for (var step : plan.steps()) {
            var ops = (List<?>) ((Optional<?>) call(planner, "ops", step)).orElseThrow();
            assertFalse(ops.isEmpty(), () -> "planned again, " + step.id() + " has nothing to do on " + step.host());
            for (var each : ops) {
                var op = (Op) each;
                var suspects = job.suspects(op, cluster);
                if (!suspects.programs().isEmpty() || suspects.stoppable()) {
                    waits.add(new Wait(step, op.describe(), suspects.programs(), suspects.stoppable()));
                }
            }
        }
        return waits;
    }

    /** The job that an apply takes for a plan. */
    static Job job(Kha kha, Plan plan) {
        var resources = field(field(kha, "calls"), "main");
        var inventories = (Inventories) field(resources, "inventories");
        var restores = (Restores) field(resources, "restores");
        try {
            return ClusterJob.of(plan, kha.recipe(), () -> inventories.fetched(plan.cluster()), Set.of(), restores);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Gives each member of the simulated etcd a database of this size, of which so many bytes are in use. */
    static void fillEtcd(SimulatedFleet fleet, long size, long used, boolean alarm) {
        for (var running : EtcdClusters.in(fleet).running()) {
            running.member().bytes = size;
            running.cluster().liveBytes = used;
            if (alarm) {
                running.cluster().alarms.put(running.member().id, "NOSPACE");
            }
        }
    }

    /** The serial numbers of the certificates that the simulated kubeadm issues, on which the digests of a saved plan depend. */
    static void seed(SimulatedFleet fleet, SecureRandom random) {
        var clients = field(FleetParts.of(fleet), "clients");
        var issuer = (Issuer) field(clients, "issuer");
        try {
            accessible(clients, "issuer").set(clients, new Issuer(random, issuer.keys()));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the simulation takes its serial numbers from elsewhere now", e);
        }
    }

    static Recipe resetOfCluster() {
        return ResetRecipe.ofCluster();
    }

    static Recipe resetOf(List<Host> hosts) {
        return ResetRecipe.ofHosts(hosts);
    }

    static Recipe rotation(Rotation stage) {
        return RotationRecipe.of(stage, Rotation.Key.values());
    }

    static Recipe requests() {
        return RequestsMade.recipe();
    }

    static Recipe withAddons(Recipe recipe, Cluster cluster) {
        return StepSeries.expanded(recipe, cluster);
    }

    /** The recipe of each kind of restore, by its name. */
    static Map<String, Recipe> restores(Recipe standard) {
        var all = new LinkedHashMap<String, Restore>();
        all.put("restore", ofBackup(true));
        all.put("restore, repeated after the swap", ofBackup(false));
        all.put("restore, finished by an ordinary plan", new Restore("0123456789ab-1", Optional.empty(), false));
        all.put("restore, given up", new Restore("000000000000-1", Optional.empty(), true));
        all.put("restore, given up, after the swap", new Restore("000000000000-1", Optional.empty(), false));
        all.put("undo", new Restore("000000000001-1", Optional.empty(), true));
        all.put("undo, after the swap", new Restore("000000000001-1", Optional.empty(), false));
        var recipes = new LinkedHashMap<String, Recipe>();
        all.forEach((name, restore) -> recipes.put(name, RestoreRecipe.of(standard, restore)));
        return recipes;
    }

    /** The type of a backup that was read is private to its package, and the public way to one needs a running cluster. */
    private static Restore ofBackup(boolean swaps) {
        var contents = new BackupContents(Instant.EPOCH, Map.of(), "10.0.0.80:6443", List.of(), Map.of());
        try {
            var unpacked = Class.forName(Restore.class.getName() + "$Unpacked")
                    .getDeclaredConstructor(BackupContents.class, Content.Local.class, long.class);
            unpacked.setAccessible(true);
            var backup = unpacked.newInstance(contents, new Content.Local(Path.of("snapshot"), 1, "0".repeat(64)), 1L);
            return Restore.class
                    .getConstructor(String.class, Optional.class, boolean.class)
                    .newInstance("0123456789ab-1", Optional.of(backup), swaps);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a restore is made in another way now", e);
        }
    }

    private static Object call(Object target, String name, Object... arguments) {
        var type = target.getClass();
        var method = Stream.of(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(() -> new LinkageError(type + " has no method " + name));
        method.setAccessible(true);
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(method + " has failed", e);
        }
    }

    private static Object field(Object target, String name) {
        try {
            return accessible(target, name).get(target);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(target.getClass() + " has no field " + name, e);
        }
    }

    private static Field accessible(Object target, String name) throws NoSuchFieldException {
        var field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
