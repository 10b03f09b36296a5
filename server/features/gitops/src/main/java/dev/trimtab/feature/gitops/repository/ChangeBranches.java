package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Pushes changes as branches, for somebody to merge. Thread-safe. */
final class ChangeBranches {
    private static final String PREFIX = "trimtab/proposal-";
    private static final int OPEN_MAX = 200;
    private static final int OPEN_OF_ONE_AUTHOR_MAX = 20;
    private static final int NAMES_MAX = 20;

    private final Services services;
    private final RepositorySettings repository;
    private final Remote remote;

    ChangeBranches(Services services, RepositorySettings repository, Remote remote) {
        this.services = services;
        this.repository = repository;
        this.remote = remote;
    }

    /** Pushes what a command would change, in place of its author's earlier change of the same places, and gives the branch's name. */
    synchronized String offer(Command command) throws BackendException {
        Map<TargetId, TargetSnapshot> present = new HashMap<>();
        command.operations()
                .forEach(operation -> services.targets()
                        .find(operation.target())
                        .ifPresent(view -> present.put(operation.target(), view.snapshot())));
        Set<TargetId> named = Set.copyOf(present.keySet());
        services.targets()
                .all()
                .forEach(view -> present.putIfAbsent(view.snapshot().target(), view.snapshot()));
        Preview preview = services.transactions().previews().preview(command);
        if (!preview.refused().isEmpty() || !preview.broken().isEmpty()) {
            throw new BackendRefusedException("the configuration has changed meanwhile");
        }
        String head = remote.fetch().orElseThrow(() -> new BackendRefusedException("the branch does not exist"));
        String author = command.principal().subject();
        String ofAuthor = PREFIX + digest(repository.source() + " " + author) + "-";
        String branch = ofAuthor + digest(places(command, preview));
        Map<String, String> branches = remote.branches(PREFIX);
        requireRoom(branches, head, branch, ofAuthor, author);
        var checkout = new Checkout(remote, services.keys(), head);
        boolean changes = edit(checkout, present, named, preview);
        var note = new Remote.Note(author, services.clock().instant(), comment(command, preview) + "\n");
        boolean isCommitted = checkout.commit(note);
        if (changes && !isCommitted) {
            throw new BackendRefusedException("the files have these values already");
        }
        // A write that changes nothing has values that its author cannot compare. A refusal would confirm them.
        remote.replace(
                branch, branches.get(branch), isCommitted ? checkout.commit() : remote.write(head, Map.of(), note));
        return branch;
    }

    /** As the author sees them, so that the name of a branch confirms no guess. */
    private static String places(Command command, Preview preview) {
        Set<String> places = new TreeSet<>();
        command.operations().stream()
                .filter(one -> !(one instanceof Operation.Require))
                .forEach(one -> places.add(Position.leaf(one.target(), one.path())));
        preview.changes()
                .forEach((target, change) ->
                        change.edits().forEach(edit -> places.add(Position.leaf(target, edit.path()))));
        return places.toString();
    }

    private static String digest(String text) {
        return Remote.idOf(text).substring(0, 10);
    }

    private void requireRoom(Map<String, String> branches, String head, String branch, String ofAuthor, String author)
            throws BackendException {
        Set<String> open = new HashSet<>();
        for (Map.Entry<String, String> one : branches.entrySet()) {
            if (!remote.leadsTo(one.getValue(), head)) {
                open.add(one.getKey());
            }
        }
        if (open.contains(branch)) {
            return;
        }
        if (open.stream().filter(name -> name.startsWith(ofAuthor)).count() >= OPEN_OF_ONE_AUTHOR_MAX) {
            throw full(author, OPEN_OF_ONE_AUTHOR_MAX, ofAuthor);
        }
        if (open.size() >= OPEN_MAX) {
            throw full("the repository", OPEN_MAX, PREFIX);
        }
    }

    private static BackendRefusedException full(String who, int max, String prefix) {
        return new BackendRefusedException(
                who + " has " + max + " open branches " + prefix + "*, which is the most; merge or delete one first");
    }

    /** False if the configuration would stay as it is. */
    private boolean edit(
            Checkout checkout, Map<TargetId, TargetSnapshot> present, Set<TargetId> named, Preview preview) {
        var merge =
                new Merge(place -> Values.same(place.base(), place.theirs()) ? Merge.Choice.OURS : Merge.Choice.THEIRS);
        Set<Path> changed = new HashSet<>();
        preview.targets().forEach((target, after) -> {
            if (after.isEmpty()) {
                checkout.remove(target);
                changed.add(Path.ROOT);
                return;
            }
            Optional<TargetSnapshot> earlier = Optional.ofNullable(present.get(target))
                    .filter(one -> one.model().equals(after.get().model()));
            if (earlier.isPresent() && !named.contains(target) && !services.isIn(repository, target)) {
                return; // only services write there
            }
            LiveFiles live = services.authorities().files(after.get());
            LiveFiles before = earlier.filter(
                            _ -> checkout.hasFiles(target)) // or its merge would delete all that it does not change
                    .map(services.authorities()::files)
                    .orElse(null);
            Set<Path> tops = new HashSet<>(live.files().values());
            if (before != null) {
                tops.addAll(before.files().values());
                tops.removeIf(top -> Values.same(before.read(top), live.read(top)));
            }
            TargetFiles files = checkout.files(target, live.root());
            files.requireNoLinks();
            tops.forEach(top -> checkout.merge(files, live, before, top, merge, false));
            changed.addAll(tops);
        });
        return !changed.isEmpty();
    }

    private static String comment(Command command, Preview preview) {
        return command.comment().isBlank()
                ? "Change "
                        + preview.targets().keySet().stream()
                                .sorted()
                                .map(TargetId::value)
                                .collect(Collectors.joining(", "))
                : command.comment().strip();
    }

    /** Pushes a commit under a name, with a number behind it if that is taken, and gives the name. */
    static String push(Remote remote, String commit, String name) throws BackendException {
        for (int i = 1; i <= NAMES_MAX; i++) {
            String branch = i == 1 ? name : name + "." + i;
            if (remote.pushAs(commit, branch)) {
                return branch;
            }
        }
        throw new BackendRefusedException(
                "there are " + NAMES_MAX + " branches named " + name + " already; delete the old ones");
    }
}
