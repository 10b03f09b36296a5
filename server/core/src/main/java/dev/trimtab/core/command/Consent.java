package dev.trimtab.core.command;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of destructive effects that a request allows. Source: ADR 168. */
public record Consent(Set<Kind> kinds) {
    /** The name of the option in every interface. */
    public static final String OPTION = "allow-effects";

    public static final Consent NONE = of();

    public Consent {
        kinds = Sets.immutableEnumSet(kinds);
    }

    public static Consent of(Kind... kinds) {
        return new Consent(Set.of(kinds));
    }

    /** Returns the consent that some effects need. An unknown effect needs none. */
    public static Consent to(Collection<DestructiveEffect> effects) {
        return new Consent(effects.stream()
                .map(DestructiveEffect::kind)
                .filter(kind -> kind != Kind.UNKNOWN)
                .collect(Collectors.toSet()));
    }

    /**
     * Reads kinds with commas between them.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for a word that is no kind
     */
    public static Consent parse(String text) {
        return text.isEmpty()
                ? NONE
                : parse(Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text));
    }

    /** Reads one kind from each word, as {@link #parse(String)} does. */
    public static Consent parse(Collection<String> words) {
        return new Consent(words.stream().map(Consent::kind).collect(Collectors.toSet()));
    }

    private static Kind kind(String word) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new Failure.Malformed(
                                Path.ROOT,
                                OPTION + ": '" + Ascii.truncate(word, 40, "...")
                                        + "' is no kind of effect. The kinds are "
                                        + String.join(", ", of(Kind.values()).words()))
                        .asException());
    }

    public boolean isNone() {
        return kinds.isEmpty();
    }

    /** An unknown effect refuses nothing. Delivery asks the adapter again before it sends such a change. */
    public boolean allows(Kind kind) {
        return kind == Kind.UNKNOWN || kinds.contains(kind);
    }

    /** Returns the effects that this consent does not allow. */
    public List<DestructiveEffect> lackingFor(List<DestructiveEffect> effects) {
        return effects.stream().filter(effect -> !allows(effect.kind())).toList();
    }

    public Consent and(Consent other) {
        return other.isNone() ? this : new Consent(Sets.union(kinds, other.kinds));
    }

    /** Returns the kinds that both allow. */
    public Consent within(Consent other) {
        return new Consent(Sets.intersection(kinds, other.kinds));
    }

    public Consent without(Consent other) {
        return new Consent(Sets.difference(kinds, other.kinds));
    }

    public List<String> words() {
        return kinds.stream().map(Kind::toString).toList();
    }

    /** The form that {@link #parse(String)} reads. */
    @Override
    public String toString() {
        return String.join(",", words());
    }
}
