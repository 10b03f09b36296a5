package dev.trimtab.feature.gitops.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.identity.Account;
import dev.trimtab.access.identity.People;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.repository.Recovery;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /api/v1/recovery}, and the release of a target that is not restored. */
public record RecoveryResource(GitOps gitOps, People people) {
    public void recover(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(
                ctx,
                Set.of("url", "branch", "folder", "credentials", "sealingKey", "inheritBindings", "allocateAgain"));
        Recovery.Result result =
                PlanResource.withFaults(() -> gitOps.recover(principal, () -> request(principal, body)));
        ObjectNode json = Json.object()
                .put("commit", result.commit())
                .put("transaction", result.transaction().index());
        result.transaction().targets().keySet().stream()
                .filter(target -> !result.unrestored().containsKey(target))
                .sorted()
                .map(TargetId::value)
                .forEach(json.putArray("targets")::add);
        result.rollouts().forEach(json.putArray("rollouts")::add);
        result.notInGit().forEach(json.putArray("notInGit")::add);
        SessionResource.answer(ctx, json.set("unrestored", json(result.unrestored())));
    }

    /** Whoever recovers, and other administrators, gain nothing by a binding. */
    private Recovery.Request request(Principal principal, Body body) {
        GitSettings git = RepositoryResource.wellFormed(() -> new GitSettings(
                body.requiredText("url"),
                body.text("branch").orElse("main"),
                body.text("folder").orElse(""),
                body.text("credentials").orElse("")));
        List<Account> accounts = Stream.of(People.Kind.values())
                .flatMap(kind -> people.all(principal, kind).stream())
                .toList();
        boolean inherits = body.truth("inheritBindings").orElse(false);
        return new Recovery.Request(
                git,
                body.text("sealingKey").map(RepositoryResource::keys).orElse(List.of()),
                accounts.stream().map(Account::name).collect(Collectors.toSet()),
                accounts.stream()
                        .filter(account -> !inherits && !account.groups().contains(Account.ADMINISTRATOR))
                        .map(Account::name)
                        .filter(name -> !name.equals(principal.subject()))
                        .collect(Collectors.toSet()),
                body.truth("allocateAgain").orElse(false));
    }

    public void release(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        gitOps.release(principal, PlanResource.target(ctx.pathParam("target")));
        ctx.status(204);
    }

    static ArrayNode json(Map<TargetId, String> unrestored) {
        ArrayNode all = Json.array();
        unrestored.forEach((target, reason) ->
                all.addObject().put("target", target.value()).put("reason", reason));
        return all;
    }
}
