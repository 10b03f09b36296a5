package dev.trimtab.core.transaction;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.command.Notices;
import java.util.ArrayList;
import com.google.common.collect.Maps;
import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Answers;
import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.Examination;
import dev.trimtab.core.candidate.KnownMigrations;
import dev.trimtab.core.candidate.OtherVersion;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.RenderStates;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.core.candidate.UsedValues;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.QuotedKeys;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.commit.CommitThread;
import dev.trimtab.core.commit.Committer;
import dev.trimtab.core.commit.IdempotencyKeys;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.history.EarlierTargets;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.DenyCheck;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.MigrationRule;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one way in for changes: every edge calls {@link #commit}, and none can forget authorisation, since it is asked for here.
 *
 * <p>Thread-safe. Callers wait; they come on virtual threads.
 */
public final class TransactionService implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TransactionService.class);
    private final ConfigStore store;
    private final VisibleResults visible;
    private final PreviewService previews;
    private final RollbackService rollbacks;
    private final EarlierTargets earlierTargets;
    private final Models models;
    private final Plugins plugins;
    private final VisibleFailures failures;
    private final Targets targets;

    private final RightsCheck rights;
    private final CommandAudit audit;
    private final TransactionSettings settings;
    private final Committer committer;
    private volatile Optional<Renderer> renderer = Optional.empty();
    private final CommitThread queue;
    private final ConfirmedCommits confirmedCommits;
    private final ClientArbitration arbitration;
    private final DestructiveEffects effects;
    private final EffectOwners owners;
    private final OverwriteCheck overwrites;
    private final ChangeNotices notices;
    private final EarlierCopies earlierCopies;
    private final List<CommitObserver> observers = new CopyOnWriteArrayList<>();

    public TransactionService(
            ConfigStore store,
            Models models,
            Plugins plugins,
            Targets targets,
            Authorizer authorizer,
            InstantSource clock,
            TransactionSettings settings) {
        this(store, models, plugins, targets, authorizer, Audit.NONE, clock, settings);
    }

    /** @param audit is told of each command that was carried out, denied, or failed */
    public TransactionService(
            ConfigStore store,
            Models models,
            Plugins plugins,
            Targets targets,
            Authorizer authorizer,
            Audit audit,
            InstantSource clock,
            TransactionSettings settings) {
        this.audit = new CommandAudit(audit, targets);
        this.store = store;
        this.earlierTargets = new EarlierTargets(store, models);
        this.models = models;
        this.plugins = plugins;

        this.targets = targets;

        this.settings = settings;
        this.rights = new RightsCheck(targets, authorizer, settings.operationsMax());
        this.committer = new Committer(
                store,
                Catalogs.of(models, plugins, settings.models(), authorizer),
                targets,
                clock,
                new IdempotencyKeys(settings.idempotencyKeysMax()),
                settings,
                () -> renderer);
        this.visible = new VisibleResults(models, targets, authorizer, store.jumps(), committer.renderStates());
        this.failures = visible.failures();
        this.queue = new CommitThread(committer, settings);
        this.confirmedCommits = new ConfirmedCommits(this, store, targets, authorizer, audit, clock);
        this.arbitration = new ClientArbitration(store, targets, earlierTargets, authorizer, committer.admission());
        this.earlierCopies = new EarlierCopies(models, targets, committer.admission(), authorizer);
        this.effects = new DestructiveEffects(targets, authorizer, committer.admission(), earlierCopies);
        this.owners = new EffectOwners(effects, targets, authorizer, new SystemSection<>(
                models.system().model(), "consents", StandingConsents.class, StandingConsents::byUser));
        this.overwrites = new OverwriteCheck(targets, effects);
        this.notices = new ChangeNotices(targets, committer.admission(), effects, authorizer);

        this.previews = new PreviewService(
                committer.previews(), rights, visible, notices, owners, earlierCopies, settings.preparationsMax());
        this.rollbacks =
                new RollbackService(this, store, earlierTargets, rights, this.audit, settings.preparationsMax());
        committer.admission().add(confirmedCommits.locks());
        committer.admission().add(new RevisionMarks(store, targets));
    }

    public PreviewService previews() {
        return previews;
    }

    public EarlierTargets earlierTargets() {
        return earlierTargets;
    }

    public RollbackService rollbacks() {
        return rollbacks;
    }

    /** The commits that wait for their confirmation. */
    public ConfirmedCommits confirmedCommits() {
        return confirmedCommits;
    }

    /** gNMI's master arbitration between clients. */
    public ClientArbitration arbitration() {
        return arbitration;
    }

    /**
     * {@link #start()} from the newest checkpoint in a folder, where further ones are saved.
     *
     * @param held the configurations of which backends may hold something; asked by another thread
     * @throws IOException if the folder cannot be read
     */
    public void start(CheckpointFolder checkpoints, Supplier<Collection<TargetSnapshot>> held) throws IOException {
        follow(checkpoints, held);
        lead();
    }

    /**
     * Brings the trees up to the log's end, from the newest checkpoint in a folder, and keeps them there. Writes nothing to the store. Called once.
     *
     * @param held as for {@link #start(CheckpointFolder, Supplier)}
     */
    public void follow(CheckpointFolder checkpoints, Supplier<Collection<TargetSnapshot>> held) throws IOException {
        committer.restore(checkpoints, held);
        follow();
    }

    private void follow() {
        committer.follow();
        log.atInfo().addKeyValue("transaction", committer.followed()).log("configuration restored from the log");
        queue.start();
    }

    /** Waits until the trees have what the log has now; fails with {@code Unavailable} if they do not advance. */
    public void awaitLog() {
        committer.awaitLog();
    }

    /**
     * Waits until the trees have all of the log; commands may come from then on. Called once, on the leader.
     *
     * @return the term with which the id of each of its proposals begins
     * @throws FailureException with {@code Unavailable} if the store does not answer, or the trees do not catch up
     */
    public long lead() {
        long term = store.acquire("proposals", "transaction service");
        committer.begin(term);
        awaitLog();
        confirmedCommits.locks().lead();
        DenyCheck.warn(models, targets);
        return term;
    }

    /** Connects delivery and the features, before the first command of a client. */
    public void extend(CommitPorts ports) {
        admission().extend(ports.checks(), ports.stops());
        renderer = ports.renderer().or(() -> renderer);
        ports.effects().ifPresent(effects::askOf);
        observers.addAll(ports.observers());
    }

    /** Keeps pools from handing out these values. */
    public void avoid(UsedValues values) {
        committer.avoid(values);
    }

    /** What the renderer knows about its values on all targets. */
    public RenderStates renderStates() {
        return committer.renderStates();
    }

    /** The checks that every command has to pass. */
    public AdmissionChain admission() {
        return committer.admission();
    }

    /** Brings the trees up to the log's end and begins to take commands; called once. */
    public void start() {
        follow();
        lead();
    }

    /**
     * Commits one command atomically.
     *
     * @return of a dry run, as much of what would change as the principal may read; otherwise after the transaction is durable and visible to every reader of this server
     * @throws FailureException with what is wrong, or in the way; see {@link Failure}
     */
    public CommitResult commit(Command command) {
        return commit(command, () -> false);
    }

    /**
     * Commits one command atomically, or gives it up when nobody waits for it any more.
     *
     * @param abandoned whether nobody waits; asked by other threads too, until the change is proposed, and must answer at once
     * @return as {@link #commit(Command)}
     */
    public CommitResult commit(Command command, BooleanSupplier abandoned) {
        return commit(command, command.operations(), abandoned);
    }

    /** The same for a command that leaves out some of the {@code requested} operations. Its idempotency key stands for all of them. */
    public CommitResult commit(Command command, List<Operation> requested, BooleanSupplier abandoned) {
        return commit(
                command,
                IdempotencyKey.of(command.terms().idempotencyKey(), requested),
                AuditEvent.Action.CHANGE,
                abandoned);
    }

    CommitResult commit(Command command, IdempotencyKey key, AuditEvent.Action action, BooleanSupplier abandoned) {
        List<CommitObserver.Observation> observations =
                observers.stream().map(CommitObserver::begin).toList();
        var stopwatch = new Stopwatch(index -> {
            confirmedCommits.committed(command, index);
            observations.forEach(one -> one.committed(index));
        });
        long shown = shown();
        try {
            Command allowed = rights.orProposal(command).allowing(standingConsent(command.principal()));
            if (allowed.terms().noOverwrite() && !allowed.dryRun() && !isUsed(allowed.principal(), key)) {
                requireNoOverwrite(allowed.asDryRun(), abandoned);
            }
            Made made = carryOut(allowed, rights.check(allowed), key, abandoned, stopwatch);
            CommitResult result = made.result();
            CommitResult seen = withVisibleEffects(allowed, made);
            seen.requireNoDenialBut(Check.LOCK); // a dry run shows the difference also while one has to wait
            if (allowed.terms().noOverwrite() && allowed.dryRun()) {
                overwrites.require(allowed, result.targets()); // of what it shows, so that it confirms no guess
            }
            answered(observations, stopwatch, result.index() > shown ? result.index() : 0, null);
            audit.done(command, action, result);
            QuotedKeys.warn(command);
            return effects.withHolds(command, seen);
        } catch (FailureException refusal) {
            answered(observations, stopwatch, 0, refusal.failure());
            audit.failed(command, action, refusal.failure(), rights.isHidden(command));
            throw failures.of(command, refusal);
        }
    }

    /** The effects that every change of a user or a program may have. */
    public Consent standingConsent(Principal principal) {
        return owners.standing(principal);
    }

    /**
     * Refuses a request that would lead to some effects later, or in another way than by one commit.
     *
     * @throws ConsentRequiredException unless the request or the principal's standing consent allows all of them
     */
    public void requireConsent(Principal principal, Consent given, List<DestructiveEffect> found) {
        owners.require(principal, given, found, Map.of());
    }

    private boolean isUsed(Principal principal, IdempotencyKey key) {
        return !key.isNone() && earlier(principal, key.text()).isPresent();
    }

    private void requireNoOverwrite(Command dryRun, BooleanSupplier abandoned) {
        CommitResult whole = attempt(
                        dryRun, rights.check(dryRun), IdempotencyKey.NONE, null, abandoned, new Stopwatch())
                .result();
        overwrites.require(dryRun, whole.targets());
    }

    private static void answered(
            List<CommitObserver.Observation> observations,
            Stopwatch stopwatch,
            long transaction,
            @Nullable Failure failure) {
        observations.forEach(one -> one.answered(stopwatch.stages(), transaction, failure));
    }

    /** A dry run objects to an effect that its author may not accept, unless somebody else is to commit the change. */
    private CommitResult withVisibleEffects(Command command, Made made) {
        CommitResult result = made.result();
        if (result.effects().isEmpty()) {
            return result;
        }
        EffectOwners.Seen seen = owners.seenBy(
                command.principal(), result.effects(), Maps.transformValues(made.parts(), Candidate.Part::change));
        List<Objection> objections = new ArrayList<>(result.objections());
        seen.denial()
                .filter(_ -> command.dryRun()
                        && command.mustPass(Check.EFFECTS)
                        && objections.stream().noneMatch(Objection.Diverted.class::isInstance))
                .ifPresent(denial -> objections.add(new Objection.Denial(Check.EFFECTS, denial)));
        Notices told = result.notices();
        for (String warning : seen.accepted()) {
            told = told.withWarning(warning);
        }
        return result.withEffects(seen.listed()).withObjections(objections).withNotices(told);
    }

    /**
     * A dry run that answers with the objections of the admission chain, also with those that deny.
     *
     * @throws FailureException if it has no candidate: for the lack of rights, or because it does not fit the model
     */
    public CommitResult tryOut(Command command) {
        Command dryRun = rights.orProposal(command.asDryRun());
        try {
            return withVisibleEffects(
                    dryRun, carryOut(dryRun, rights.check(dryRun), IdempotencyKey.NONE, () -> false, new Stopwatch()));
        } catch (FailureException e) {
            audit.failed(dryRun, AuditEvent.Action.CHANGE, e.failure(), rights.isHidden(dryRun));
            throw failures.of(command, e);
        }
    }

    /** Commits steps that the server has decoded itself. */
    CommitResult commitDecoded(Command command, Map<TargetId, PendingCommand.DecodedSteps> decoded) {
        CommitResult result = carryOut(command, decoded, IdempotencyKey.NONE, () -> false, new Stopwatch()).result();
        audit.done(command, AuditEvent.Action.CHANGE, result);
        return result;
    }

    /**
     * Commits the undo of a commit that was not confirmed. It has no bound on its size.
     *
     * @param onCommit gets the index of the transaction before any reader sees it
     */
    CommitResult commitUndo(Command command, LongConsumer onCommit) {
        Made made = carryOut(command, rights.check(command), IdempotencyKey.NONE, () -> false, new Stopwatch(onCommit));
        audit.done(command, AuditEvent.Action.ROLLBACK, made.result());
        return withVisibleEffects(command, made);
    }

    /** Returns the result as its author may read it, but with all effects. */
    private Made carryOut(
            Command command,
            Map<TargetId, PendingCommand.DecodedSteps> decoded,
            IdempotencyKey key,
            BooleanSupplier abandoned,
            Stopwatch stopwatch) {
        stopwatch.authorized();
        var consent = new ConsentCheck(owners, command);
        List<Operation> dependents = RemovedTargets.dependents(command, targets, admission());
        Made made = dependents.isEmpty()
                ? attempt(command, decoded, key, consent, abandoned, stopwatch)
                : attempt(
                        command.followedBy(dependents),
                        Maps.filterKeys(decoded, target -> !target.equals(TargetId.SYSTEM)),
                        key,
                        consent,
                        abandoned,
                        stopwatch);
        Map<TargetId, Candidate.Part> parts = made.parts();
        CommitResult seen = visible.of(command, made.result(), () -> consent.effectsOf(parts));
        seen = earlierCopies.addTo(seen, command.principal(), parts.get(TargetId.SYSTEM));
        return new Made(command.dryRun() ? seen.withNotices(notices.of(command, seen.notices(), parts)) : seen, parts);
    }

    /** A result, with the candidate that has led to it. */
    private record Made(CommitResult result, Map<TargetId, Candidate.Part> parts) {}

    /** @param consent null only for a dry run */
    private Made attempt(
            Command command,
            Map<TargetId, PendingCommand.DecodedSteps> decoded,
            IdempotencyKey key,
            @Nullable ConsentCheck consent,
            BooleanSupplier abandoned,
            Stopwatch stopwatch) {
        Revision base = revision(command);
        Answers answers = Answers.none();
        Set<TargetId> dependencies = Set.of();
        for (int i = 0; i <= settings.preparationsMax(); i++) {
            var pending = new PendingCommand(
                    command,
                    key,
                    decoded,
                    answers,
                    consent == null ? Examination.EXEMPT : consent,
                    abandoned,
                    new CompletableFuture<>(),
                    stopwatch);
            pending.dependencies().addAll(dependencies);
            dependencies = pending.dependencies();
            switch (queue.attempt(pending)) {
                case Attempt.Done(CommitResult result) -> {
                    return new Made(result, requireNonNull(pending.parts().get()));
                }
                case Attempt.Objected(Objection objection) -> throw admission().answer(command, objection);
                case Attempt.Unanswered(var questions) -> {
                    if (abandoned.getAsBoolean()) {
                        throw PendingCommand.GIVEN_UP.asException();
                    }
                    answers = answers.with(questions);
                }
                case Attempt.Unexamined _ ->
                    requireNonNull(consent)
                            .examine(requireNonNull(pending.parts().get()));
                case Attempt.RecordChanged(RecordChangedException conflict)
                when conflict.isOf(command) -> throw conflict;
                case Attempt.RecordChanged _,
                        Attempt.Overtaken _ -> {} // built again, and its expected revisions are checked again
            }
        }
        // What the candidate depends on has changed each time while it was being found out.
        throw new Failure.Conflict(command.operations().getFirst().target(), base, revision(command)).asException();
    }

    /** Index of the newest transaction that every reader sees. */
    public long shown() {
        return committer.followed();
    }

    /**
     * The result of the command that had an idempotency key of {@code principal}; for whoever no longer has the command to send it again.
     * Every reader sees by then what is committed now.
     *
     * @throws FailureException with {@code FailedPrecondition} if its transaction is no longer kept, {@code Unavailable} if readers do not see
     *     the newest transaction in time
     */
    public Optional<CommitResult> earlier(Principal principal, String idempotencyKey) {
        try {
            return committer
                    .earlier(principal, idempotencyKey, settings.commitTimeout())
                    .map(result -> visible.of(principal, result));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw PendingCommand.GIVEN_UP.asException();
        }
    }

    /** The moves that a migration from one model to another makes. */
    public List<MigrationRule.Move> moves(ServedModel from, ModelId to) {
        return models.findLoaded(to)
                .filter(other -> !other.id().equals(from.id()))
                .map(other -> new KnownMigrations(plugins, models::settings).moves(from, other, models))
                .orElse(List.of());
    }

    /** The way between two versions of a model; empty unless there are migrations in both directions. */
    public Optional<OtherVersion> otherVersion(ServedModel own, ServedModel other) {
        return OtherVersion.find(own, other, models, plugins);
    }

    /**
     * Looks at each operation by itself: whether it is allowed, and fits the model. What the command as a whole leads to is not tried.
     *
     * @throws MistakesException with everything that is wrong
     */
    public void examine(Command command) {
        rights.check(rights.orProposal(command));
    }

    private Revision revision(Command command) {
        return command.operations().stream()
                .findFirst()
                .flatMap(operation -> targets.find(operation.target()))
                .map(view -> view.snapshot().revision())
                .orElse(Revision.NONE);
    }

    /**
     * Refuses more operations than one command may have.
     *
     * @throws FailureException with {@code Malformed}
     */
    public void checkCount(int operations) {
        rights.checkCount(operations);
    }

    int operationsMax() {
        return settings.operationsMax();
    }

    /** Commits what waits already and ends; later commands are refused. */
    @Override
    public void close() {
        queue.close();
    }
}
