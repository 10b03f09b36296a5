package dev.trimtab.core.approval;

import com.google.common.base.Suppliers;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.approval.ApprovalRequest.Decision;
import dev.trimtab.core.approval.ApprovalRequest.Draft;
import dev.trimtab.core.approval.ApprovalRequest.Status;
import dev.trimtab.core.approval.Requests.Stored;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.changeset.ConflictsException;
import dev.trimtab.core.changeset.Review;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.history.VisibleChanges;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests for approval: who makes them, who sees them and who decides. Thread-safe. See ADR 79. */
public final class Approvals {
    public static final int COMMENT_MAX = 1000;
    private static final int DECISIONS_MAX = 20;
    private static final int ID_BYTES = 6;
    private static final int ATTEMPTS = 20;
    /** How people sign in. Service tokens and certificates are for programs. */
    private static final Set<String> OF_PEOPLE = Set.of("password", "token", "oidc");

    private final Services services;
    private final Requests requests;

    private final SecureRandom random = new SecureRandom();

    public record Services(
            RecordStore store,
            Targets targets,
            Models models,
            Authorizer authorizer,
            TransactionService transactions,
            ChangeSets changeSets,
            InstantSource clock) {}

    /** A request as one principal sees it. */
    public record View(ApprovalRequest request, Status status, boolean mayDecide, boolean mayWithdraw) {}

    public Approvals(Services services) {
        this.services = services;
        this.requests = new Requests(services.store(), services.changeSets(), services.clock());
    }

    /** Lets a change pass with an approval of exactly its difference, which it uses up; diverts any other. A dry run uses none. */
    public Verdict admit(Write write, Referral needed) {
        Command command = write.command();
        String digest = needed.difference().digest();
        return requests.all().stream()
                .filter(one -> !command.dryRun()
                        && one.status() == Status.APPROVED
                        && isAuthor(command.principal(), one.request()))
                .filter(one ->
                        one.request().digest().equals(digest) && one.request().satisfies(needed.rules()))
                .findFirst()
                .<Verdict>map(one -> new Verdict.Allow(use(one, write)))
                .orElseGet(() -> new Verdict.Divert(needed));
    }

    /** The change set goes too, also if the change comes another way. */
    private List<RecordChange> use(Stored approval, Write write) {
        List<RecordChange> records = new ArrayList<>();
        records.add(approval.replacedBy(approval.request().committedAt(write.time())));
        requests.draft(approval.request())
                .filter(draft -> write.command().records().stream()
                        .noneMatch(own -> own.key().equals(draft.key())))
                .ifPresent(draft -> records.add(RecordChange.remove(draft)));
        return records;
    }

    /** What a change needs; empty if no rule is about it. Throws whatever refuses it: nobody is asked to approve that. */
    private Optional<Referral> examine(Principal author, List<Operation> operations) {
        return Referral.among(services.transactions()
                .commit(new Command(author, operations).asDryRun())
                .objections());
    }

    /** The ids of a principal's open requests, by the ids of their change sets. */
    public Map<String, String> ofChangeSets(Principal owner) {
        Map<String, String> open = new HashMap<>();
        for (Stored one : requests.all()) {
            Draft draft = one.request().draft();
            if (draft != null && one.status().isOpen() && isAuthor(owner, one.request())) {
                open.putIfAbsent(draft.id(), one.request().id());
            }
        }
        return open;
    }

    /** Asks for the approval of what a change set changes now. An open request for the same difference is returned as it is. */
    public View request(Principal author, String changeSet, String comment) {
        return request(author, changeSet, comment, false);
    }

    /** Asks for the approval of a command, which is kept as a change set. */
    public View request(Command command) {
        Principal author = command.principal();
        ChangeSets sets = services.changeSets();
        String comment = command.comment();
        String id = sets.create(author, comment.substring(0, Math.min(comment.length(), ChangeSets.TITLE_CHARS_MAX)))
                .id();
        boolean isUsed = false;
        try {
            sets.add(
                    author,
                    id,
                    command.operations().stream()
                            .filter(operation -> !(operation instanceof Operation.Require))
                            .toList());
            View view = request(author, id, comment, true);
            Draft draft = view.request().draft();
            isUsed = draft != null && draft.id().equals(id);
            return view;
        } finally {
            if (!isUsed) {
                sets.discard(author, id);
            }
        }
    }

