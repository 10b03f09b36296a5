package dev.trimtab.api.gnmi;

import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Choices;
import dev.trimtab.changes.How;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.OperationsDigest;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.ClientArbitration;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.UpdateResult;
import dev.trimtab.proto.gnmi.ext.Commit;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.Extension.ExtCase;
import dev.trimtab.proto.gnmi.ext.MasterArbitration;
import dev.trimtab.proto.gnmi.ext.Uint128;
import dev.trimtab.proto.v1.SetOptions;
import io.grpc.Context;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Set: one transaction. Source: gNMI 0.10, section 3.4.
 *
 * <p>The answer comes after the commit, or, where the request asks for it, after the backends' answers or the verdict of a deferred change.
 */
final class SetCall {
    private final Requests requests;
    private final ReadService reads;
    private final TransactionService transactions;
    private final ChangeService changes;
    private final CommitActions actions;
    private final SetOutcomes outcomes;
    private final Duration applyTimeout;

    /** Without a time of its own, a Set that waits does so for {@code applyTimeout}. */
    SetCall(Requests requests, GnmiServices services, Duration applyTimeout, InstantSource clock) {
        this.requests = requests;
        this.reads = services.reads();
        this.transactions = services.transactions();
        this.actions = new CommitActions(transactions.confirmedCommits(), clock);
        this.changes = services.changes();
        this.outcomes = new SetOutcomes(services.models(), changes.verdicts());
        this.applyTimeout = applyTimeout;
    }

    SetResponse answer(Principal principal, SetRequest request) {
        List<Extension> extensions = request.getExtensionList();
        Extensions.checkSet(extensions);
        Optional<SetOptions> options = SetExtension.options(extensions);
        SetOptions wanted = options.orElseGet(SetOptions::getDefaultInstance);
        transactions.checkCount(SetOperations.count(request, wanted));
        var operations = new SetOperations(requests, reads, principal, request, wanted);
        Optional<Commit> commit = Extensions.one(extensions, ExtCase.COMMIT).map(Extension::getCommit);
        boolean isDecision = commit.isPresent() && !commit.get().hasCommit();
        Change change = change(
                principal,
                operations,
                wanted,
                isDecision ? null : commit.map(CommitActions::confirmation).orElse(null));
        Function<Supplier<Answer>, Answer> fence = fence(change, extensions, operations);
        Answer made = isDecision ? decide(change, operations, commit.get(), fence) : make(change, operations, fence);
        if (change.isDryRun() || made.deferral() != null || CallMetadata.given().imports()) {
            WarningTrailers.add(made);
        }
        SetResponse.Builder answer =
                answer(request).setTimestamp(Timestamps.nanos(made.result().time()));
        if (options.isPresent()
                || made.delivery() != null
                || made.deferral() != null
                || !made.result().effects().isEmpty()) {
            answer.addExtension(SetExtension.of(outcomes.of(made)));
        }
        return answer.build();
    }

    private Change change(
            Principal principal, SetOperations operations, SetOptions wanted, @Nullable Confirmation confirmation) {
        if (confirmation != null && operations.list().isEmpty()) {
            throw Extensions.malformed("a commit that is to be confirmed needs an operation");
        }
        CallMetadata.Given given = CallMetadata.given();
        Map<TargetId, Revision> expected = given.expected(wanted)
                .map(revision -> Map.of(operations.onlyTarget("an expected revision"), revision))
                .orElse(Map.of());
        Choices choices = given.choices(wanted, confirmation);
        How how = choices.how(() -> choices + " " + OperationsDigest.of(operations.list()));
        Duration patience = given.patience();
        if (patience == null && (wanted.getSynchronous() || choices.undoesIfRefused())) {
            patience = applyTimeout(wanted);
        }
        return new Change(
                principal,
                new What.Operations(operations.list(), expected, Map.of(), given.imports() ? _ -> true : null),
                new Options(
                        given.terms(wanted),
                        how,
                        wanted.getDryRun() ? null : patience,
                        false,
                        Context.current()::isCancelled));
    }

