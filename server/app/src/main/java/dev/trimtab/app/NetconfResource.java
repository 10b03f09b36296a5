package dev.trimtab.app;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.api.rest.data.TriedSettings;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.netconf.NetconfProbe;
import dev.trimtab.southbound.netconf.session.HostKey;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Asks a NETCONF device for its host key or its YANG, for an administrator: {@code POST /api/v1/netconf/host-key} and {@code /model}. Only
 * where a target connects already, or where the caller could add one alone. See ADR 106.
 */
final class NetconfResource {
    private static final int PORT = 830;
    private static final int AT_ONCE = 4;

    private final Kernel kernel;
    private final ChangeSets changeSets;
    private final ServerCredentials credentials;
    private final Semaphore turns = new Semaphore(AT_ONCE);

    @FunctionalInterface
    private interface Question {
        ObjectNode ask(NetconfProbe device) throws IOException;
    }

    NetconfResource(Kernel kernel, ChangeSets changeSets, ServerCredentials credentials) {
        this.kernel = kernel;
        this.changeSets = changeSets;
        this.credentials = credentials;
    }

    void hostKey(Context ctx, Principal principal) {
        Body body = body(ctx, principal, Set.of("address", "port"));
        answer(ctx, allowed(principal, body, null), device -> {
            HostKey key = device.hostKey();
            return Json.object()
                    .put("type", key.type())
                    .put("fingerprint", key.fingerprint())
                    .put("known-hosts", key.line());
        });
    }

    void model(Context ctx, Principal principal) {
        Body body = body(ctx, principal, Set.of("address", "port", "credentials", "profile", "implement"));
        Set<String> wanted = body.texts("implement").orElse(Set.of());
        if (!wanted.stream().allMatch(name -> name.matches("[\\w.-]*(\\*[\\w.-]*){0,3}"))) {
            throw Json.malformed("implement has names of modules, each with at most three *");
        }
        answer(ctx, allowed(principal, body, body.requiredText("credentials")), device -> device.model(wanted));
    }

    private Body body(Context ctx, Principal principal, Set<String> members) {
        TriedSettings.requireAdministrator(kernel.authorizer(), principal, "ask devices");
        Query.of(ctx, Set.of());
        return Body.of(ctx, members);
    }

    private void answer(Context ctx, ConnectionSettings settings, Question question) {
        if (!turns.tryAcquire()) {
            throw new Failure.Throttled(AT_ONCE + " devices are being asked already", Duration.ofSeconds(1))
                    .asException();
        }
        try {
            SessionResource.answer(ctx, question.ask(new NetconfProbe(settings, credentials)));
        } catch (IOException e) {
            throw new Failure.FailedPrecondition("asking the device failed: " + e.getMessage()).asException();
        } finally {
            turns.release();
        }
    }

    /** @param login null if none is used */
    private ConnectionSettings allowed(Principal principal, Body body, @Nullable String login) {
        List<String> address = List.of(body.requiredText("address"));
        int port = body.number("port").orElse(PORT);
        return kernel.targets().all().stream()
                .flatMap(view -> kernel.targets().settings(view.snapshot().target()).stream())
                .flatMap(target -> target.backends().values().stream())
                .filter(one -> one.netconf() != null
                        && one.addresses().equals(address)
                        && one.port() == port
                        && body.text("profile").isEmpty())
                .filter(one -> login == null || login.equals(one.security().credentials()))
                .findFirst()
                .orElseGet(() -> tried(
                        principal,
                        Json.object()
                                .put("protocol", "netconf")
                                .put("address", address.getFirst())
                                .put("port", port)
                                .put("profile", body.text("profile").orElse("standard"))
                                .put("credentials", Objects.requireNonNullElse(login, "none"))));
    }

    /** Tries to add a target with this connection, and with any model. */
    private ConnectionSettings tried(Principal principal, ObjectNode connection) {
        var target = new TargetId("device-" + UUID.randomUUID());
        ModelId model = kernel.models().all().stream()
                .filter(one -> !one.equals(kernel.models().system()))
                .map(one -> one.model().id())
                .filter(kernel.models()::isBuiltIn)
                .min(Comparator.comparing(ModelId::toString))
                .orElseThrow();
        ObjectNode entry = Json.object()
                .put("model", model.name())
                .put("version", model.version())
                .set("connection", connection);
        var tried = TriedSettings.of(
                kernel.transactions(),
                changeSets,
                principal,
                List.of(new Operation.Create(
                        TargetId.SYSTEM, TargetCatalog.entry(target), new Value.Json(Json.bytes(entry), false))));
        if (tried.needsOthers()) {
            throw new Failure.Denied(
                            "a new connection needs the consent of others here: have a target with this address and these credentials added first")
                    .asException();
        }
        return ConnectionProbe.backend(tried.system(), target, BackendId.DEFAULT)
                .orElseThrow();
    }
}
