package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.nullIfZero;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.contract.common.ApiPendingCommitDto;
import dev.trimtab.contract.transactions.PendingCommitsDto;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.core.transaction.PendingCommit;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Commits that wait for their confirmation: {@code /api/v1/pending-commits}. */
public record PendingCommitResource(ConfirmedCommits commits, ReadService reads) {
    public PendingCommitsDto list(Call<?> call) {
        Predicate<Stream<String>> isSelected = ListChoice.selected(call, reads);
        List<PendingCommit> all = commits.all(call.principal()).stream()
                .filter(commit -> isSelected.test(commit.targets().stream().map(TargetId::value)))
                .toList();
        return new PendingCommitsDto(
                each(ListChoice.page(call, all), PendingCommitResource::dto), ListChoice.total(call, all));
    }

    public void confirm(Call<?> call) {
        commits.confirm(call.principal(), call.param("id"), target(call));
    }

    public ApiPendingCommitDto extend(Call<?> call) {
        Duration within = WriteOptions.confirmWithin(call.query())
                .orElseThrow(() -> Json.malformed("query parameter 'confirm-within' is missing: seconds from now"));
        return dto(commits.extend(call.principal(), new Confirmation(call.param("id"), within), target(call)));
    }

    static @Nullable TargetId target(Call<?> call) {
        String name = call.query().text("target");
        return name == null ? null : ModelRequest.target(name);
    }

    static ApiPendingCommitDto dto(PendingCommit commit) {
        return new ApiPendingCommitDto(
                commit.id(),
                nullIfZero(commit.transaction()),
                commit.author(),
                commit.deadline().truncatedTo(ChronoUnit.MILLIS),
                commit.mayDecide(),
                commit.isLocking(),
                each(commit.targets(), TargetId::value),
                nullIfEmpty(commit.problem()),
                commit.cause() == PendingCommit.Cause.RESTORE ? true : null);
    }
}
