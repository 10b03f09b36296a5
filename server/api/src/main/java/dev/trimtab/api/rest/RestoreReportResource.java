package dev.trimtab.api.rest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.identity.People;
import dev.trimtab.access.identity.RestoredAccounts;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.target.DriftResource;
import dev.trimtab.api.restore.BackgroundWork;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.server.PausedWorkDto;
import dev.trimtab.contract.server.RestoreReportDto;
import dev.trimtab.contract.server.RestoredAccessDto;
import dev.trimtab.contract.server.RestoredBackendDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.transaction.PendingCommit;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.state.Sync;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/restore-report}: what a restore has brought back, for administrators. */
record RestoreReportResource(
        Kernel kernel, People people, Workflows workflows, Backends backends, DriftResource drift) {
    /** Later targets are listed without their differences. */
    private static final int COMPARED_MAX = 100;

    RestoreReportDto get(Call<?> call) {
        Principal principal = call.principal();
        people.requireAdministrator(principal);
        return LastRestore.of(kernel.store())
                .map(last -> new RestoreReportDto(access(principal), paused(last), backends(principal))
                        .withTime(last.time())
                        .withSource(last.isFromGit() ? "git" : "backup")
                        .withNewestChange(last.isFromGit() ? null : newestChange(last))
                        .withHeld(last.holds())
                        .withAcknowledgedBy(Dtos.nullIfEmpty(last.acknowledgedBy())))
                .orElseGet(() -> new RestoreReportDto(List.of(), List.of(), List.of()));
    }

    private @Nullable Instant newestChange(LastRestore last) {
        return kernel.store()
                .transaction(kernel.store().indexes().previous(last.firstTransaction()))
                .map(stored -> TransactionCodec.decode(stored).time())
                .orElse(null);
    }

    RestoreReportDto resume(Call<?> call) {
        String name = call.query().text("work", "");
        return change(
                call,
                last -> last.resuming(last.paused().stream()
                        .filter(name::equals)
                        .findFirst()
                        .orElseThrow(() -> refusal("no background work '" + name
                                + "' is paused; 'trimtab restore-report' shows the command for each entry"))));
    }

    RestoreReportDto acknowledge(Call<?> call) {
        RestoreReportDto report = change(call, last -> {
            List<PausedWorkDto> paused = paused(last);
            if (!paused.isEmpty()) {
                throw refusal("first resume or drop what is paused, such as "
                        + paused.getFirst().detail());
            }
            return last.acknowledged(call.principal().subject());
        });
        new RestoredAccounts(kernel.store()).release();
        return report;
    }

    private RestoreReportDto change(Call<?> call, UnaryOperator<LastRestore> change) {
        people.requireAdministrator(call.principal());
        LastRestore.table(kernel.store())
                .update(
                        Table.ONLY,
                        last -> Optional.of(
                                change.apply(last.orElseThrow(() -> refusal("this server has not been restored")))));
        return get(call);
    }

    private static FailureException refusal(String reason) {
        return new Failure.FailedPrecondition(reason).asException();
    }

    private List<RestoredAccessDto> access(Principal principal) {
        List<RestoredAccessDto> all = new ArrayList<>();
        Stream.of(People.Kind.values())
                .flatMap(kind -> people.all(principal, kind).stream())
                .filter(account -> !account.disabled())
                .forEach(account -> {
                    String groups = account.groups().isEmpty()
                            ? "in no group"
                            : "in " + String.join(", ", new TreeSet<>(account.groups()));
                    if (!account.isService()) {
                        all.add(new RestoredAccessDto("user", account.name(), groups));
                    }
                    account.tokens().stream()
                            .filter(token ->
                                    token.expires().isAfter(kernel.clock().instant()))
                            .forEach(token -> all.add(new RestoredAccessDto(
                                    "token",
                                    account.name() + "/" + token.name(),
                                    groups + "; until " + token.expires())));
                });
        for (JsonNode binding : SystemSection.of(kernel.targets(), "bindings", JsonNode.class)
                .in(kernel.targets())
                .path("binding")) {
            all.add(new RestoredAccessDto(
                    "binding",
                    binding.path("name").asText(),
                    Stream.of("user", "group")
                            .flatMap(kind -> binding.path(kind).valueStream().map(name -> kind + " " + name.asText()))
                            .collect(Collectors.joining(
                                    ", ", binding.path("role").asText() + " for ", ""))));
        }
        return all;
    }

    private List<PausedWorkDto> paused(LastRestore last) {
        List<PausedWorkDto> all = new ArrayList<>();
        kernel.transactions().confirmedCommits().failedUndos().stream()
                .filter(commit -> commit.cause() == PendingCommit.Cause.RESTORE)
                .forEach(commit -> all.add(new PausedWorkDto(
                        "commit",
                        commit.id(),
                        "the unconfirmed transaction " + commit.transaction() + " of " + commit.author())));
        workflows.unfinished().stream()
                .filter(Instance::isPausedByRestore)
                .forEach(instance -> all.add(new PausedWorkDto(
                        "workflow",
                        instance.id(),
                        "the workflow " + instance.workflow() + ", started by " + instance.by())));
        Stream.of(BackgroundWork.values())
                .filter(work -> last.paused().contains(work.word()))
                .forEach(work -> all.add(new PausedWorkDto("background", work.word(), work.description())));
        return all;
    }

    private List<RestoredBackendDto> backends(Principal principal) {
        Map<String, DataNode> entries = DataNode.root(kernel.targets().require(TargetId.SYSTEM), Content.STATE)
                .at("system", "targets")
                .entries("target", "name");
        List<RestoredBackendDto> all = new ArrayList<>();
        kernel.targets().matching(Selector.parse("*")).stream()
                .filter(target -> backends.drives(target)
                        && kernel.reads().find(principal, Action.READ, target).isPresent())
                .collect(Collectors.groupingBy(
                        target -> !backends.isHeldAfterRestore(target), TreeMap::new, Collectors.toList()))
                .forEach((isFree, targets) -> {
                    for (TargetId target : targets) {
                        DataNode state = entries.getOrDefault(target.value(), DataNode.MISSING)
                                .at("state");
                        Sync sync = isFree ? Sync.in(state) : Sync.HELD;
                        if (sync != Sync.IN_SYNC) {
                            all.add(new RestoredBackendDto(target.value(), sync.word())
                                    .withMessage(Dtos.nullIfEmpty(state.text("last-error")))
                                    .withDrift(all.size() < COMPARED_MAX ? drift.last(principal, target) : null));
                        }
                    }
                });
        return all;
    }
}
