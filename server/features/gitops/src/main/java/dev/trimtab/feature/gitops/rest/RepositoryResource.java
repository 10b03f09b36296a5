package dev.trimtab.feature.gitops.rest;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.contract.Wire;
import dev.trimtab.contract.gitops.PublicKeyDto;
import dev.trimtab.contract.gitops.RepositoriesDto;
import dev.trimtab.contract.gitops.RepositoryDto;
import dev.trimtab.contract.gitops.RepositoryStateDto;
import dev.trimtab.contract.gitops.SealingKeyDto;
import dev.trimtab.contract.gitops.SyncRequestDto;
import dev.trimtab.core.command.Consent;
import dev.trimtab.documents.Sealed;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.repository.RepositoryController;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** {@code /api/v1/repositories} and {@code /api/v1/sealing-key}. */
public record RepositoryResource(GitOps gitOps) {

    public JsonNode list(Call<?> call) {
        List<JsonNode> all = each(gitOps.repositories(call.principal()), one -> json(call, one));
        var answer = new RepositoriesDto(List.of(), RecoveryResource.dto(gitOps.unrestored(call.principal())));
        return answer.toJson().set("repositories", Wire.write(all));
    }

    public JsonNode sync(Call<SyncRequestDto> call) {
        boolean acceptRewrite = call.body().acceptRewriteOr(false);
        RequestAudit.note(call.ctx(), acceptRewrite ? "accepts a rewritten branch" : "");
        return json(call, gitOps.sync(call.principal(), call.param("name"), acceptRewrite));
    }

    public JsonNode accept(Call<?> call) {
        String commit = call.query().text("commit", "");
        Consent consent = WriteOptions.consent(call.query());
        RepositoryController after = gitOps.accept(call.principal(), call.param("name"), commit, consent);
        RequestAudit.note(call.ctx(), "accepts the commit " + commit + " with the effects " + consent);
        return json(call, after);
    }

    /** Its state is data of the model {@code system}, and is sent as it is. */
    private JsonNode json(Call<?> call, RepositoryController controller) {
        RepositorySettings one = controller.settings();
        var repository = new RepositoryDto(
                one.name(),
                one.url(),
                one.branch(),
                one.folder(),
                one.follow() != null,
                one.writesBack(),
                new RepositoryStateDto(),
                nullIfEmpty(gitOps.refusing(call.principal(), controller)));
        return repository.toJson().set("state", controller.state());
    }

    public void webhook(Context ctx) {
        gitOps.webhook(ctx.pathParam("name"), new WebhookProof(ctx, Instant.now())::proves);
    }

    /** Without a key in the body, a new one is made. */
    public PublicKeyDto addKey(Call<SealingKeyDto> call) {
        String given = call.body().sealingKey();
        gitOps.addSealingKeys(call.principal(), given == null ? List.of(Sealed.Key.random()) : keys(given));
        return new PublicKeyDto(gitOps.publicKey());
    }

    static List<Sealed.Key> keys(String text) {
        return wellFormed(() -> SealingKeys.parse(text));
    }

    static <T> T wellFormed(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            throw Json.malformed(String.valueOf(e.getMessage()));
        }
    }
}