    private Duration applyTimeout(SetOptions options) {
        try {
            var given = options.getApplyTimeout();
            return options.hasApplyTimeout() ? Duration.ofSeconds(given.getSeconds(), given.getNanos()) : applyTimeout;
        } catch (ArithmeticException _) {
            return applyTimeout;
        }
    }

    /** Lets only the master of the target pass, if the request takes part in the arbitration. */
    private Function<Supplier<Answer>, Answer> fence(
            Change change, List<Extension> extensions, SetOperations operations) {
        Optional<ClientArbitration.Claim> claim = Extensions.one(extensions, ExtCase.MASTER_ARBITRATION)
                .map(extension -> claim(extension.getMasterArbitration(), operations));
        return claim.isEmpty()
                ? Supplier::get
                : step -> transactions.arbitration().asMaster(change.principal(), claim.get(), change.isDryRun(), step);
    }

    /** An empty request needs no target. */
    private Answer make(Change change, SetOperations operations, Function<Supplier<Answer>, Answer> fence) {
        if (!operations.list().isEmpty()) {
            return operations.targets().getFirst().explain(() -> changes.make(change, fence));
        }
        return changes.make(
                change,
                step -> fence.apply(() -> {
                    operations
                            .targets()
                            .forEach(target -> actions.commits().requireUnlocked(change.principal(), target.id()));
                    return step.get();
                }));
    }

    private Answer decide(
            Change change, SetOperations operations, Commit commit, Function<Supplier<Answer>, Answer> fence) {
        if (!change.what().equals(new What.Operations(List.of(), Map.of()))
                || change.isDryRun()
                || change.terms().noOverwrite()
                || !change.options().how().equals(new How.AtOnce(false))) {
            throw Extensions.malformed("a commit cannot be amended: a Set that confirms, cancels or extends one has no"
                    + " operations, no dry run, no proposal, no undo, no check for overwriting and no expected revision,"
                    + " and neither imports, verifies nor has a start time");
        }
        TargetId target =
                operations.targets().stream().findFirst().map(RequestTarget::id).orElse(null);
        if (commit.hasCancel()) {
            var cancellation = new What.Cancellation(commit.getId(), target);
            return changes.make(new Change(change.principal(), cancellation, change.options()), fence);
        }
        return fence.apply(() -> new Answer(change, actions.decide(change.principal(), commit, target)));
    }

    private static ClientArbitration.Claim claim(MasterArbitration given, SetOperations operations) {
        if (!given.hasElectionId()) {
            throw Extensions.malformed("the master arbitration extension has no election id");
        }
        Uint128 id = given.getElectionId();
        byte[] octets = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getHigh())
                .putLong(id.getLow())
                .array();
        return new ClientArbitration.Claim(
                operations.onlyTarget("master arbitration"), given.getRole().getId(), new BigInteger(1, octets));
    }

    /** Prefix and paths as the request has them, so that together they name what it named. */
    private static SetResponse.Builder answer(SetRequest request) {
        var answer = SetResponse.newBuilder();
        if (request.hasPrefix()) {
            answer.setPrefix(request.getPrefix());
        }
        request.getDeleteList().forEach(path -> add(answer, path, UpdateResult.Operation.DELETE));
        request.getReplaceList().forEach(update -> add(answer, update.getPath(), UpdateResult.Operation.REPLACE));
        request.getUpdateList().forEach(update -> add(answer, update.getPath(), UpdateResult.Operation.UPDATE));
        request.getUnionReplaceList()
                .forEach(update -> add(answer, update.getPath(), UpdateResult.Operation.UNION_REPLACE));
        return answer;
    }

    private static void add(SetResponse.Builder answer, Path path, UpdateResult.Operation operation) {
        answer.addResponse(UpdateResult.newBuilder().setPath(path).setOp(operation));
    }
}
