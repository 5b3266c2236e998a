package io.kha.internal.recipe.settings;

import io.kha.internal.recipe.identity.History;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.YamlTrees;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * What the cluster's history tells of the credentials that the API servers have issued and accepted.
 *
 * @param applies the newest first
 */
record TokenHistory(List<Apply> applies) {
    /** Kubelets replace a token within an hour. The history has only the start of an apply, so the apply gets another hour. */
    private static final Duration REPLACED = Duration.ofHours(2);

    record Apply(History.Entry entry, JsonNode kubeadm) {
        /** The values that the definition gave a flag of the API server. */
        List<String> values(String flag) {
            var joined = KubeadmSettings.arguments(kubeadm.at("/extraArgs/apiserver"))
                    .get(flag);
            return joined == null ? List.of() : FlagValues.split(joined);
        }
    }

    static TokenHistory of(Fleet fleet) {
        return fleet.advisory().cached(TokenHistory.class, () -> parsed(fleet));
    }

    private static TokenHistory parsed(Fleet fleet) {
        return new TokenHistory(History.of(fleet).entries().stream()
                .flatMap(entry -> YamlTrees.ifReadable(entry.definition()).stream()
                        .map(definition -> new Apply(entry, definition.path("kubeadm"))))
                .toList());
    }

    /** When pods have replaced the tokens that were issued under these applies; empty if there was no such apply. */
    Optional<Instant> replaced(Predicate<Apply> issuing) {
        var later = applies.stream().takeWhile(issuing.negate()).toList();
        if (later.size() == applies.size()) {
            return Optional.empty();
        }
        // A failed apply or a restore may have left an API server as it was.
        var ending = later.reversed().stream()
                .map(Apply::entry)
                .filter(entry -> entry.ended() && !History.isRestore(entry))
                .findFirst()
                .orElse(applies.getFirst().entry());
        return Optional.of(Instant.parse(ending.began()).plus(REPLACED).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Whether an entry of {@code stopAccepting} is as old as the history, which then cannot tell what it has ended. */
    boolean predates(String stopped) {
        return applies.isEmpty()
                || JsonTrees.texts(applies.getLast().kubeadm().path("stopAccepting"))
                        .contains(stopped);
    }
}
