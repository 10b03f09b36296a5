package dev.trimtab.adapter.git;

import dev.trimtab.adapter.kit.TransactionInfo;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.revwalk.RevCommit;
import org.jspecify.annotations.Nullable;

/** The author and the message of a commit. */
final class Commits {
    /** Reserved by RFC 2606, so that no forge takes the address for that of one of its users. */
    private static final String DOMAIN = "@trimtab.invalid";

    private static final String OWN_ADDRESS = "trimtab" + DOMAIN;

    private Commits() {}

    /** Whether a server has made the commit, through its adapter or by writing back. */
    static boolean isOwn(RevCommit commit) {
        return commit.getCommitterIdent().getEmailAddress().equals(OWN_ADDRESS);
    }

    /** @param transaction empty for a repair */
    static CommitBuilder of(Optional<TransactionInfo> transaction) {
        return transaction
                .map(one -> of(one.author(), one.time(), message(one)))
                .orElseGet(() -> of(null, Instant.now(), "Bring the files in line with the configuration\n"));
    }

    /** @param author null for Trimtab itself */
    static CommitBuilder of(@Nullable String author, Instant time, String message) {
        var trimtab = new PersonIdent("Trimtab", OWN_ADDRESS, Instant.now(), ZoneOffset.UTC);
        var commit = new CommitBuilder();
        commit.setCommitter(trimtab);
        commit.setAuthor(author == null ? trimtab : author(author, time));
        commit.setMessage(message.replaceAll("[\\p{Cntrl}&&[^\\n\\t]]", ""));
        return commit;
    }

    private static PersonIdent author(String subject, Instant time) {
        String name = subject.replaceAll("[\\p{Cntrl}<>]", "").strip();
        String address = name.matches("[^@ ]+@[^@ ]+") ? name : name.replaceAll("[^\\w.-]", "-") + DOMAIN;
        return new PersonIdent(name.isEmpty() ? "unknown" : name, address, time, ZoneOffset.UTC);
    }

    private static String message(TransactionInfo transaction) {
        String comment =
                transaction.comment().replaceAll("[\\p{Cntrl}&&[^\\n\\t]]", "").strip();
        return (comment.isEmpty() ? "Transaction " + transaction.number() : comment) + "\n\nTrimtab-Transaction: "
                + transaction.number() + "\n";
    }
}
