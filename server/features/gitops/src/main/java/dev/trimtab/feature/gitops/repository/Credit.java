package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.Remote;
import dev.trimtab.feature.gitops.settings.RepositorySettings;

/** In whose name a transaction from Git is made, and with which comment. */
record Credit(String subject, String comment) {
    private static final int COMMENT_MAX = 1000;
    private static final int NAME_MAX = 100;

    /** With the prefix, no author gets the roles that are bound to a user of the same name. */
    static Credit of(Remote.Commit commit) {
        return credit(
                cut(commit.author(), NAME_MAX) + " <" + cut(commit.email(), NAME_MAX) + ">",
                commit.message().strip(),
                commit.id());
    }

    /** For what no commit has changed, such as the values that come back after an override. */
    static Credit of(RepositorySettings repository, String commit) {
        return credit(repository.name(), "Bring the configuration in line with Git", commit);
    }

    private static Credit credit(String author, String message, String commit) {
        String id = "\n\nCommit: " + commit;
        return new Credit(Follower.AUTHOR + author, cut(message, COMMENT_MAX - id.length()) + id);
    }

    private static String cut(String text, int max) {
        return text.length() <= max
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(max - 2)) ? max - 2 : max - 1) + "…";
    }
}
