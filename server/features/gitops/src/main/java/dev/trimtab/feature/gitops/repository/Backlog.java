package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** The commits, up to {@code head}, that a target has not got. */
record Backlog(Remote remote, Position position, TargetId target, String head) {
    private static final Pattern REVERT = Pattern.compile("(?m)^\\s*This reverts commit [0-9a-f]{4}");

    /** Commits in a row that have the same files of the target. The first one has changed them. */
    record Step(List<String> commits, boolean hasFiles) {
        String first() {
            return commits.getFirst();
        }
    }

    /** Whether Git has marked a commit, or one that it merges, as a revert. */
    static boolean isRevert(Remote remote, String commit) throws BackendException {
        return remote.bringsMessage(commit, REVERT.asPredicate());
    }

    /** The oldest first. */
    List<Step> steps() throws BackendException {
        List<Step> steps = new ArrayList<>();
        SortedMap<String, Remote.Entry> last = files(position.base(target));
        for (String commit : commits()) {
            SortedMap<String, Remote.Entry> files = files(commit);
            if (!files.equals(last)) {
                steps.add(new Step(new ArrayList<>(), !files.isEmpty()));
            }
            if (!steps.isEmpty()) {
                steps.getLast().commits().add(commit);
            }
            last = files;
        }
        return steps;
    }

    /** Whether one of those that change the target's files is a revert. */
    boolean hasRevert() throws BackendException {
        String previous = position.base(target);
        for (String commit : commits()) {
            if (isRevert(remote, commit) && !files(commit).equals(files(previous))) {
                return true;
            }
            previous = commit;
        }
        return false;
    }

    private List<String> commits() throws BackendException {
        String base = position.base(target);
        if (!base.isEmpty()) {
            return remote.between(base, head);
        }
        String first = position.firstMissed.getOrDefault(target.value(), head);
        List<String> commits = new ArrayList<>(List.of(first));
        commits.addAll(remote.between(first, head));
        return commits;
    }

    private SortedMap<String, Remote.Entry> files(String commit) throws BackendException {
        return commit.isEmpty()
                ? Collections.emptySortedMap()
                : remote.entries(commit).subMap(target + "/", target + "/" + Character.MAX_VALUE);
    }
}
