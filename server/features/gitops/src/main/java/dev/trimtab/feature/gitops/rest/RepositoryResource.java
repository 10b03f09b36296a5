package dev.trimtab.feature.gitops.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Funnels;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteStreams;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.document.Sealed;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.repository.RepositoryController;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** {@code /api/v1/repositories} and {@code /api/v1/sealing-key}. */
public record RepositoryResource(GitOps gitOps) {
    /** Anybody can send one. */
    private static final int WEBHOOK_BYTES_MAX = 25 << 20;

    public void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        body.putArray("repositories")
                .addAll(gitOps.repositories(principal).stream()
                        .map(RepositoryResource::json)
                        .toList());
        body.set("unrestored", RecoveryResource.json(gitOps.unrestored(principal)));
        SessionResource.answer(ctx, body);
    }

    public void sync(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        boolean acceptRewrite =
                Body.of(ctx, Set.of("acceptRewrite")).truth("acceptRewrite").orElse(false);
        RequestAudit.note(ctx, acceptRewrite ? "accepts a rewritten branch" : "");
        SessionResource.answer(ctx, json(gitOps.sync(principal, ctx.pathParam("name"), acceptRewrite)));
    }

    private static ObjectNode json(RepositoryController controller) {
        RepositorySettings settings = controller.settings();
        return Json.object()
                .put("name", settings.name())
                .put("url", settings.url())
                .put("branch", settings.branch())
                .put("folder", settings.folder())
                .put("follows", settings.follow() != null)
                .put("writesBack", settings.writesBack())
                .set("state", controller.state());
    }

    /** GitHub, Gitea and Forgejo sign the body; GitLab sends the secret itself. The body is not looked at otherwise. */
    public void webhook(Context ctx) {
        String token = Objects.requireNonNullElse(ctx.header("X-Gitlab-Token"), "");
        String signature = Objects.requireNonNullElse(ctx.header("X-Hub-Signature-256"), "");
        gitOps.webhook(
                ctx.pathParam("name"),
                secret -> same(token, secret)
                        || (!signature.isEmpty() && same(signature, "sha256=" + hmac(secret, ctx))));
        ctx.status(202);
    }

    private static String hmac(String secret, Context ctx) {
        Hasher hasher =
                Hashing.hmacSha256(secret.getBytes(StandardCharsets.UTF_8)).newHasher();
        try {
            ByteStreams.copy(
                    ByteStreams.limit(ctx.bodyInputStream(), WEBHOOK_BYTES_MAX), Funnels.asOutputStream(hasher));
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
        return hasher.hash().toString();
    }

    private static boolean same(String given, String expected) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }

    public void publicKey(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        SessionResource.answer(ctx, Json.object().put("publicKey", gitOps.publicKey()));
    }

    public void privateKey(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        SessionResource.answer(ctx, Json.object().put("sealingKey", gitOps.sealingKeys(principal)));
    }

    /** Without a key in the body, a new one is made. */
    public void addKey(Context ctx, Principal principal) {
        Optional<String> given = Body.of(ctx, Set.of("sealingKey")).text("sealingKey");
        gitOps.addSealingKeys(
                principal, given.map(RepositoryResource::keys).orElseGet(() -> List.of(Sealed.Key.random())));
        publicKey(ctx, principal);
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
