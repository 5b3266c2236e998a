package io.kha;

import io.kha.internal.ansible.InventoryContent;
import io.kha.internal.ansible.InventoryHost;
import io.kha.internal.ansible.InventoryLogins;
import io.kha.internal.ansible.InventoryRoles;
import io.kha.internal.ansible.Kubespray;
import io.kha.internal.ansible.RefusedValues;
import io.kha.internal.ansible.Role;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The hosts of an inventory of Ansible or kubespray. Immutable.
 *
 * <pre>{@code
 * var inventory = Inventory.read(Path.of("inventory/prod/hosts.yaml"));
 * var cluster = Cluster.of("prod", c -> inventory.addTo(c).kubernetes("1.37.4").network(..));
 * }</pre>
 */
public final class Inventory {
    private final InventoryRoles roles;
    private final Map<Host, InventoryHost> hosts = new LinkedHashMap<>();
    private final List<Diagnostic> ofFiles;
    private final List<Diagnostic> warnings;
    private final Wording wording;

    private Inventory(InventoryRoles roles, List<Diagnostic> ofFiles, Wording wording) {
        this.roles = roles;
        this.ofFiles = ofFiles;
        this.wording = wording;
        warnings = Lists.concat(ofFiles, roles.problems(wording));
        InvalidClusterException.throwIfInvalid("the inventory", warnings);
        roles.content().hosts().forEach(each -> hosts.put(each.host(), each));
    }

    /**
     * A definition that was made of an inventory.
     *
     * @param summary lines for people: which group gave which role, and which variables were taken
     * @param warnings what was guessed or left out
     */
    public record Conversion(Cluster cluster, String summary, List<Diagnostic> warnings) {
        /** Copies the list. */
        public Conversion {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Reads a file in INI or YAML, or a directory of such files, and the directories {@code group_vars} and {@code host_vars} beside them.
     *
     * @throws InvalidClusterException if the files cannot be read or have errors; the exception lists all of them
     */
    public static Inventory read(Path file) {
        return read(file, Wording.JAVA);
    }

    /** The same, with the remedies of its problems in this wording. */
    public static Inventory read(Path file, Wording wording) {
        var problems = new ArrayList<Diagnostic>();
        var content = InventoryContent.read(Objects.requireNonNull(file, "file"), problems);
        return new Inventory(new InventoryRoles(content, Map.of()), problems, wording);
    }

    /**
     * Takes the masters from these groups, instead of guessing by the groups' names.
     *
     * @throws InvalidClusterException if one of them has no host
     */
    public Inventory mastersFrom(String... groups) {
        return new Inventory(roles.with(Role.MASTERS, List.of(groups)), ofFiles, wording);
    }

    /** The same for the workers. */
    public Inventory workersFrom(String... groups) {
        return new Inventory(roles.with(Role.WORKERS, List.of(groups)), ofFiles, wording);
    }

    /** The same for etcd's members. */
    public Inventory etcdFrom(String... groups) {
        return new Inventory(roles.with(Role.ETCD, List.of(groups)), ofFiles, wording);
    }

    /**
     * Makes a definition with the hosts of {@link #addTo}, their SSH settings, and these settings from kubespray's variables:
     * the Kubernetes version, the subnets, the CNI plugin, the kube-proxy mode and the upstream DNS servers. A variable, label, taint or SSH setting that would make
     * the definition invalid is left out, with a warning.
     *
     * @param defaults gives all else. Its stacked etcd becomes an external one if the inventory's members are not the masters
     * @throws InvalidClusterException if no group gives masters, or the hosts do not fit the rest
     */
    public Conversion convert(Cluster defaults) {
        InvalidClusterException.throwIfInvalid("the inventory", roles.lackOfMasters(wording));
        var etcd = hasOwnEtcd() && defaults.etcd().isStacked() ? Etcd.external() : defaults.etcd();
        BiFunction<InventoryRoles, Consumer<Cluster.Builder>, Cluster> build = (some, variables) -> defaults.with(c -> {
            variables.accept(addTo(c.etcd(etcd)).pools(some.pools()).ssh(ssh -> InventoryLogins.into(ssh, some)));
            c.build(wording); // reports errors in this inventory's wording
        });
        var refused = new RefusedValues(roles, some -> build.apply(some, _ -> {}));
        var taken = refused.leftOut();
        var kubespray = new Kubespray(roles);
        Cluster cluster;
        try {
            cluster = kubespray.into(defaults.network(), variables -> build.apply(taken, variables));
        } catch (InvalidClusterException e) {
            throw new InvalidClusterException(
                    e.problems().stream().map(taken::located).toList(), "the inventory");
        }
        var all = Lists.concat(
                warnings,
                refused.warnings(),
                kubespray.warnings(),
                roles.content().notTaken(Kubespray.VARIABLES, wording));
        return new Conversion(
                new Cluster(cluster.draft, cluster.warnings(), Map.of(), cluster.wording(), cluster.sources.copy()),
                roles.summary() + kubespray.summary(),
                Diagnostics.all(ErrorCode.INVALID_DEFINITION, all));
    }

    /**
     * Sets a definition's masters, workers and pools, whether masters run pods, and etcd's members where they are not the masters. A later call
     * of {@link Cluster.Builder#etcd} replaces these members.
     */
    public Cluster.Builder addTo(Cluster.Builder cluster) {
        if (hasOwnEtcd()) {
            cluster.etcd(cluster.draft().etcd().members(hosts(roles.etcd())));
        }
        return cluster.masters(hosts(roles.masters()))
                .workers(hosts(roles.workers()))
                .pools(roles.pools())
                .mastersRunPods(roles.mastersRunPods());
    }

    /** All hosts, in the inventory's order. */
    public List<Host> hosts() {
        return List.copyOf(hosts.keySet());
    }

    /**
     * Returns the hosts of a group, with those of its children.
     *
     * @throws NoSuchElementException if there is no such group; the message lists all groups
     */
    public List<Host> group(String name) {
        var members = roles.content().groups().get(name);
        if (members == null) {
            throw new NoSuchElementException("the inventory has no group \"" + name + "\", only "
                    + new TreeSet<>(roles.content().groups().keySet()));
        }
        return hosts(members);
    }

    /** The variables that {@link #addTo} does not take, doubtful guesses of roles, and the hosts that have no role. */
    public List<Diagnostic> warnings() {
        return Lists.concat(warnings, roles.content().notTaken(List.of(), wording));
    }

    /** A host's {@code ansible_user}. */
    public Optional<String> user(Host host) {
        return said(host).flatMap(InventoryHost::user);
    }

    /** A host's {@code ansible_ssh_private_key_file}, as it is written. */
    public Optional<String> keyFile(Host host) {
        return said(host).flatMap(InventoryHost::keyFile);
    }

    /** A host's {@code ansible_host}, if its {@code ip} gives the node another address. */
    public Optional<String> loginAddress(Host host) {
        return said(host).flatMap(InventoryHost::loginAddress);
    }

    @Override
    public String toString() {
        return "an inventory with masters " + hosts(roles.masters()) + " and workers " + hosts(roles.workers());
    }

    private boolean hasOwnEtcd() {
        var etcd = Set.copyOf(hosts(roles.etcd()));
        return !etcd.isEmpty() && !etcd.equals(Set.copyOf(hosts(roles.masters())));
    }

    private Optional<InventoryHost> said(Host host) {
        return Optional.ofNullable(hosts.get(host));
    }

    private static List<Host> hosts(List<InventoryHost> found) {
        return found.stream().map(InventoryHost::host).toList();
    }
}
