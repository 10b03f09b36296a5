package dev.trimtab.core.command;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import dev.trimtab.core.authz.Source;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a change of one target came about, as far as its delivery depends on that. It is stored with the transaction. Source: ADR 130.
 *
 * @param undo null unless it takes something back
 * @param importedFrom the backend that the values were read from, also for the undo of that; empty if unknown, and null for other changes
 * @param merged the leaf-lists in which it only adds and removes values, so that a device keeps its other ones. Source: ADR 153
 * @param consent the destructive effects that its request has allowed
 * @param named the objects of those effects; none if they were not known at its commit, or if it has no effects at an adapter
 */
public record Lineage(
        @Nullable Undo undo,
        @Nullable String importedFrom,
        Set<Mark> marks,
        Set<Path> merged,
        Consent consent,
        NamedObjects named) {
    public static final Lineage NONE = of(null, null);
    public static final Lineage UNDO = of(new Undo(Revision.NONE, null), null);

    /**
     * What an undo takes back.
     *
     * @param revision {@link Revision#NONE} if it names none, as a Git revert
     * @param backTo the earlier revision that an undo of many transactions leads back to; null for other undos. Source: ADR 195
     */
    public record Undo(Revision revision, @Nullable Revision backTo) {}

    /** Something that holds for a change, with its word in the stored form. */
    public enum Mark {
        /** It was made as a confirmed commit. */
        TIMED("timed"),
        /** It is undone if its verification fails. Source: ADR 183. */
        VERIFIED("verified"),
        /** It is an undo that nobody has previewed. It leaves a value that somebody has set at the device since. */
        KEEPS_DRIFT("keeps-drift"),
        /** Nobody has asked for such an undo, so it must not open a trunk. */
        AUTOMATIC("automatic"),
        /** No adapter has named its effects before the commit, so delivery has to ask. Source: ADR 168. */
        UNEXAMINED("unexamined"),
        /** Its source needs no consent, so delivery allows the effects that are its own. Source: ADR 239. */
        EXEMPT("exempt"),
        /** Its author has the right to take objects over. */
        ENTITLED("entitled"),
        /** It gives a spare the whole configuration of another device, so what the spare had before is not missed. */
        REPLACES("replaces");

        private final String word;

        Mark(String word) {
            this.word = word;
        }
    }

    public Lineage {
        marks = Sets.immutableEnumSet(marks);
    }

    private static Lineage of(@Nullable Undo undo, @Nullable String importedFrom) {
        return new Lineage(undo, importedFrom, Set.of(), Set.of(), Consent.NONE, NamedObjects.NONE);
    }

    public static Lineage backTo(Revision revision) {
        return of(new Undo(Revision.NONE, revision), null);
    }

    public static Lineage importFrom(String backend) {
        return of(null, backend);
    }

    public static Lineage undoOf(TargetChange change) {
        Lineage undone = change.lineage();
        return of(new Undo(change.revision(), null), undone.importedFrom()).merging(undone.merged());
    }

    /** Releases before 0.6.0 stored none. Their default comments tell it. */
    public static Lineage ofComment(String comment) {
        if (comment.equals("imported from the backend") || comment.equals("taken over from the backend")) {
            return importFrom("");
        }
        return comment.startsWith("rollback of transaction ") ? UNDO : NONE;
    }

    public boolean is(Mark mark) {
        return marks.contains(mark);
    }

    public boolean isUndo() {
        return undo != null;
    }

    /** The revision that an undo takes back; {@link Revision#NONE} if it names none, and for other changes. */
    public Revision undone() {
        return undo == null ? Revision.NONE : undo.revision();
    }

    public @Nullable Revision backTo() {
        return undo == null ? null : undo.backTo();
    }

    /** Whether the change is an import from a backend, or the undo of one. Earlier releases did not store the backend. */
    public boolean isImportAt(String backend) {
        return importedFrom != null && (importedFrom.isEmpty() || importedFrom.equals(backend));
    }

    /** Returns this lineage with more leaf-lists that are merged. */
    public Lineage merging(Set<Path> lists) {
        return merged.containsAll(lists)
                ? this
                : new Lineage(undo, importedFrom, marks, Set.copyOf(Sets.union(merged, lists)), consent, named);
    }

    /** Returns this lineage as it is stored with a transaction. */
    public Lineage with(Consent given, boolean unexamined) {
        return (given.equals(consent) ? this : new Lineage(undo, importedFrom, marks, merged, given, named))
                .with(Mark.UNEXAMINED, unexamined);
    }

    public Lineage naming(NamedObjects objects) {
        return objects.equals(named) ? this : new Lineage(undo, importedFrom, marks, merged, consent, objects);
    }

    public Lineage with(Mark mark, boolean holds) {
        if (is(mark) == holds) {
            return this;
        }
        return new Lineage(undo, importedFrom, Sets.symmetricDifference(marks, Set.of(mark)), merged, consent, named);
    }

    public Lineage keepingDrift(Source source) {
        return with(Consent.NONE, false)
                .with(Mark.KEEPS_DRIFT, true)
                .with(Mark.AUTOMATIC, source.is(Source.Trait.AUTOMATIC));
    }

    /** Returns this lineage for a change that is undone unless it is confirmed. */
    public Lineage timed() {
        return with(Consent.NONE, false).with(Mark.TIMED, true);
    }

    /** Returns this lineage for a change that is undone if its verification fails. */
    public Lineage verified() {
        return with(Mark.VERIFIED, true);
    }

    /** The stored form. */
    public String text() {
        Revision backTo = backTo();
        return ((isUndo() ? " undo=" + undone().value() : "")
                        + (importedFrom == null ? "" : " import=" + importedFrom)
                        + (backTo == null ? "" : " back-to=" + backTo.value())
                        + text(Mark.TIMED)
                        + text(Mark.VERIFIED)
                        + text(Mark.KEEPS_DRIFT)
                        + text(Mark.AUTOMATIC)
                        + (consent.isNone() ? "" : " allows=" + consent)
                        + (named.isNone() ? "" : " objects=" + named)
                        + text(Mark.UNEXAMINED)
                        + text(Mark.EXEMPT)
                        + text(Mark.ENTITLED)
                        + text(Mark.REPLACES)
                        + (merged.isEmpty()
                                ? ""
                                : merged.stream()
                                        .map(path -> URLEncoder.encode(path.toString(), StandardCharsets.UTF_8))
                                        .sorted()
                                        .collect(Collectors.joining(",", " merged=", ""))))
                .strip();
    }

    private String text(Mark mark) {
        return is(mark) ? " " + mark.word + "=true" : "";
    }

    public static Lineage parse(String text) {
        Map<String, String> words =
                Splitter.on(' ').omitEmptyStrings().withKeyValueSeparator('=').split(text);
        Revision undone = revision(words.get("undo"));
        return new Lineage(
                undone == null ? null : new Undo(undone, revision(words.get("back-to"))),
                words.get("import"),
                Stream.of(Mark.values())
                        .filter(mark -> words.containsKey(mark.word))
                        .collect(Collectors.toSet()),
                Splitter.on(',')
                        .omitEmptyStrings()
                        .splitToStream(words.getOrDefault("merged", ""))
                        .map(path -> Path.parse(URLDecoder.decode(path, StandardCharsets.UTF_8)))
                        .collect(Collectors.toUnmodifiableSet()),
                Consent.parse(words.getOrDefault("allows", "")),
                NamedObjects.parse(words.getOrDefault("objects", "")));
    }

    private static @Nullable Revision revision(@Nullable String number) {
        return number == null ? null : new Revision(Long.parseLong(number));
    }
}
