package dev.trimtab.adapter.git;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.EmptyTreeIterator;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.AndTreeFilter;
import org.eclipse.jgit.treewalk.filter.PathFilterGroup;
import org.eclipse.jgit.treewalk.filter.TreeFilter;

/** Tells from a branch's history which files are other people's: those that Trimtab has not written since they were added. */
final class Authorship {
    private Authorship() {}

    /** @param paths files that the commit {@code head} has; at least one */
    static Set<String> ofOthers(Repository repository, ObjectId head, Collection<String> paths) throws IOException {
        Set<String> others = new HashSet<>(paths);
        Set<String> open = new HashSet<>(paths);
        try (var commits = new RevWalk(repository);
                var files = new TreeWalk(repository)) {
            files.setRecursive(true);
            files.setFilter(AndTreeFilter.create(PathFilterGroup.createFromStrings(paths), TreeFilter.ANY_DIFF));
            commits.markStart(commits.parseCommit(head));
            for (RevCommit commit = commits.next(); commit != null && !open.isEmpty(); commit = commits.next()) {
                if (commit.getParentCount() > 1) {
                    continue;
                }
                compareWithParent(commits, commit, files);
                while (files.next()) {
                    boolean isOurs = Commits.isOwn(commit);
                    boolean isAdded = FileMode.MISSING.equals(files.getRawMode(1));
                    if ((isOurs || isAdded) && open.remove(files.getPathString()) && isOurs) {
                        others.remove(files.getPathString());
                    }
                }
            }
        }
        return others;
    }

    private static void compareWithParent(RevWalk commits, RevCommit commit, TreeWalk files) throws IOException {
        files.reset(commit.getTree());
        if (commit.getParentCount() == 0) {
            files.addTree(new EmptyTreeIterator());
        } else {
            files.addTree(commits.parseCommit(commit.getParent(0)).getTree());
        }
    }
}
