package dev.trimtab.reviews.changeset;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.reviews.changeset.Drafts.Draft;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Change sets that their authors have handed over for review. Nobody can edit them. Thread-safe. */
public final class SubmittedSets {
    /** Begins their owner in the store. No principal has such a name. */
    private static final String OWNER = "\0loop ";

    private final Drafts drafts;
    private final ChangeSetEditor editor;
    private final InstantSource clock;
    private volatile BiPredicate<Principal, Submitted> isOpenTo = (_, _) -> false;

    public record Submitted(String author, ChangeSet set, StoredRecord record) {}

    SubmittedSets(Drafts drafts, ChangeSetEditor editor, InstantSource clock) {
        this.drafts = drafts;
        this.editor = editor;
        this.clock = clock;
    }

    /** Sets the reviewers who may read, commit and discard a submitted change set like their own. */
    public void share(BiPredicate<Principal, Submitted> rule) {
        isOpenTo = rule;
    }

    Optional<Draft> openTo(Principal principal, String id) {
        return find(id).filter(one -> isOpenTo.test(principal, one)).map(one -> new Draft(one.record(), one::set));
    }

    public Optional<Submitted> find(String id) {
        return authors()
                .flatMap(author -> drafts.find(OWNER + author, id, clock.instant()).stream()
                        .map(draft -> new Submitted(author, draft.set(), draft.record())))
                .findFirst();
    }

    public List<Submitted> all() {
        return authors().flatMap(author -> of(author).stream()).toList();
    }

    private Stream<String> authors() {
        return drafts.owners(OWNER).stream().map(owner -> owner.substring(OWNER.length()));
    }

    /** The oldest first. */
    public List<Submitted> of(String author) {
        return drafts.of(OWNER + author, clock.instant()).stream()
                .map(draft -> new Submitted(author, draft.set(), draft.record()))
                .toList();
    }

    /** The change set of these operations, which is not stored yet. */
    public ChangeSet prepare(Principal author, String comment, List<Operation> operations) {
        return editor.with(author, ChangeSet.empty(ChangeSet.titleOf(comment), clock.instant()), operations);
    }

    public void add(String author, ChangeSet set) {
        drafts.create(OWNER + author, set, clock.instant());
    }

    void remove(Submitted one) {
        drafts.remove(new Draft(one.record(), one::set));
    }

    /** Whether a command commits one that {@code author} has submitted. */
    public static boolean isCommittedBy(Command command, String author) {
        return command.records().stream().anyMatch(record -> record.key().startsWith(Drafts.prefix(OWNER + author)));
    }
}
