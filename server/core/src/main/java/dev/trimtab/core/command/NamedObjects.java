package dev.trimtab.core.command;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The objects to which a {@link Consent} is bound, each with the kind of harm that it may suffer. Only digests are kept, since a name may be
 * long or confidential. Source: ADR 239.
 */
public record NamedObjects(Set<String> digests) {
    public static final NamedObjects NONE = new NamedObjects(Set.of());

    private static final int DIGEST_BYTES = 9;

    /** Binds a consent to the objects of one change's effects. An object that may exist already counts as one that is taken over. */
    public static NamedObjects of(Consent consent, Collection<DestructiveEffect> effects) {
        return new NamedObjects(effects.stream()
                .filter(effect -> consent.allows(kind(effect)))
                .flatMap(effect -> effect.objects().stream().map(object -> digest(effect, object)))
                .collect(Collectors.toUnmodifiableSet()));
    }

    private static Kind kind(DestructiveEffect effect) {
        return effect.kind() == Kind.UNKNOWN ? Kind.TAKE_OVER : effect.kind();
    }

    private static String digest(DestructiveEffect effect, String object) {
        byte[] hash = Hashing.sha256()
                .hashString(kind(effect) + " " + effect.backend() + " " + object, StandardCharsets.UTF_8)
                .asBytes();
        return BaseEncoding.base64Url().encode(hash, 0, DIGEST_BYTES);
    }

    /** Returns those objects of an effect that are named. */
    public List<String> among(DestructiveEffect effect) {
        return effect.objects().stream()
                .filter(object -> digests.contains(digest(effect, object)))
                .toList();
    }

    /** Whether all objects of an effect are named. */
    public boolean names(DestructiveEffect effect) {
        return !isNone() && among(effect).size() == effect.objects().size();
    }

    public boolean isNone() {
        return digests.isEmpty();
    }

    /** Returns the objects of all of these. */
    public static NamedObjects all(Collection<NamedObjects> some) {
        return new NamedObjects(
                some.stream().flatMap(one -> one.digests.stream()).collect(Collectors.toUnmodifiableSet()));
    }

    public NamedObjects without(NamedObjects other) {
        return new NamedObjects(Set.copyOf(Sets.difference(digests, other.digests)));
    }

    /** Reads the stored form. */
    public static NamedObjects parse(String text) {
        return text.isEmpty() ? NONE : new NamedObjects(Set.copyOf(Splitter.on(',').splitToList(text)));
    }

    /** The stored form. */
    @Override
    public String toString() {
        return digests.stream().sorted().collect(Collectors.joining(","));
    }
}
