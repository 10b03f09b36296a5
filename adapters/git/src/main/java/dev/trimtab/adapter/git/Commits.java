package dev.trimtab.adapter.git;

import dev.trimtab.adapter.kit.TransactionInfo;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.PersonIdent;

/** The author and the message of a commit. */
final class Commits {
    /** Reserved by RFC 2606, so that no forge takes the address for that of one of its users. */
    private static final String DOMAIN = "@trimtab.invalid";

    private Commits() {}

    /** @param transaction empty for a repair */
    static CommitBuilder of(Optional<TransactionInfo> transaction) {
        var trimtab = new PersonIdent("Trimtab", "trimtab" + DOMAIN, Instant.now(), ZoneOffset.UTC);
        var commit = new CommitBuilder();
        commit.setCommitter(trimtab);
        commit.setAuthor(transaction.map(Commits::author).orElse(trimtab));
        commit.setMessage(transaction.map(Commits::message).orElse("Bring the files in line with the configuration\n"));
        return commit;
    }

    private static PersonIdent author(TransactionInfo transaction) {
        String name = transaction.author().replaceAll("[\\p{Cntrl}<>]", "").strip();
        String address = name.matches("[^@ ]+@[^@ ]+") ? name : name.replaceAll("[^\\w.-]", "-") + DOMAIN;
        return new PersonIdent(name.isEmpty() ? "unknown" : name, address, transaction.time(), ZoneOffset.UTC);
    }

    private static String message(TransactionInfo transaction) {
        String comment =
                transaction.comment().replaceAll("[\\p{Cntrl}&&[^\\n\\t]]", "").strip();
        return (comment.isEmpty() ? "Transaction " + transaction.number() : comment) + "\n\nTrimtab-Transaction: "
                + transaction.number() + "\n";
    }
}
