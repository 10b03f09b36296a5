package dev.trimtab.api.gnmi;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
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
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Set: one transaction. Source: gNMI 0.10, section 3.4.
 *
 * <p>The answer comes after the commit, or, where {@link SetOptions} ask for it, after the backend's answer.
 */
final class SetCall {
    private final Requests requests;
    private final ReadService reads;
    private final TransactionService transactions;
    private final CommitActions actions;
    private final SetOutcomes outcomes;

    SetCall(Requests requests, GnmiServices services, SetOutcomes outcomes, InstantSource clock) {
        this.requests = requests;
        this.reads = services.reads();
        this.transactions = services.transactions();
        this.actions = new CommitActions(transactions.confirmedCommits(), clock);
        this.outcomes = outcomes;
    }

    SetResponse answer(Principal principal, SetRequest request) {
        List<Extension> extensions = request.getExtensionList();
        Extensions.checkSet(extensions);
        Optional<SetOptions> options = SetExtension.options(extensions);
        SetOptions wanted = options.orElseGet(SetOptions::getDefaultInstance);
        transactions.checkCount(SetOperations.count(request, wanted));
        var operations = new SetOperations(requests, reads, principal, request, wanted);
        Optional<Commit> commit = Extensions.one(extensions, ExtCase.COMMIT).map(Extension::getCommit);
        Supplier<CommitResult> change = commit.isEmpty() || commit.get().hasCommit()
                ? change(
                        principal,
                        operations,
                        wanted,
                        commit.map(CommitActions::confirmation).orElse(null))
                : decision(principal, operations, wanted, commit.get());
        CommitResult result = Extensions.one(extensions, ExtCase.MASTER_ARBITRATION)
                .map(extension -> claim(extension.getMasterArbitration(), operations))
                .map(claim -> transactions.arbitration().asMaster(principal, claim, wanted.getDryRun(), change))
                .orElseGet(change);
        if (wanted.getDryRun()) {
            WarningTrailers.add(result.notices());
        }
        SetResponse.Builder answer = answer(request).setTimestamp(Timestamps.nanos(result.time()));
        if (options.isPresent() || !result.effects().isEmpty()) {
            answer.addExtension(SetExtension.of(outcomes.of(principal, result, wanted)));
        }
        return answer.build();
    }

    /** An empty request needs no target. */
    private Supplier<CommitResult> change(
            Principal principal, SetOperations operations, SetOptions wanted, @Nullable Confirmation confirmation) {
        if (confirmation != null && operations.list().isEmpty()) {
            throw Extensions.malformed("a commit that is to be confirmed needs an operation");
        }
        Map<TargetId, Revision> expected = CallMetadata.given()
                .expected(wanted)
                .map(revision -> Map.of(operations.onlyTarget("an expected revision"), revision))
                .orElse(Map.of());
        var command = new Command(
                        CallMetadata.given().proposes(wanted) ? principal.as(Source.PROPOSAL) : principal,
                        operations.list(),
                        wanted.getComment(),
                        wanted.getIdempotencyKey(),
                        expected,
                        wanted.getDryRun())
                .withNoOverwrite(CallMetadata.given().forbidsOverwriting(wanted))
                .allowing(CallMetadata.given().consent(wanted))
                .awaiting(confirmation);
        Supplier<CommitResult> commit = () -> transactions.commit(command, Context.current()::isCancelled);
        if (operations.list().isEmpty()) {
            return () -> {
                operations.targets().forEach(target -> actions.commits().requireUnlocked(principal, target.id()));
                return commit.get();
            };
        }
        return () -> operations.targets().getFirst().explain(commit);
    }

    private Supplier<CommitResult> decision(
            Principal principal, SetOperations operations, SetOptions wanted, Commit commit) {
        if (!operations.list().isEmpty()
                || wanted.getDryRun()
                || CallMetadata.given().proposes(wanted)
                || wanted.getUndoIfRefused()
                || CallMetadata.given().forbidsOverwriting(wanted)
                || CallMetadata.given().expected(wanted).isPresent()) {
            throw Extensions.malformed(
                    "a commit cannot be amended: a Set that confirms, cancels or extends one has no"
                            + " operations, no dry run, no proposal, no undo, no check for overwriting and no expected revision");
        }
        TargetId target =
                operations.targets().stream().findFirst().map(RequestTarget::id).orElse(null);
        return () -> actions.decide(principal, commit, target);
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
