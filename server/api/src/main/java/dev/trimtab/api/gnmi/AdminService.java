package dev.trimtab.api.gnmi;

import com.google.protobuf.Timestamp;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.identity.Identities;
import dev.trimtab.access.identity.Tokens;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.catalog.ModelOperations;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.admin.v1.AddModelRequest;
import dev.trimtab.proto.admin.v1.AdminGrpc;
import dev.trimtab.proto.admin.v1.GetTransactionRequest;
import dev.trimtab.proto.admin.v1.ListModelsRequest;
import dev.trimtab.proto.admin.v1.ListModelsResponse;
import dev.trimtab.proto.admin.v1.ListTargetsRequest;
import dev.trimtab.proto.admin.v1.ListTargetsResponse;
import dev.trimtab.proto.admin.v1.ListTransactionsRequest;
import dev.trimtab.proto.admin.v1.ListTransactionsResponse;
import dev.trimtab.proto.admin.v1.LoginRequest;
import dev.trimtab.proto.admin.v1.LoginResponse;
import dev.trimtab.proto.admin.v1.ModelChange;
import dev.trimtab.proto.admin.v1.PickValuesRequest;
import dev.trimtab.proto.admin.v1.PickValuesResponse;
import dev.trimtab.proto.admin.v1.PickableValue;
import dev.trimtab.proto.admin.v1.RemoveModelRequest;
import dev.trimtab.proto.admin.v1.Target;
import dev.trimtab.proto.admin.v1.Transaction;
import dev.trimtab.queries.pick.PickList;
import dev.trimtab.queries.pick.PickService;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The deprecated service {@code trimtab.admin.v1.Admin}, on gNMI's port: login, transactions, targets and models.
 *
 * <p>It calls the same services as {@code /api/v1}, so rights and the audit log are the same. It gets no new calls.
 */
@SuppressWarnings("deprecation") // it serves the deprecated contract
final class AdminService extends AdminGrpc.AdminImplBase {
    /** The one call that comes without credentials: it brings them. */
    static final String LOGIN = AdminGrpc.getLoginMethod().getFullMethodName();

    private static final int PAGE_DEFAULT = 100;

    private final Kernel kernel;
    private final Identities identities;
    private final History history;
    private final PickService picks;

    AdminService(Kernel kernel, Identities identities, History history, PickService picks) {
        this.kernel = kernel;
        this.identities = identities;
        this.history = history;
        this.picks = picks;
    }

    @Override
    public void login(LoginRequest request, StreamObserver<LoginResponse> answer) {
        UnaryCalls.answer(answer, () -> {
            var basic = new Credentials.Basic(request.getUsername(), request.getPassword());

            Tokens.Issued issued = identities
                    .authenticator()
                    .logIn(
                            basic.user(),
                            Caller.origin(),
                            () -> identities.sessions().login(basic, Caller.origin()),
                            Tokens.Issued::token);
            return LoginResponse.newBuilder()
                    .setToken(issued.token())
                    .setExpiry(timestamp(issued.expires()))
                    .build();
        });
    }

    @Override
    public void listTransactions(ListTransactionsRequest request, StreamObserver<ListTransactionsResponse> answer) {
        UnaryCalls.answer(answer, () -> {
            long before = request.getBefore() > 0 ? request.getBefore() : Long.MAX_VALUE;
            int size = Math.clamp(
                    Integer.toUnsignedLong(request.getPageSize() == 0 ? PAGE_DEFAULT : request.getPageSize()),
                    1,
                    History.PAGE_MAX);
            Optional<TargetId> target = Optional.of(request.getTarget())
                    .filter(name -> !name.isEmpty())
                    .map(name -> ModelMessages.wellFormed(() -> new TargetId(name)));
            var filter = new HistoryFilter(target, Path.ROOT, "", Instant.MIN, Instant.MAX);
            History.Page page = history.page(Caller.principal(), filter, before, size);
            var response = ListTransactionsResponse.newBuilder()
                    .setNextBefore(page.next().orElse(0));
            page.entries().forEach(entry -> response.addTransactions(AdminMessages.transaction(entry, false)));
            return response.build();
        });
    }

