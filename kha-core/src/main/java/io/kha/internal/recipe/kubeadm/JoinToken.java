package io.kha.internal.recipe.kubeadm;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Secret;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.Source;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A bootstrap token, with which hosts can join as workers. Kubernetes deletes the token when it ends.
 *
 * @param key the public part
 * @param secret the secret part
 * @param end the time when the token ends
 */
public record JoinToken(String key, Secret secret, Instant end) implements BuiltInStep {
    private static final String SECRETS = "/api/v1/namespaces/kube-system/secrets";
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";

    /**
     * Returns a new token that no cluster knows yet.
     *
     * @throws IllegalArgumentException if the life is shorter than a minute
     */
    public static JoinToken create(Source source, Duration life) {
        if (life.compareTo(Duration.ofMinutes(1)) < 0) {
            throw new IllegalArgumentException("a token must live for at least a minute, not " + Shown.time(life));
        }
        return new JoinToken(
                letters(source.random(), 6),
                Secret.of(letters(source.random(), 16)),
                source.now().plus(life).truncatedTo(ChronoUnit.SECONDS));
    }

    private static String letters(Random random, int count) {
        return random.ints(count, 0, LETTERS.length())
                .mapToObj(at -> LETTERS.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    /** The whole token. */
    public Secret token() {
        return Secret.of(key + "." + secret.revealText());
    }

    @Override
    public String id() {
        return StepId.JOIN_TOKEN.id();
    }

    @Override
    public String title() {
        return "the cluster has a token for joining";
    }

    private String name() {
        return "bootstrap-token-" + key;
    }

    private Read.Api read() {
        return new Read.Api(SECRETS + "/" + name());
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(read());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return seen.get(read()).status() == 200
                ? Decision.satisfied()
                : Decision.change(
                        "the token does not exist yet",
                        new Op.Api(
                                "create the token " + key + " for joining",
                                "POST",
                                SECRETS,
                                "application/json",
                                Content.of(Secret.of(object())),
                                Map.of(read(), Op.Unsettled.UNSETTLED)));
    }

    private String object() {
        var data = new TreeMap<String, String>();
        Map.of(
                        "token-id", key,
                        "token-secret", secret.revealText(),
                        "expiration", end.toString(),
                        "description", "made by kha for hosts that kha does not reach",
                        "usage-bootstrap-authentication", "true",
                        "usage-bootstrap-signing", "true",
                        "auth-extra-groups", "system:bootstrappers:kubeadm:default-node-token")
                .forEach((key, value) -> data.put(key, Base64Text.encode(value)));
        return JSON.valueToTree(Map.of(
                        "apiVersion", "v1",
                        "kind", "Secret",
                        "type", "bootstrap.kubernetes.io/token",
                        "metadata", Map.of("name", name(), "namespace", "kube-system"),
                        "data", data))
                .toString();
    }
}
