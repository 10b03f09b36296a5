package dev.trimtab.feature.gitops.rest;

import static dev.trimtab.contract.Dtos.each;

import dev.trimtab.access.identity.Account;
import dev.trimtab.access.identity.People;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.contract.gitops.RecoveryDto;
import dev.trimtab.contract.gitops.RecoveryRequestDto;
import dev.trimtab.contract.gitops.UnrestoredTargetDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.repository.Recovery;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /api/v1/recovery}, and the release of a target that is not restored. */
public record RecoveryResource(GitOps gitOps, People people) {
    public RecoveryDto recover(Call<RecoveryRequestDto> call) {
        Recovery.Result result = PlanResource.withFaults(
                () -> gitOps.recover(call.principal(), () -> request(call.principal(), call.body())));
        List<String> targets = result.transaction().targets().keySet().stream()
                .filter(target -> !result.unrestored().containsKey(target))
                .sorted()
                .map(TargetId::value)
                .toList();
        return new RecoveryDto(
                result.commit(),
                result.transaction().index(),
                targets,
                List.copyOf(result.rollouts()),
                dto(result.unrestored()),
                List.copyOf(result.notInGit()));
    }

    /** Whoever recovers, and other administrators, gain nothing by a binding. */
    private Recovery.Request request(Principal principal, RecoveryRequestDto body) {
        GitSettings git = RepositoryResource.wellFormed(
                () -> new GitSettings(body.url(), body.branchOr("main"), body.folderOr(""), body.credentialsOr("")));
        List<Account> accounts = Stream.of(People.Kind.values())
                .flatMap(kind -> people.all(principal, kind).stream())
                .toList();
        boolean inherits = body.inheritBindingsOr(false);
        return new Recovery.Request(
                git,
                Optional.ofNullable(body.sealingKey())
                        .map(RepositoryResource::keys)
                        .orElse(List.of()),
                accounts.stream().map(Account::name).collect(Collectors.toSet()),
                accounts.stream()
                        .filter(account -> !inherits && !account.groups().contains(Account.ADMINISTRATOR))
                        .map(Account::name)
                        .filter(name -> !name.equals(principal.subject()))
                        .collect(Collectors.toSet()),
                body.allocateAgainOr(false),
                body.holdOr(true),
                body.commitOr(""));
    }

    public void release(Call<?> call) {
        gitOps.release(
                call.principal(),
                PlanResource.target(call.param("target")),
                call.query().truth("empty", false),
                WriteOptions.consent(call.query()));
    }

    static List<UnrestoredTargetDto> dto(Map<TargetId, String> unrestored) {
        return each(
                unrestored.entrySet(),
                one -> new UnrestoredTargetDto(one.getKey().value(), one.getValue()));
    }
}
