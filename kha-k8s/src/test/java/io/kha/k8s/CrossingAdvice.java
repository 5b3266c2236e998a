package io.kha.k8s;

import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Problem;
import io.kha.Rotation;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One {@link Remedy} constant in a message, with its argument and the hosts that it is about. */
record CrossingAdvice(Remedy remedy, String argument, List<Host> hosts) {

    /** The constants that an operator can act on. Of two with the same form, one is enough. */
    private static final List<Remedy> KNOWN = List.of(
            Remedy.REACH,
            Remedy.ALLOW_EVICTION,
            Remedy.MAKE_ROOM,
            Remedy.GIVE_KEYS,
            Remedy.AS_IN_BACKUP,
            Remedy.ADD_MASTER,
            Remedy.END_REPAIR,
            Remedy.OUT_FOR_REPAIR,
            Remedy.LEAVING,
            Remedy.FORGET,
            Remedy.SET_ENDPOINT,
            Remedy.SET_VERSION,
            Remedy.PLAN_ABSENT,
            Remedy.PLAN_WITHOUT,
            Remedy.PLAN,
            Remedy.NEW_PLAN,
            Remedy.APPLY,
            Remedy.RENEW,
            Remedy.RENEW_WITHOUT,
            Remedy.ROTATE_STAGE,
            Remedy.BACKUP_FROM,
            Remedy.RESTORE,
            Remedy.UNDO_RESTORE,
            Remedy.RESET_WITHOUT,
            Remedy.RESET,
            Remedy.RESET_HOST);

    /** Has one group for each of them: its argument. */
    private static final Pattern ANY =
            Pattern.compile(KNOWN.stream().map(CrossingAdvice::pattern).collect(Collectors.joining("|")));

    private static String pattern(Remedy remedy) {
        var parts = remedy.in(Wording.COMMAND, "@").split("@", -1);
        var argument = parts.length == 1 ? "()" : parts[1].isEmpty() ? "(\\S+)" : "([^`]+?)" + Pattern.quote(parts[1]);
        return Pattern.quote(parts[0]) + argument;
    }

    /** The alternatives that a problem's remedy offers, each with what to do in turn. */
    static List<List<CrossingAdvice>> in(Problem problem, CrossingSite site) {
        return Stream.of(problem.remedy().split("; |, or |\\. "))
                .map(way -> ANY.matcher(way)
                        .results()
                        .map(found -> of(found, way, problem, site))
                        .toList())
                .filter(way -> !way.isEmpty())
                .toList();
    }

    private static CrossingAdvice of(MatchResult found, String way, Problem problem, CrossingSite site) {
        int group = IntStream.rangeClosed(1, KNOWN.size())
                .filter(each -> found.group(each) != null)
                .findFirst()
                .orElseThrow();
        var remedy = KNOWN.get(group - 1);
        // A message that names no host means those that the plan reports as being away.
        var away = site.definition.hosts().stream()
                .filter(host ->
                        !site.isOn(host) || site.definition.outForRepair().contains(host))
                .toList();
        var hosts = Stream.of(found.group(group), way, problem.remedy(), problem.where(), problem.what())
                .map(CrossingSite::named)
                .filter(named -> !named.isEmpty())
                .findFirst()
                .orElse(away);
        return new CrossingAdvice(remedy, found.group(group), hosts);
    }

    boolean leavesOut() {
        return remedy == Remedy.PLAN_WITHOUT || remedy == Remedy.RENEW_WITHOUT;
    }

    boolean isPossible(CrossingSite site) {
        return (remedy != Remedy.REACH && remedy != Remedy.END_REPAIR) || Collections.disjoint(hosts, site.lost);
    }

    boolean isFulfilled(CrossingSite site) {
        var definition = site.definition;
        return switch (remedy) {
            case REACH -> hosts.stream().allMatch(site::isOn);
            case GIVE_KEYS -> !definition.kubeadm().encryptionKeys().isEmpty();
            case ALLOW_EVICTION -> !site.blocksDrains;
            case END_REPAIR -> Collections.disjoint(hosts, definition.outForRepair());
            case OUT_FOR_REPAIR -> definition.outForRepair().containsAll(hosts);
            case LEAVING -> definition.leaving().containsAll(hosts);
            case FORGET -> Collections.disjoint(hosts, Lists.concat(definition.hosts(), definition.leaving()));
            case SET_VERSION -> definition.kubernetes().toString().equals(argument);
            case PLAN_WITHOUT, RENEW_WITHOUT, RESET_WITHOUT -> site.absent.containsAll(hosts);
            default -> false;
        };
    }

    /** 0 for what loses nothing, 1 for a running host, 2 for the newest data, 3 for the cluster. */
    int harm(CrossingSite site) {
        return switch (remedy) {
            case LEAVING, FORGET, RESET_HOST ->
                hosts.stream()
                                .anyMatch(host -> !site.lost.contains(host)
                                        && site.definition.hosts().contains(host))
                        ? 1
                        : 0;
            case RESTORE, UNDO_RESTORE -> 2;
            case RESET -> 3;
            default -> 0;
        };
    }

    /** Changes the hosts or the definition as advised. */
    void follow(CrossingSite site, Kha kha) {
        switch (remedy) {
            case REACH -> site.switchOn(hosts);
            case ALLOW_EVICTION -> site.blocksDrains = false;
            case MAKE_ROOM -> site.addWorker(); // simulated pods never lack anything but a node
            case GIVE_KEYS -> site.edit(c -> c.kubeadm(k -> k.encryptionKeys(CrossingOperation.KEY)));
            case AS_IN_BACKUP ->
                site.edit(c -> c.endpoint(site.backedUp.endpoint()).programs(site.backedUp.programs()));
            case ADD_MASTER -> site.addMaster();
            case END_REPAIR -> site.endRepair(hosts);
            case OUT_FOR_REPAIR -> site.repair(hosts);
            case LEAVING -> site.leave(hosts);
            case FORGET -> site.forget(hosts);
            case SET_ENDPOINT -> site.edit(c -> c.endpoint(Endpoint.vip(argument.split(":")[0])));
            case SET_VERSION -> site.edit(c -> c.kubernetes(argument));
            case PLAN_ABSENT, PLAN_WITHOUT, RENEW_WITHOUT, RESET_WITHOUT ->
                hosts.stream().filter(site.definition.hosts()::contains).forEach(site.absent::add);
            case BACKUP_FROM -> site.backUp(to -> kha.backup(site.definition, to, argument));
            default -> {}
        }
    }

    Optional<CrossingCommand> command() {
        return switch (remedy) {
            case RENEW, RENEW_WITHOUT -> Optional.of(CrossingCommand.RENEW);
            case MAKE_ROOM, PLAN, APPLY, NEW_PLAN, PLAN_ABSENT -> Optional.of(CrossingCommand.APPLY);
            case ROTATE_STAGE ->
                Optional.of(CrossingCommand.rotate(Rotation.valueOf(
                        argument.split(" ")[0].toUpperCase(Locale.ROOT).replace('-', '_'))));
            case RESTORE -> Optional.of(CrossingCommand.RESTORE);
            case UNDO_RESTORE -> Optional.of(CrossingCommand.UNDO);
            case RESET -> Optional.of(CrossingCommand.RESET);
            case RESET_HOST -> Optional.of(CrossingCommand.reset(hosts));
            default -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return remedy + "(" + argument + ")" + hosts;
    }
}