    private View request(Principal author, String changeSet, String comment, boolean isTemporary) {
        checkComment(comment);
        // The version comes first: after an edit in between, the request is outdated.
        long version = services.changeSets()
                .stored(author.subject(), changeSet)
                .map(StoredRecord::version)
                .orElse(0L);
        Review review = services.changeSets().review(author, changeSet);
        if (!review.conflicts().isEmpty()) {
            throw new ConflictsException(review.conflicts());
        }
        Referral needed = examine(author, review.set().operations())
                .orElseThrow(() -> precondition("no rule is about change set " + changeSet + "; it can be committed"));
        Stored stored = file(
                author,
                comment.isEmpty() ? review.set().title() : comment,
                needed,
                new Draft(changeSet, version, isTemporary));
        return new View(stored.request(), stored.status(), false, true);
    }

    private synchronized Stored file(Principal author, String comment, Referral needed, @Nullable Draft draft) {
        Optional<Stored> open =
                same(author, needed).filter(one -> one.status().isOpen()).findFirst();
        if (open.isPresent()) {
            return open.get();
        }
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        Difference difference = needed.difference();
        var request = new ApprovalRequest(
                HexFormat.of().formatHex(id),
                author.subject(),
                isPerson(author),
                comment,
                services.clock().instant(),
                difference.digest(),
                !difference.guesses().isEmpty(),
                difference.targets().stream().map(TargetId::value).toList(),
                needed.rules(),
                draft,
                List.of(),
                null);
        requests.add(request, difference.changes());
        return requests.find(request.id()).orElseThrow(() -> notFound(request.id()));
    }

    /** The author's requests for this difference under these rules. */
    private Stream<Stored> same(Principal author, Referral needed) {
        String digest = needed.difference().digest();
        return requests.all().stream()
                .filter(one -> isAuthor(author, one.request())
                        && one.request().digest().equals(digest)
                        && one.request().needs().equals(needed.rules()));
    }

    /** Git and workflows cannot ask, so their request is made here. They send the change again until it is decided. */
    FailureException refusal(Command command, Referral needed, boolean isWhole) {
        Principal author = command.principal();
        Optional<Stored> known = same(author, needed)
                .filter(one -> one.status().isOpen() || one.status() == Status.REJECTED)
                .findFirst();
        if (known.isPresent()) {
            return refusal(needed, known.get());
        }
        boolean isGit = author.source() == Source.GIT;
        if (isGit
                && !isWhole
                && needed.targets().size() < needed.difference().targets().size()) {
            return refusal(
                    needed, "it is not requested yet", "", Duration.ZERO); // the other targets may go on without it
        }
        if (!isGit && author.source() != Source.WORKFLOW) {
            return refusal(needed, way(author, needed), "", Duration.ZERO);
        }
        try {
            return refusal(needed, file(author, command.comment(), needed, null));
        } catch (FailureException e) {
            return e.failure() instanceof Failure.FailedPrecondition(String why, var _)
                    ? refusal(needed, "it could not be requested: " + why, "", Duration.ZERO)
                    : e;
        }
    }

    private String way(Principal author, Referral needed) {
        String other = requests.all().stream()
                .filter(one -> one.status() == Status.APPROVED && isAuthor(author, one.request()))
                .filter(one -> isAbout(one.request(), needed))
                .findFirst()
                .map(one -> "request " + one.request().id()
                        + " was approved for another difference, or the values or rules have changed since; ")
                .orElse("");
        return other
                + "ask for it in the portal, with --request-approval, or with the REST header 'Prefer: request-approval'";
    }

    private static boolean isAbout(ApprovalRequest request, Referral needed) {
        return needed.targets().stream().map(TargetId::value).anyMatch(request.targets()::contains);
    }

