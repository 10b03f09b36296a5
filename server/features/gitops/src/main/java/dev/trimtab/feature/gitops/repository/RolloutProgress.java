package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.YamlText;
import dev.trimtab.api.identity.Account;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.document.DocumentException;
import dev.trimtab.document.DocumentReader;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.FileText;
import dev.trimtab.feature.rollouts.Resumption;
import dev.trimtab.feature.rollouts.Rollouts;
import dev.trimtab.model.TargetId;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The file {@value #FILE}: the last healthy wave of each rollout that is under way. Thread-safe. */
public record RolloutProgress(Rollouts rollouts) {
    static final String FILE = "rollouts.yaml";
    private static final Principal SERVER =
            new Principal(Follower.AUTHOR + "latching", Set.of(Account.ADMINISTRATOR), Authority.OF_GIT);

    /**
     * Its text for some targets; empty if no rollout is under way.
     *
     * @param kept rollouts of targets that are not restored, of which only the file knows
     */
    String text(Predicate<TargetId> isWanted, List<Resumption> kept) {
        List<Resumption> open = Stream.concat(
                        kept.stream(),
                        rollouts.list(SERVER, null, null).stream()
                                .flatMap(progress -> Resumption.of(progress).stream())
                                .filter(one -> isWanted.test(new TargetId(one.target()))))
                .sorted(Comparator.comparing(Resumption::target).thenComparing(Resumption::deployment))
                .toList();
        return open.isEmpty() ? "" : YamlText.of(Resumption.json(open));
    }

    static List<Resumption> read(@Nullable FileText file) {
        try {
            return file == null
                    ? List.of()
                    : Resumption.all(
                            DocumentReader.DEFAULT.one(file.text().get()).json());
        } catch (DocumentException e) {
            throw new FileException(FILE, e.line(), e.reason());
        } catch (IllegalArgumentException e) {
            throw new FileException(FILE, 0, String.valueOf(e.getMessage()));
        }
    }
}