    @Override
    public void getTransaction(GetTransactionRequest request, StreamObserver<Transaction> answer) {
        UnaryCalls.answer(
                answer, () -> AdminMessages.transaction(history.require(Caller.principal(), request.getIndex()), true));
    }

    @Override
    public void listTargets(ListTargetsRequest request, StreamObserver<ListTargetsResponse> answer) {
        UnaryCalls.answer(answer, () -> {
            List<VisibleTarget> targets = kernel.reads().all(Caller.principal(), Action.READ);
            Optional<VisibleTarget> system = targets.stream()
                    .filter(target -> name(target).equals(TargetId.SYSTEM))
                    .findFirst();
            var response = ListTargetsResponse.newBuilder();
            targets.forEach(target -> response.addTargets(target(target, system)));
            return response.build();
        });
    }

    private static TargetId name(VisibleTarget target) {
        return target.view().snapshot().target();
    }

    private static Target target(VisibleTarget target, Optional<VisibleTarget> system) {
        String applied = observed(system, name(target), "applied-revision");
        return Target.newBuilder()
                .setName(name(target).value())
                .setModelName(target.model().id().name())
                .setModelVersion(target.model().id().version())
                .setIntendedRevision(target.revision().value())
                .setAppliedRevision(applied.isEmpty() ? 0 : Long.parseUnsignedLong(applied))
                .setConnected(observed(system, name(target), "connection").equals("connected"))
                .build();
    }

    /** A leaf of what the server observes of a target; empty where there is none, or the caller may not see it. */
    private static String observed(Optional<VisibleTarget> system, TargetId target, String leaf) {
        Path path = Path.parse("/system/targets")
                .child(new PathElement("target", Map.of("name", target.value())))
                .child("state")
                .child(leaf);
        return system.flatMap(visible ->
                        visible.find(path, Content.STATE, false).stream().findFirst())
                .map(AdminService::text)
                .orElse("");
    }

    private static String text(Match match) {
        return match.instance().schema().type().canonical(match.node().body());
    }

    @Override
    public void listModels(ListModelsRequest request, StreamObserver<ListModelsResponse> answer) {
        UnaryCalls.answer(answer, () -> {
            var response = ListModelsResponse.newBuilder();
            kernel.models().all().forEach(model -> response.addModels(ModelMessages.model(model)));
            return response.build();
        });
    }

    @Override
    public void addModel(AddModelRequest request, StreamObserver<ModelChange> answer) {
        change(
                answer,
                request.getComment(),
                request.getDryRun(),
                () -> ModelOperations.add(kernel.models(), ModelMessages.settings(request)));
    }

    @Override
    public void removeModel(RemoveModelRequest request, StreamObserver<ModelChange> answer) {
        change(
                answer,
                request.getComment(),
                request.getDryRun(),
                () -> ModelOperations.remove(
                        kernel.models(), ModelMessages.id(request.getName(), request.getVersion())));
    }

    @Override
    public void pickValues(PickValuesRequest request, StreamObserver<PickValuesResponse> answer) {
        UnaryCalls.answer(answer, () -> {
            TargetId target = ModelMessages.wellFormed(() -> new TargetId(request.getTarget()));
            PickList list = picks.pick(
                    kernel.reads().read(Caller.principal(), Action.READ, target),
                    () -> kernel.reads().all(Caller.principal(), Action.READ),
                    ModelMessages.wellFormed(() -> Path.parse(request.getPath())),
                    request.getPrefix(),
                    request.getLimit() == 0 ? PAGE_DEFAULT : request.getLimit());
            var response = PickValuesResponse.newBuilder().setMore(list.more());
            list.values()
                    .forEach(value -> response.addValues(
                            PickableValue.newBuilder().setValue(value.value()).setText(value.text())));
            return response.build();
        });
    }

    private void change(
            StreamObserver<ModelChange> answer, String comment, boolean dryRun, Supplier<Operation> operation) {
        UnaryCalls.answer(answer, () -> {
            var command = new Command(Caller.principal(), List.of(operation.get()), comment, "", Map.of(), dryRun);
            return ModelMessages.change(kernel.transactions().commit(command));
        });
    }

    static Timestamp timestamp(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }
}
