package dev.trimtab.api.gnmi;

import dev.trimtab.codec.CodecException;
import dev.trimtab.codec.GnmiValues;
import dev.trimtab.codec.UnsupportedValueException;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.Allocation;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.v1.SetOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The operations of one Set: all deletes, then all replaces, then all updates, each in the order of the request. Not thread-safe. */
final class SetOperations {
    private final Requests requests;
    private final RequestPaths paths;
    private final Map<String, RequestTarget> targets = new LinkedHashMap<>();
    private final List<Operation> operations = new ArrayList<>();

    SetOperations(Requests requests, ReadService reads, Principal principal, SetRequest request, SetOptions options) {
        this.requests = requests;
        this.paths = requests.paths(request.getPrefix());
        for (Path path : request.getDeleteList()) {
            operations.add(new Operation.Delete(target(path), paths.resolve(path)));
        }
        request.getReplaceList().forEach(update -> operations.add(replace(update)));
        for (Update update : request.getUpdateList()) {
            var path = paths.resolve(update.getPath());
            operations.add(new Operation.Update(target(update.getPath()), path, value(path, update)));
        }
        if (request.getUnionReplaceCount() > 0) {
            addUnions(request.getUnionReplaceList(), reads, principal);
        }
        options.getAllocateList().forEach(one -> operations.add(allocation(one)));
    }

    private void addUnions(List<Update> updates, ReadService reads, Principal principal) {
        updates.stream()
                .map(this::replace)
                .collect(Collectors.groupingBy(Operation::target, LinkedHashMap::new, Collectors.toList()))
                .forEach((target, parts) -> operations.addAll(reads.find(principal, Action.WRITE, target)
                        .or(() -> reads.find(principal, Action.PROPOSE, target))
                        .map(found -> UnionReplace.of(found.model(), parts))
                        .orElseGet(() -> List.copyOf(parts)))); // which the commit refuses
    }

    static int count(SetRequest request, SetOptions options) {
        int plain = request.getDeleteCount() + request.getReplaceCount() + request.getUpdateCount();
        if (plain > 0 && request.getUnionReplaceCount() > 0) {
            throw Extensions.malformed("union_replace goes with no other operation");
        }
        return plain + request.getUnionReplaceCount() + options.getAllocateCount();
    }

    List<Operation> list() {
        return operations;
    }

    /** The targets of the operations. Without any, the one of the prefix or of the settings, if there is one. */
    List<RequestTarget> targets() {
        return operations.isEmpty()
                ? requests.targetIfAny(paths.target(Path.getDefaultInstance())).stream()
                        .toList()
                : List.copyOf(targets.values());
    }

    /** @param what needs a single target */
    TargetId onlyTarget(String what) {
        List<TargetId> all =
                targets().stream().map(RequestTarget::id).distinct().toList();
        if (all.size() > 1) {
            throw Extensions.malformed(what + " is for one target; the paths name " + all.size());
        }
        return all.isEmpty() ? requests.target("").id() : all.getFirst();
    }

    private TargetId target(Path path) {
        return targets.computeIfAbsent(paths.target(path), requests::target).id();
    }

    private Operation.Replace replace(Update update) {
        var path = paths.resolve(update.getPath());
        return new Operation.Replace(target(update.getPath()), path, value(path, update));
    }

    private Operation allocation(dev.trimtab.proto.v1.Allocation wanted) {
        var path = paths.resolve(wanted.getPath());
        TargetId target = target(wanted.getPath());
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
}
