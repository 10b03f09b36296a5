package dev.trimtab.reviews.changerequest;

import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.trimtab.core.admission.Call;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.UnreadableWrites;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The unfiltered difference that a valid command makes, now or when an override ends; or the call of an action.
 *
 * @param guesses what it writes and its author cannot read
 * @param callInput with its secrets, which {@code changes} has masked; empty unless it is a call
 * @param unchanged the targets that it writes to without a change
 */
public record Difference(
        SortedMap<TargetId, TargetChange> changes,
        SortedMap<TargetId, List<Path>> guesses,
        String callInput,
        Set<TargetId> unchanged) {
    /** Begins the digest of a call. */
    static final String CALL = "call ";

    /** A call is shown as if its input were written to the action. */
    static Difference of(Call call) {
        var change = new TargetChange(
                call.model(), Revision.NONE, List.of(new Edit.Put(call.action(), call.maskedInput(), null)));
        return new Difference(new TreeMap<>(Map.of(call.target(), change)), new TreeMap<>(), call.input(), Set.of());
    }

    public static Difference of(Write write, Authorizer authorizer) {
        SortedMap<TargetId, TargetChange> changes = new TreeMap<>();
        write.parts().forEach((target, part) -> changes.put(target, withDeferred(part)));
        SortedMap<TargetId, List<Path>> guesses = new TreeMap<>();
        for (TargetId target : write.named()) {
            write.model(target)
                    .map(model ->
                            UnreadableWrites.of(authorizer, write.candidate().pending(), target, model))
                    .filter(paths -> !paths.isEmpty())
                    .ifPresent(paths -> guesses.put(target, paths));
        }
        return new Difference(changes, guesses, "", write.candidate().unchanged());
    }

    private static TargetChange withDeferred(Candidate.Part part) {
        TargetChange change = part.change();
        List<Edit> edits = Stream.concat(
                        change.edits().stream(),
                        part.rendered().stream().flatMap(rendered -> rendered.deferred().stream()))
                .toList();
        return new TargetChange(change.model(), change.revision(), edits, change.migrated(), change.requested())
                .with(change.lineage());
    }

    /** Returns the difference of a proposal, whose deletes are guesses too: an answer that nothing changes would tell what is absent. */
    static Difference ofProposal(Write write, Authorizer authorizer) {
        Difference all = of(write, authorizer).sorted(write);
        Command command = write.command();
        all.guesses
                .keySet()
                .forEach(target -> write.model(target).ifPresent(model -> all.addRightGuesses(write, target, model)));
        all.changes.replaceAll((target, change) -> change.with(command.lineageAt(target)));
        command.operations().stream()
                .filter(one -> one instanceof Operation.Delete
                        && !authorizer
                                .decide(command.principal(), Action.READ, one.target())
                                .allows(one.path()))
                .forEach(one -> all.guesses
                        .computeIfAbsent(one.target(), _ -> new ArrayList<>())
                        .add(one.path()));
        return all;
    }

    /** A secret that is written with its present value looks like any other. Otherwise each reader of the request could confirm a guess. */
    private void addRightGuesses(Write write, TargetId target, LoadedModel model) {
        TargetChange change = changes.getOrDefault(target, new TargetChange(model.id(), Revision.NONE, List.of()));
        Set<Path> edited = change.edits().stream().map(Edit::path).collect(Collectors.toSet());
        List<Edit> same = UnreadableWrites.secretsAsUnchanged(write.candidate().pending(), target, model).stream()
                .filter(edit -> TargetChange.atAndAbove(edit.path()).noneMatch(edited::contains))
                .toList();
        UnaryOperator<List<Edit>> with =
                edits -> Stream.concat(edits.stream(), same.stream()).toList();
        if (!same.isEmpty()) {
            changes.put(
                    target,
                    sorted(
                            new TargetChange(
                                    change.model(),
                                    change.revision(),
                                    with.apply(change.edits()),
                                    change.migrated(),
                                    change.requested().map(with)),
                            model));
        }
    }

    /** Whether the difference has these values before and after, whoever writes them. */
    boolean hasSameValues(Map<TargetId, TargetChange> others) {
        return digestOf(changes).equals(digestOf(others));
    }

    private static String digestOf(Map<TargetId, TargetChange> changes) {
        SortedMap<TargetId, TargetChange> real = new TreeMap<>();
        changes.forEach((target, change) -> {
            List<Edit> edits = change.edits().stream()
                    .filter(edit -> !(edit instanceof Edit.Put put && put.json().equals(put.before())))
                    .toList();
            if (!edits.isEmpty() || change.migrated().isPresent()) {
                real.put(target, new TargetChange(change.model(), change.revision(), edits, change.migrated()));
            }
        });
        return new Difference(real, new TreeMap<>(), "", Set.of()).digest();
    }

    /** The noun for it in messages. */
    String noun() {
        return callInput.isEmpty() ? "change" : "call";
    }

    /** Returns the difference with its edits in an order that does not depend on the order of the operations. */
    public Difference sorted(Write write) {
        SortedMap<TargetId, TargetChange> sorted = new TreeMap<>();
        write.parts()
                .forEach((target, part) -> sorted.put(
                        target, sorted(withDeferred(part), part.tree().served().model())));
        return new Difference(sorted, guesses, callInput, unchanged);
    }

    public SortedSet<TargetId> targets() {
        SortedSet<TargetId> all = new TreeSet<>(changes.keySet());
        all.addAll(guesses.keySet());
        return all;
    }

    /** Returns the targets without those that only services change; all of them if there are no others. */
    public SortedSet<TargetId> ownTargets() {
        SortedSet<TargetId> own = new TreeSet<>(guesses.keySet());
        own.addAll(
                Maps.filterValues(changes, change -> !change.isOnlyRendered()).keySet());
        return own.isEmpty() ? targets() : own;
    }

    /** Equal for the same values before and after, whatever else has changed. It is never shown: secrets are in it. */
    String digest() {
        Hasher hasher = Hashing.sha256().newHasher();
        Consumer<String> add = text -> hasher.putInt(text.length()).putUnencodedChars(text);
        changes.forEach((target, change) -> {
            add.accept("target " + target + " " + change.model());
            change.migrated().ifPresent(migrated -> add.accept("from " + migrated.from() + " " + migrated.config()));
            for (Edit edit : change.edits()) {
                add.accept(edit.path().toString());
                add.accept(Objects.requireNonNullElse(edit.before(), ""));
                add.accept(edit instanceof Edit.Put put ? put.json() : "");
            }
        });
        guesses.forEach((target, paths) ->
                paths.stream().map(Path::toString).sorted().forEach(path -> add.accept("guess " + target + path)));
        return callInput.isEmpty()
                ? hasher.hash().toString()
                : CALL + hasher.putUnencodedChars(callInput).hash();
    }

    /** Sorts edits by their paths. Those of the entries of a list in the user's order keep their order, which is part of the change. */
    private static TargetChange sorted(TargetChange change, LoadedModel model) {
        var keys = new IdentityHashMap<Edit, String>();
        change.edits()
                .forEach(edit ->
                        keys.put(edit, (edit instanceof Edit.Put ? "put " : "delete ") + sortKey(edit.path(), model)));
        List<Edit> edits =
                change.edits().stream().sorted(Comparator.comparing(keys::get)).toList();
        return new TargetChange(change.model(), change.revision(), edits, change.migrated(), change.requested())
                .with(change.lineage());
    }

    private static String sortKey(Path path, LoadedModel model) {
        return !path.isRoot() && PathResolver.logged(model, path).schema().orderedByUser()
                ? path.parent().child(path.elements().getLast().name()).toString()
                : path.toString();
    }
}
