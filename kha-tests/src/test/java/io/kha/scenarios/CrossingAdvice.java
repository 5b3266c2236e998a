package io.kha.scenarios;

import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Fix;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Rotation;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One action of a remedy, as the crossing's operator takes it. The remedy's words play no part. */
record CrossingAdvice(Fix.Action action) {

    /** The alternatives that a problem offers, each with what to do in turn. */
    static List<List<CrossingAdvice>> in(Diagnostic problem) {
        return problem.remedies().stream()
                .map(fix -> fix.actions().stream().map(CrossingAdvice::new).toList())
                .toList();
    }

    /** The action's id, and the path of an edit. */
    String name() {
        return (action.id() + " " + argument("path")).strip();
    }

    private String argument(String name) {
        return action.arguments().getOrDefault(name, "");
    }

    private String value() {
        return YamlTrees.ifReadable(argument("value")).getFirst().asString();
    }

    List<Host> hosts() {
        return action.hosts().stream().map(CrossingSite::host).toList();
    }

    boolean leavesOut() {
        return List.of("retry", "renew").contains(name()) && !hosts().isEmpty();
    }

    boolean endsRepair() {
        return name().equals("remove-hosts outForRepair");
    }

    boolean isPossible(CrossingSite site) {
        return switch (name()) {
            case "make-reachable", "remove-hosts outForRepair", "move-hosts masters", "repair-disk", "fix-login" ->
                Collections.disjoint(hosts(), site.lost);
            case "keep-off" -> hosts().stream().noneMatch(site::answers);
            case "run" ->
                CrossingDamage.canRun(argument("command")) && hosts().stream().allMatch(site::isOn);
            case "set kubernetes" -> !argument("value").isEmpty();
            default -> work(site).isPresent() || command().isPresent();
        };
    }

    boolean isFulfilled(CrossingSite site) {
        var definition = site.definition;
        var hosts = hosts();
        return switch (name()) {
            case "make-reachable" -> hosts.stream().allMatch(site::answers);
            case "fix-login" -> hosts.stream().noneMatch(host -> site.parts(host).refusesLogin);
            case "set kubeadm.encryptionKeys" ->
                !definition.kubeadm().encryptionKeys().isEmpty();
            case "allow-eviction" -> !site.blocksDrains;
            case "remove-hosts outForRepair" -> Collections.disjoint(hosts, definition.outForRepair());
            case "add-hosts outForRepair" -> definition.outForRepair().containsAll(hosts);
            case "move-hosts leaving" -> definition.leaving().containsAll(hosts);
            case "remove-hosts" -> Collections.disjoint(hosts, Lists.concat(definition.hosts(), definition.leaving()));
            case "set kubernetes" ->
                isPossible(site) && definition.kubernetes().toString().equals(value());
            case "retry", "renew", "reset-cluster" -> !hosts.isEmpty() && site.absent.containsAll(hosts);
            default -> false;
        };
    }

    /** 0 for what loses nothing, 1 for a running host, 2 for the newest data, 3 for the cluster. */
    int harm(CrossingSite site) {
        return switch (name()) {
            case "move-hosts leaving", "remove-hosts", "reset-hosts" ->
                Collections.disjoint(CrossingSite.without(hosts(), site.lost), site.definition.hosts()) ? 0 : 1;
            case "restore", "undo-restore" -> 2;
            case "reset-cluster" -> 3;
            default -> 0;
        };
    }

    /** Changes the hosts or the definition as advised. */
    void follow(CrossingSite site, Kha kha) {
        work(site).ifPresent(work -> work.accept(kha));
    }

    private Optional<Consumer<Kha>> work(CrossingSite site) {
        Consumer<Kha> work = switch (name()) {
            case "make-reachable", "fix-login" -> _ -> site.switchOn(hosts());
            case "repair-disk" -> _ -> hosts().forEach(host -> CrossingDamage.repairDisk(site, host));
            case "run" -> _ -> hosts().forEach(host -> CrossingDamage.run(site, host, argument("command")));
            case "allow-eviction" -> _ -> site.blocksDrains = false;
            case "let-pods-run" -> _ -> site.addWorker(); // simulated pods never lack anything but a node
            case "set kubeadm.encryptionKeys" ->
                _ -> site.edit(c -> c.kubeadm(k -> k.encryptionKeys(CrossingOperation.KEY)));
            case "match-backup" ->
                _ -> site.edit(c -> c.endpoint(site.backedUp.endpoint()).programs(site.backedUp.programs()));
            case "add masters" -> _ -> site.addMaster();
            case "remove-hosts outForRepair" -> _ -> site.endRepair(hosts());
            case "add-hosts outForRepair" -> _ -> site.repair(hosts());
            case "move-hosts leaving" -> _ -> site.leave(hosts());
            case "move-hosts masters" -> _ -> site.keepMasters(hosts());
            case "remove-hosts" -> _ -> site.forget(hosts());
            case "use-endpoint" ->
                _ -> site.edit(c -> c.endpoint(
                        argument("address").startsWith("127.")
                                ? Endpoint.nodeProxy()
                                : Endpoint.vip(argument("address").split(":", -1)[0])));
            case "set kubernetes" -> _ -> site.edit(c -> c.kubernetes(value()));
            case "retry", "apply", "renew", "reset-cluster" ->
                _ -> hosts().stream().filter(site.definition.hosts()::contains).forEach(site.absent::add);
            case "backup-survivor" ->
                kha -> site.backUp(
                        to -> kha.backup(site.definition, to, action.hosts().getFirst()));
            default -> null;
        };
        return Optional.ofNullable(work);
    }

    Optional<CrossingCommand> command() {
        return switch (name()) {
            case "renew" -> Optional.of(CrossingCommand.RENEW);
            case "let-pods-run", "plan", "apply" -> Optional.of(CrossingCommand.APPLY);
            case "apply-without-change" -> Optional.of(CrossingCommand.APPLY_FORMER);
            case "rotate" ->
                Stream.of(Rotation.values())
                        .filter(stage -> CrossingPair.word(stage).equals(argument("stage")))
                        .findFirst()
                        .map(CrossingCommand::rotate);
            case "restore" -> Optional.of(CrossingCommand.RESTORE);
            case "undo-restore" -> Optional.of(CrossingCommand.UNDO);
            case "reset-cluster" -> Optional.of(CrossingCommand.RESET);
            case "reset-hosts" -> Optional.of(CrossingCommand.reset(hosts()));
            default -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return action.toString();
    }
}