    /** Asks for the approval of all of a command of Git, also of its targets that need none. Gives what its author is told. */
    public Optional<Failure.ApprovalRequired> requestWhole(Command command) {
        return examine(command.principal(), command.operations())
                .map(needed -> refusal(command, needed, true).failure())
                .filter(Failure.ApprovalRequired.class::isInstance)
                .map(Failure.ApprovalRequired.class::cast);
    }

    /** Removes open requests for a program that will not send their changes again. */
    public void withdrawAll(Predicate<ApprovalRequest> isOver) {
        requests.all().stream()
                .filter(one -> one.status().isOpen() && isOver.test(one.request()))
                .forEach(requests::remove);
    }

    private FailureException refusal(Referral needed, Stored known) {
        ApprovalRequest request = known.request();
        Decision rejection = request.rejection().orElse(null);
        if (rejection != null) {
            String why = rejection.comment().isEmpty() ? "" : ": " + rejection.comment();
            return refusal(needed, rejection.by() + " has rejected request " + request.id() + why, "", Duration.ZERO);
        }
        // The longer it has waited, the less often it is tried: each try is a line of the audit log.
        long seconds =
                Duration.between(request.created(), services.clock().instant()).toSeconds() / 4;
        return refusal(needed, waits(request), request.id(), Duration.ofSeconds(Math.clamp(seconds, 1, 60)));
    }

    private static FailureException refusal(Referral needed, String state, String request, Duration retryAfter) {
        return new Failure.ApprovalRequired(needs(needed.rules()) + "; " + state, needed.targets(), request, retryAfter)
                .asException();
    }

    /** What the author of a request is told in place of the change's result. */
    public static Failure waiting(ApprovalRequest request) {
        return new Failure.ApprovalRequired(
                needs(request.needs()) + "; " + waits(request),
                request.targets().stream().map(TargetId::new).toList(),
                request.id(),
                Duration.ZERO);
    }

    static String needs(Map<String, Set<String>> rules) {
        return rules.entrySet().stream()
                .map(rule -> String.join(" or ", new TreeSet<>(rule.getValue())) + " (rule " + rule.getKey() + ")")
                .collect(Collectors.joining(" and by ", "the change needs approval by ", ""));
    }

    private static String waits(ApprovalRequest request) {
        return "it waits as request " + request.id()
                + (request.draft() == null
                        ? ""
                        : ", and 'trimtab approvals commit " + request.id() + "' makes it once it is approved");
    }

    /** Those that a principal has made or may read all of, the newest first. */
    public List<View> all(Principal principal) {
        return requests.all().stream()
                .flatMap(one -> view(principal, one).stream())
                .toList();
    }

    public View require(Principal principal, String id) {
        return requests.find(id).flatMap(one -> view(principal, one)).orElseThrow(() -> notFound(id));
    }

    private Optional<View> view(Principal principal, Stored stored) {
        ApprovalRequest request = stored.request();
        boolean isEnded = stored.status() == Status.COMMITTED;
        if (isAuthor(principal, request)) {
            return Optional.of(new View(request, stored.status(), false, !isEnded));
        }
        if (!mayDoAll(principal, Action.READ, request)) {
            return Optional.empty();
        }
        boolean isApprover = isPerson(principal) && !groups(principal, request).isEmpty();
        boolean standsIn = isPerson(principal) && !request.isByPerson() && mayDoAll(principal, Action.WRITE, request);
        return Optional.of(new View(
                request,
                stored.status(),
                stored.status().isOpen() && (isApprover || standsIn),
                !isEnded && isApprover && !request.isByPerson()));
    }

    private boolean mayDoAll(Principal principal, Action action, ApprovalRequest request) {
        Supplier<Map<TargetId, TargetChange>> changes = Suppliers.memoize(() -> requests.changes(request));
        return request.targets().stream().map(TargetId::new).allMatch(target -> {
            PolicyDecision decision = services.authorizer().decide(principal, action, target);
            if (decision.isEverything() || !decision.allowsAnything()) {
                return decision.isEverything();
            }
            TargetChange change = changes.get().get(target);
            return change != null
                    && change.migrated().isEmpty()
                    && change.edits().stream()
                            .allMatch(edit ->
                                    decision.access(Annotations.governed(edit.path())) == PolicyDecision.Access.ALL);
        });
    }

