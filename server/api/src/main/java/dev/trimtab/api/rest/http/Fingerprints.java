package dev.trimtab.api.rest.http;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Fingerprint;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.SecretLeaves;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * The first part of an object's entity tag: what is configured there, as far as the reader sees it. A secret that is masked counts with its
 * value, through a hash under a key of the server that includes its place: so the tag changes with it, and confirms no guess.
 */
public record Fingerprints(Supplier<HashFunction> keyed) {
    /** Empty for an object that is too large. */
    public OptionalLong of(VisibleTarget target, Instance at) {
        NormalizedNode node = target.view().read(at.id(), Content.CONFIG).orElse(null);
        return withSecrets(target.configured(at), target, at, node);
    }

    /** The same for what another tree of the target has there. */
    public OptionalLong of(
            VisibleTarget target, Instance at, @Nullable NormalizedNode node, @Nullable NormalizedNode annotations) {
        return withSecrets(Fingerprint.configured(at, node, annotations, target.visibility()), target, at, node);
    }

    private OptionalLong withSecrets(
            OptionalLong visible, VisibleTarget target, Instance at, @Nullable NormalizedNode node) {
        Map<String, Long> secrets = visible.isEmpty() ? Map.of() : SecretLeaves.masked(at, node, target.visibility());
        if (secrets.isEmpty()) {
            return visible;
        }
        Hasher hash = keyed.get()
                .newHasher()
                .putUnencodedChars(target.view().snapshot().target().value());
        secrets.forEach((path, value) ->
                hash.putInt(path.length()).putUnencodedChars(path).putLong(value));
        return OptionalLong.of(visible.getAsLong() + hash.hash().asLong());
    }
}
