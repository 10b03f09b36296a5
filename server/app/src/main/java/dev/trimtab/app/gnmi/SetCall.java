package dev.trimtab.app.gnmi;

import dev.trimtab.codec.CodecException;
import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.codec.GnmiValues;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.codec.UnsupportedValueException;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.Allocation;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.UpdateResult;
import dev.trimtab.proto.v1.SetOptions;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Set: one transaction of one target; all deletes, then all replaces, then all updates, each in the order of the request. Source: gNMI
 * 0.10, section 3.4.
 *
 * <p>The answer comes after the commit, or, where {@link SetOptions} ask for it, after the backend's answer.
 */
final class SetCall {
    private final Requests requests;
    private final TransactionService transactions;
    private final SetOutcomes outcomes;

    SetCall(Requests requests, TransactionService transactions, SetOutcomes outcomes) {
        this.requests = requests;
        this.transactions = transactions;
        this.outcomes = outcomes;
    }

    SetResponse answer(Principal principal, SetRequest request) {
        Extensions.checkSet(request.getExtensionList());
        checkUnion(request);
        Optional<SetOptions> options = SetExtension.options(request.getExtensionList());
        CommitResult result = commit(principal, request, options.orElseGet(SetOptions::getDefaultInstance));
        SetResponse.Builder answer = answer(request).setTimestamp(Timestamps.nanos(result.time()));
        options.map(wanted -> outcomes.of(principal, result, wanted))
                .ifPresent(outcome -> answer.addExtension(SetExtension.of(outcome)));
        return answer.build();
    }

    /** A server that passed this field over would answer that all is well and have done nothing. */
    private static void checkUnion(SetRequest request) {
        if (request.getUnionReplaceCount() == 0) {
            return;
        }
        if (request.getDeleteCount() + request.getReplaceCount() + request.getUpdateCount() > 0) {
            throw Extensions.malformed("union_replace goes with no other operation");
        }
        throw new Failure.Unsupported("union_replace is not supported").asException();
    }

    /** An empty request needs no target. */
    private CommitResult commit(Principal principal, SetRequest request, SetOptions wanted) {
        GnmiPrefix prefix = GnmiPrefix.decode(request.getPrefix());
        int count = request.getDeleteCount()
                + request.getReplaceCount()
                + request.getUpdateCount()
                + wanted.getAllocateCount();
        if (count == 0) {
            return transactions.commit(command(principal, List.of(), wanted), Context.current()::isCancelled);
        }
        transactions.checkCount(count);
        RequestTarget target = requests.target(prefix);
        List<Operation> operations = operations(target.id(), prefix, request);
        wanted.getAllocateList().forEach(one -> operations.add(allocation(target.id(), prefix, one)));
        Command command = command(principal, operations, wanted);
        return target.explain(() -> transactions.commit(command, Context.current()::isCancelled));
    }

    private static Command command(Principal principal, List<Operation> operations, SetOptions wanted) {
        return new Command(
                principal, operations, wanted.getComment(), wanted.getIdempotencyKey(), Map.of(), wanted.getDryRun());
    }

    private static List<Operation> operations(TargetId target, GnmiPrefix prefix, SetRequest request) {
        List<Operation> operations = new ArrayList<>();
        for (Path path : request.getDeleteList()) {
            operations.add(new Operation.Delete(target, prefix.resolve(path)));
        }
        for (Update update : request.getReplaceList()) {
            var path = prefix.resolve(update.getPath());
            operations.add(new Operation.Replace(target, path, value(path, update)));
        }
        for (Update update : request.getUpdateList()) {
            var path = prefix.resolve(update.getPath());
            operations.add(new Operation.Update(target, path, value(path, update)));
        }
        return operations;
    }

    private static Operation allocation(TargetId target, GnmiPrefix prefix, dev.trimtab.proto.v1.Allocation wanted) {
        var path = prefix.resolve(wanted.getPath());
        try {
            return new Operation.Allocate(target, path, new Allocation(wanted.getPool(), wanted.getLength()));
        } catch (IllegalArgumentException e) {
            throw new Failure.Malformed(path, path + ": " + e.getMessage()).asException();
        }
    }

    /** Names the path, which the codec does not know. */
    private static Value value(dev.trimtab.model.Path path, Update update) {
        try {
            return GnmiValues.decode(update);
        } catch (UnsupportedValueException e) {
            throw new Failure.Unsupported(path + ": " + e.getMessage()).asException();
        } catch (CodecException e) {
            throw new Failure.Malformed(path, path + ": " + e.getMessage()).asException();
        }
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
        return answer;
    }

    private static void add(SetResponse.Builder answer, Path path, UpdateResult.Operation operation) {
        answer.addResponse(UpdateResult.newBuilder().setPath(path).setOp(operation));
    }
}
