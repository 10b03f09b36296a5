package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Pushes changes as branches, for somebody to merge. */
final class Proposals {
    private static final int NAMES_MAX = 20;

    private Proposals() {}

    /** Proposes what a command would change, on top of the branch as it is now, and gives the new branch's name. */
    static String propose(Services services, Remote remote, Command command) throws BackendException {
        Map<TargetId, TargetSnapshot> present = new HashMap<>();
        command.operations()
                .forEach(operation -> services.targets()
                        .find(operation.target())
                        .ifPresent(view -> present.put(operation.target(), view.snapshot())));
        Preview preview = services.transactions().preview(command);
        if (!preview.refused().isEmpty() || !preview.broken().isEmpty()) {
            throw new BackendRefusedException("the configuration has changed meanwhile");
        }
        var checkout = new Checkout(
                remote,
                services.keys(),
                remote.fetch().orElseThrow(() -> new BackendRefusedException("the branch does not exist")));
        var merge =
                new Merge(place -> Values.same(place.base(), place.theirs()) ? Merge.Choice.OURS : Merge.Choice.THEIRS);
        preview.targets().forEach((target, after) -> {
            if (after.isEmpty()) {
                checkout.remove(target);
                return;
            }
            var live = LiveFiles.of(after.get());
            LiveFiles before = Optional.ofNullable(present.get(target))
                    .filter(one -> one.model().equals(after.get().model()))
                    .filter(_ -> checkout.hasFiles(target)) // or its merge would delete all that it does not change
                    .map(LiveFiles::of)
                    .orElse(null);
            Set<Path> tops = new HashSet<>(live.files().values());
            if (before != null) {
                tops.addAll(before.files().values());
                tops.removeIf(top -> Values.same(before.read(top), live.read(top)));
            }
            TargetFiles files = checkout.files(target, live.root());
            files.requireNoLinks();
            tops.forEach(top -> checkout.merge(files, live, before, top, merge, false));
        });
        String comment = command.comment().isBlank()
                ? "Change "
                        + preview.targets().keySet().stream()
                                .sorted()
                                .map(TargetId::value)
                                .collect(Collectors.joining(", "))
                : command.comment().strip();
        String branch = "trimtab/proposal-" + checkout.editsId().substring(0, 10);
        if (!checkout.commit(
                new Remote.Note(command.principal().subject(), services.clock().instant(), comment + "\n"))) {
            throw new BackendRefusedException("the files have these values already");
        }
        var _ = remote.pushAs(checkout.commit(), branch); // if it is there, the same has been proposed before
        return branch;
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
