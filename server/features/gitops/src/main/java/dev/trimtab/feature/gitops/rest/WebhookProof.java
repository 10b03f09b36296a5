package dev.trimtab.feature.gitops.rest;

import com.google.common.hash.Funnels;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.io.ByteStreams;
import dev.trimtab.api.rest.http.ClientLeftException;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;

/** How a forge shows that it knows the secret of a webhook. The body is hashed as it arrives, and is not looked at otherwise. */
record WebhookProof(Context request, Instant now) {
    /** Anybody can send one. */
    private static final int WEBHOOK_BYTES_MAX = 25 << 20;

    private static final Duration CLOCK_DIFFERENCE_MAX = Duration.ofMinutes(5);

    /** GitHub, Gitea and Forgejo sign the body. GitLab sends the secret itself, or signs with a signing token. Called once. */
    boolean proves(String secret) {
        if (same(header("X-Gitlab-Token"), secret)) {
            return true;
        }
        String signature = header("X-Hub-Signature-256");
        return signature.isEmpty()
                ? hasStandardSignature(secret)
                : same(signature, "sha256=" + hmac(secret.getBytes(StandardCharsets.UTF_8), ""));
    }

    /** Source: Standard Webhooks 1.0.0. Its library takes a body only whole, and the caller is not known yet. */
    private boolean hasStandardSignature(String secret) {
        String time = header("webhook-timestamp");
        String key = secret.replaceFirst("^whsec_", "");
        if (!time.matches("[0-9]{1,12}")
                || Math.abs(now.getEpochSecond() - Long.parseLong(time)) > CLOCK_DIFFERENCE_MAX.toSeconds()
                || !BaseEncoding.base64().canDecode(key)
                || BaseEncoding.base64().decode(key).length == 0) {
            return false;
        }
        HashCode hash = hmac(BaseEncoding.base64().decode(key), header("webhook-id") + "." + time + ".");
        String expected = "v1," + BaseEncoding.base64().encode(hash.asBytes());
        return Stream.of(header("webhook-signature").split(" ")).anyMatch(given -> same(given, expected));
    }

    private String header(String name) {
        return Objects.requireNonNullElse(request.header(name), "");
    }

    private HashCode hmac(byte[] key, String beforeBody) {
        Hasher hasher = Hashing.hmacSha256(key).newHasher().putString(beforeBody, StandardCharsets.UTF_8);
        try {
            ByteStreams.copy(
                    ByteStreams.limit(request.bodyInputStream(), WEBHOOK_BYTES_MAX), Funnels.asOutputStream(hasher));
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
        return hasher.hash();
    }

    private static boolean same(String given, String expected) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }
}
