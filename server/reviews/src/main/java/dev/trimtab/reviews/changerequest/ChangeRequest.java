package dev.trimtab.reviews.changerequest;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimtab.core.authz.Actor;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.SubmittedSets.Submitted;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A difference that waits for reviewers. Its members are stored as JSON under these names.
 *
 * @param account of its author, as in {@link Actor}
 * @param isByPerson false for a service account, a workflow or Git. It is not known who is behind those, so two people have to approve.
 * @param digest of the {@link Difference}; never shown
 * @param hasGuesses whether the author cannot read all that it writes
 * @param targets without those that only services change
 * @param needs the rules that it falls under, each with its approver groups; a proposal can have none
 * @param draft null if the author sends the change again by itself, and for a proposal that was no change set
 * @param committed when the change was made; null before that
 * @param outputs the targets that only services change and that rules protect, each with the names of those rules; the author may not know them
 * @param proposal null for a request for approval, and for the proposal of a loop
 * @param unchanged the targets that its author wrote to without a change; its comment can speak of them too
 * @param noOverwrite whether its commit is refused if it may overwrite a value that somebody else has set at a backend
 */
public record ChangeRequest(
        String id,
        String author,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String account,
        boolean isByPerson,
        String comment,
        Instant created,
        String digest,
        boolean hasGuesses,
        List<String> targets,
        SortedMap<String, Set<String>> needs,
        @Nullable Draft draft,
        List<Decision> decisions,
        @Nullable Instant committed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Set<String>> outputs,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Proposal proposal,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unchanged,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean noOverwrite) {

    public ChangeRequest {
        outputs = Objects.requireNonNullElse(outputs, Map.of()); // most records lack it
        unchanged = Objects.requireNonNullElse(unchanged, List.of());
    }

    /** How long after it was made it can be approved and committed. */
    public static final Duration LIFETIME = Duration.ofDays(7);

    public enum Status {
        WAITING,
        APPROVED,
        REJECTED,
        /** Its change set was edited or discarded, its author has no reviewers any more, or it is a call from before a restore. */
        OUTDATED,
        EXPIRED,
        COMMITTED;

        public boolean isOpen() {
            return this == WAITING || this == APPROVED;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The change set that makes the difference.
     *
     * @param version of its record at the time of the request; 0 for a submitted one, which nobody can edit
     * @param isTemporary whether it was made only for the request
     */
    public record Draft(String id, long version, boolean isTemporary) {}

    /**
     * One person's approval or rejection.
     *
     * @param groups the approver groups that the person was in
     * @param isByWriter whether the person had the right to make the change; only noted for a proposal
     */
    public record Decision(
            String by,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String account,

            boolean approves,
            Instant time,
            String comment,
            Set<String> groups,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isByWriter) {
        Actor actor() {
            return new Actor(by, account);
        }
    }

    /**
     * Marks a request whose stored difference a writer commits, in their own name.
     *
     * @param undoes the transaction that it takes back; 0 for none
     * @param committer empty until it is committed
     */
    public record Proposal(long undoes, String committer) {}

    /** A submitted change set is a request by itself, with the same id. */
    static ChangeRequest of(Submitted submitted) {
        ChangeSet set = submitted.set();
        return new ChangeRequest(
                set.id(),
                submitted.author(),
                null,
                false,
                set.title(),
                set.created(),
                "",
                false,
                set.targets().stream().map(TargetId::value).toList(),
                Collections.emptySortedMap(),
                new Draft(set.id(), 0, false),
                List.of(),
                null,
                Map.of(),
                null,
                List.of(),
                false);
    }

    /** Whether it is a loop's proposal, which takes no approvals: one of the loop's reviewers commits it in their own name. */
    public boolean reviewerCommits() {
        return needs.isEmpty() && proposal == null;
    }

    /** Whether it is for the call of an action, and not for a change. */
    public boolean callsAction() {
        return digest.startsWith(Difference.CALL);
    }

    /** The noun for it in messages. */
    public String noun() {
        return callsAction() ? "call" : "change";
    }

    /** The targets of {@link #outputs} that one has to read to approve for a group. */
    public List<TargetId> outputsFor(String group) {
        return outputs.entrySet().stream()
                .filter(output -> output.getValue().stream()
                        .anyMatch(rule -> needs.getOrDefault(rule, Set.of()).contains(group)))
                .map(output -> new TargetId(output.getKey()))
                .toList();
    }

    boolean madeBy(Principal principal) {
        return principal.actor().isSameAs(new Actor(author, account));
    }

    public Instant expires() {
        return created.plus(reviewerCommits() ? ChangeSet.LIFETIME : LIFETIME);
    }

    /** The rules for which no member of their groups has approved. */
    public List<String> missing() {
        return missing(needs);
    }

    private List<String> missing(Map<String, Set<String>> rules) {
        return rules.entrySet().stream()
                .filter(rule -> decisions.stream()
                        .noneMatch(one -> one.approves() && !Collections.disjoint(one.groups(), rule.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether its approvals are enough for these rules. */
    boolean satisfies(Map<String, Set<String>> rules) {
        long people = decisions.stream().filter(Decision::approves).count() + (isByPerson ? 1 : 0);
        return (rules.isEmpty() || people >= 2) && missing(rules).isEmpty() && !lacksWriter();
    }

    /** Whether it is a proposal that nobody with the right to make the change has approved. */
    boolean lacksWriter() {
        return proposal != null && decisions.stream().noneMatch(one -> one.approves() && one.isByWriter());
    }

    public Optional<Decision> rejection() {
        return decisions.stream().filter(decision -> !decision.approves()).findFirst();
    }

    /** A person's decision replaces their earlier one. */
    ChangeRequest with(Decision decision) {
        List<Decision> all = new ArrayList<>(decisions);
        all.removeIf(earlier -> earlier.actor().isSameAs(decision.actor()));
        all.add(decision);
        return with(all, committed, proposal);
    }

    /** The comment for a reader of some targets; empty unless those include its unchanged ones. */
    public String commentFor(Predicate<TargetId> isReadable) {
        return unchanged.stream().map(TargetId::new).allMatch(isReadable) ? comment : "";
    }

    ChangeRequest withoutDecisionOf(String name) {
        return with(decisions.stream().filter(one -> !one.by().equals(name)).toList(), committed, proposal);
    }

    ChangeRequest committedBy(Principal principal, Instant time) {
        return with(decisions, time, proposal == null ? null : new Proposal(proposal.undoes(), principal.subject()));
    }

    ChangeRequest withNoOverwrite() {
        return with(decisions, committed, proposal, true);
    }

    private ChangeRequest with(List<Decision> all, @Nullable Instant time, @Nullable Proposal next) {
        return with(all, time, next, noOverwrite);
    }

    private ChangeRequest with(
            List<Decision> all, @Nullable Instant time, @Nullable Proposal next, boolean forbidsOverwriting) {
        return new ChangeRequest(
                id,
                author,
                account,
                isByPerson,
                comment,
                created,
                digest,
                hasGuesses,
                targets,
                needs,
                draft,
                all,
                time,
                outputs,
                next,
                unchanged,
                forbidsOverwriting);
    }
}
