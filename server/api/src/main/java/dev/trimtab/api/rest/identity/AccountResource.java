package dev.trimtab.api.rest.identity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.identity.AccessToken;
import dev.trimtab.access.identity.Account;
import dev.trimtab.access.identity.People;
import dev.trimtab.access.policy.Bindings;
import dev.trimtab.access.policy.RestoredBindings;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The server's own users and service accounts: {@code /api/v1/users} and {@code /api/v1/service-accounts}. */
public final class AccountResource {
    private static final int TOKEN_DAYS = 90;

    private final People people;
    private final People.Kind kind;
    private final ChangeSets changeSets;
    private final ChangeRequests requests;
    private final Bindings bindings;
    private final RestoredBindings restored;

    public AccountResource(Platform services, People.Kind kind) {
        this.people = services.identities().people();
        this.kind = kind;
        this.changeSets = services.changeSets();
        this.requests = services.changeRequests();
        this.bindings = new Bindings(services.transactions(), services.reads());
        this.restored = new RestoredBindings(services.store(), services.targets());
    }

    public void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        var all = body.putArray(kind == People.Kind.USER ? "users" : "serviceAccounts");
        people.all(principal, kind).forEach(account -> all.add(json(account)));
        answer(ctx, body);
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(ctx, read(principal, name(ctx)));
    }

    private ObjectNode read(Principal principal, String name) {
        return json(people.require(principal, kind, name));
    }

    public void patch(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        people.change(
                principal, kind, name(ctx), changes(ctx, Body.of(ctx, Set.of("description", "groups", "disabled"))));
        answer(ctx, read(principal, name(ctx)));
    }

    public void delete(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        people.remove(
                principal,
                kind,
                name(ctx),
                removal -> bindings.commitWithout(
                        name(ctx),
                        principal,
                        Stream.concat(removal.stream(), restored.removing(name(ctx)).stream())
                                .toList()));
        requests.withdrawAll(request -> request.author().equals(name(ctx)));
        changeSets.discardAll(name(ctx));
        ctx.status(204);
    }

    /** A user without a password in the body gets a random one, which the answer has. */
    public void createUser(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("name", "password", "description", "groups", "disabled", "inheritBindings"));
        String name = newAccount(ctx, principal, body);
        String password = people.addUser(principal, name, body.text("password"), changes(ctx, body));
        restored.forget(name);
        ObjectNode created = read(principal, name);
        if (body.text("password").isEmpty()) {
            created.put("password", password);
        }
        created(ctx, "/api/v1/users/" + Urls.encode(name), created);
    }

    public void createServiceAccount(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("name", "description", "groups", "disabled", "inheritBindings"));
        String name = newAccount(ctx, principal, body);
        people.addServiceAccount(principal, name, changes(ctx, body));
        restored.forget(name);
        created(ctx, "/api/v1/service-accounts/" + Urls.encode(name), read(principal, name));
    }

    public void setPassword(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("password"));
        String password = people.setPassword(principal, name(ctx), body.text("password"));
        ObjectNode answer = Json.object().put("name", name(ctx));
        answer(ctx, body.text("password").isEmpty() ? answer.put("password", password) : answer);
    }

    public void createToken(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("name", "days"));
        var lifetime = Duration.ofDays(body.number("days").orElse(TOKEN_DAYS));
        People.IssuedToken issued = people.addToken(principal, name(ctx), newName(ctx, body), lifetime);
        String url = "/api/v1/service-accounts/" + Urls.encode(name(ctx)) + "/tokens/"
                + Urls.encode(issued.token().name());
        created(ctx, url, json(issued.token()).put("token", issued.text()));
    }

    public void revokeToken(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        people.revokeToken(principal, name(ctx), ctx.pathParam("token"));
        ctx.status(204);
    }

    private String newAccount(Context ctx, Principal principal, Body body) {
        String name = newName(ctx, body);
        people.requireAdministrator(principal);
        if (body.truth("inheritBindings").orElse(false)) {
            RequestAudit.note(ctx, "inherits restored bindings");
        } else {
            restored.refuseHeir(name);
        }
        return name;
    }

    private static String newName(Context ctx, Body body) {
        String name = body.requiredText("name");
        RequestAudit.note(ctx, name);
        return name;
    }

    /** Accounts have no history, so only the audit record says who was given which groups. */
    private static People.Changes changes(Context ctx, Body body) {
        var changes = new People.Changes(body.text("description"), body.texts("groups"), body.truth("disabled"));
        changes.disabled().ifPresent(disabled -> RequestAudit.note(ctx, disabled ? "disabled" : "enabled"));
        changes.groups()
                .ifPresent(groups -> RequestAudit.note(
                        ctx, groups.isEmpty() ? "no groups" : "groups " + String.join(", ", new TreeSet<>(groups))));
        return changes;
    }

    private static String name(Context ctx) {
        return ctx.pathParam("name");
    }

    private static ObjectNode json(Account account) {
        ObjectNode json = Json.object().put("name", account.name()).put("description", account.description());
        var groups = json.putArray("groups");
        account.groups().stream().sorted().forEach(groups::add);
        json.put("disabled", account.disabled());
        if (account.isService()) {
            var tokens = json.putArray("tokens");
            account.tokens().forEach(token -> tokens.add(json(token)));
        }
        return json;
    }

    private static ObjectNode json(AccessToken token) {
        return Json.object()
                .put("name", token.name())
                .put("created", token.created().toString())
                .put("expires", token.expires().toString());
    }

    private static void created(Context ctx, String url, ObjectNode body) {
        ctx.status(201).header("Location", url);
        answer(ctx, body);
    }

    private static void answer(Context ctx, ObjectNode body) {
        ctx.contentType(Media.JSON.type()).header("Cache-Control", "no-store").result(Json.bytes(body));
    }
}