    /** The difference, with secrets masked. Its author is not told whether a guess was right. */
    public Map<TargetId, TargetChange> changes(Principal principal, View view) {
        ApprovalRequest request = view.request();
        if (request.hasGuesses() && isAuthor(principal, request)) {
            Draft draft = request.draft();
            return draft != null && view.status().isOpen()
                    ? services.changeSets()
                            .review(principal, draft.id())
                            .preview()
                            .changes()
                    : Map.of();
        }
        var visible = new VisibleChanges(services.models(), services.authorizer());
        Map<TargetId, TargetChange> seen = new TreeMap<>();
        requests.changes(request).forEach((target, change) -> seen.put(target, visible.of(change, principal, target)));
        return seen;
    }

    /** What a request that is still open would destroy now. */
    public List<DestructiveEffect> effects(Principal principal, View view) {
        return view.status().isOpen()
                ? services.transactions().effects(principal, requests.changes(view.request()))
                : List.of();
    }

    /** Approves or rejects a request. An approval can be turned into a rejection until the change is committed. */
    public View decide(Principal principal, String id, boolean approves, String comment) {
        checkComment(comment);
        for (int i = 0; i < ATTEMPTS; i++) {
            Stored stored = requests.find(id).orElseThrow(() -> notFound(id));
            requireMayDecide(principal, view(principal, stored).orElseThrow(() -> notFound(id)));
            ApprovalRequest next = stored.request()
                    .with(new Decision(
                            principal.subject(),
                            approves,
                            services.clock().instant(),
                            comment,
                            groups(principal, stored.request())));
            if (approves && next.decisions().size() > DECISIONS_MAX) {
                throw precondition("request " + id + " has " + DECISIONS_MAX + " approvals, and more are not kept");
            }
            if (requests.replace(stored, next)) {
                return require(principal, id);
            }
        }
        throw new Failure.Unavailable("the request", Duration.ofSeconds(1)).asException();
    }

    private static void requireMayDecide(Principal principal, View view) {
        ApprovalRequest request = view.request();
        if (!view.status().isOpen()) {
            throw precondition(
                    "request " + request.id() + " is " + view.status().word());
        }
        if (!view.mayDecide()) {
            String why = isPerson(principal) ? "is in none of its approver groups" : "is not signed in as a person";
            throw new Failure.Denied("somebody else has to decide on request " + request.id() + ": "
                            + principal.subject() + " " + (isAuthor(principal, request) ? "has made it" : why))
                    .asException();
        }
    }

    /** Removes a request. Approvers can do that for a program, which may then ask again. */
    public void withdraw(Principal principal, String id) {
        for (int i = 0; i < ATTEMPTS; i++) {
            Stored stored = requests.find(id).orElseThrow(() -> notFound(id));
            View view = view(principal, stored).orElseThrow(() -> notFound(id));
            if (view.status() == Status.COMMITTED) {
                throw precondition("request " + id + " is committed");
            }
            if (!view.mayWithdraw()) {
                throw new Failure.Denied(principal.subject() + " may not withdraw request " + id).asException();
            }
            if (requests.remove(stored)) {
                return;
            }
        }
        throw new Failure.Unavailable("the request", Duration.ofSeconds(1)).asException();
    }

    private static Set<String> groups(Principal principal, ApprovalRequest request) {
        return request.needs().values().stream()
                .flatMap(Set::stream)
                .filter(principal.groups()::contains)
                .collect(Collectors.toSet());
    }

    private static boolean isAuthor(Principal principal, ApprovalRequest request) {
        return principal.subject().equals(request.author());
    }

    private static boolean isPerson(Principal principal) {
        return OF_PEOPLE.contains(principal.method());
    }

    private static void checkComment(String comment) {
        if (comment.length() > COMMENT_MAX) {
            throw new Failure.Malformed(Path.ROOT, "a comment has at most " + COMMENT_MAX + " characters")
                    .asException();
        }
    }

    private static FailureException precondition(String message) {
        return new Failure.FailedPrecondition(message).asException();
    }

    private static FailureException notFound(String id) {
        return new Failure.NotFound("request " + id + " does not exist").asException();
    }
}
