package io.kha.internal.definition;

import io.kha.Cni;
import io.kha.KhaException;
import io.kha.internal.model.ManifestSecrets;
import io.kha.internal.model.Shown;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;

/** Reads a manifest from a file, a URL or the document itself, as a network that has no addresses yet. */
final class ManifestCodec implements Codec<Cni> {

    @Override
    public Optional<Cni> read(Value value, String example, ReadContext context) {
        if (value instanceof Value.Scalar scalar && scalar.text().contains("\n")) {
            var network = Cni.manifest("", scalar.text());
            secret(network)
                    .ifPresent(what ->
                            context.warning(value, what, "put the manifest into a file, and name that file here"));
            return Optional.of(network);
        }
        if (value instanceof Value.Scalar scalar && scalar.text().matches("(?i)https?://.*")) {
            try {
                return Optional.of(Cni.manifest("", new URI(scalar.text())));
            } catch (URISyntaxException e) {
                context.error(
                        value,
                        ValueNames.what(value) + " is not a URL",
                        "correct the URL near its character " + (e.getIndex() + 1));
                return Optional.empty();
            }
        }
        return Scalars.PATH.read(value, example, context).map(file -> Cni.manifest("", file));
    }

    /** Writes where the manifest came from; a given text as it is. */
    @Override
    public Object write(Cni network, String where, SecretReferences references) {
        if (!network.manifestSource().isEmpty()) {
            return network.manifestSource();
        }
        var secret = secret(network);
        if (secret.isPresent()) {
            throw new KhaException(where + " cannot be written: " + secret.get()
                    + ": put the manifest into a file, and give that file to Cni.manifest");
        }
        return network.manifest().orElse("");
    }

    private static Optional<String> secret(Cni network) {
        return network.manifest()
                .filter(text -> network.trouble().isEmpty())
                .flatMap(text -> ManifestSecrets.in(text).stream().findFirst())
                .map(found -> "the manifest has the data of the Secret " + Shown.quoted(found.secret())
                        + ", which every reader of the definition can see");
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("type", "string");
    }
}
