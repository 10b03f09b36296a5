package dev.trimtab.access.identity;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Lists and ends sessions and tokens: everybody their own, and an administrator anybody's. Thread-safe. */
public final class SessionList {
    /** A script that logs in for each request must not fill the store. Its earlier logins stay good, and are listed again when they are used. */
    private static final int LOGINS_LISTED = 100;

    private final Map<Session.Kind, SessionSource> sources;
    private final SessionUse use;
    private final People people;

    /** A session with its last use, if it has had one. */
    public record Row(Session session, Optional<Instant> lastUsed, String address) {}

    SessionList(Map<Session.Kind, SessionSource> sources, SessionUse use, People people) {
        this.sources = sources;
        this.use = use;
        this.people = people;
    }

    /** Those of one name, or of all; the last used first. The caller's own name stands for the caller's account. */
    public List<Row> of(Principal by, Optional<String> user) {
        if (user.equals(Optional.of(by.subject()))) {
            return all(use.all()).stream().filter(row -> row.session().isOf(by)).toList();
        }
        people.requireAuditor(by);
        return all(use.all()).stream()
                .filter(row -> user.isEmpty() || row.session().user().equals(user.get()))
                .toList();
    }

    private List<Row> all(Map<String, SessionUse.Use> uses) {
        List<Session> used = uses.values().stream().map(SessionUse.Use::session).toList();
        return sources.values().stream()
                .flatMap(source -> source.sessions(used))
                .map(session -> Optional.ofNullable(uses.get(session.id()))
                        .map(last -> new Row(session, Optional.of(Instant.ofEpochSecond(last.time())), last.address()))
                        .orElseGet(() -> new Row(session, Optional.empty(), "")))
                .sorted(Comparator.<Row, Instant>comparing(row -> row.lastUsed().orElse(Instant.MIN))
                        .reversed()
                        .thenComparing(row -> row.session().id()))
                .toList();
    }

    /** Ends one, and returns it. That of somebody else is not found, except by administrators. */
    public Session end(Principal by, String id) {
        boolean isAdministrator = people.isAdministrator(by);
        Session found = all(use.all()).stream()
                .map(Row::session)
                .filter(session -> session.id().equals(id) && (isAdministrator || session.isOf(by)))
                .findFirst()
                .orElseThrow(
                        () -> new Failure.NotFound("there is no such session, or you may not end it").asException());
        end(found);
        return found;
    }

    private void end(Session session) {
        Objects.requireNonNull(sources.get(session.kind())).end(session);
    }

    /** Ends all sessions and tokens of a user, and returns how many were listed. */
    public int endAllOf(Principal by, String user) {
        if (!user.equals(by.subject())) {
            people.requireAdministrator(by);
        }
        List<Row> listed = of(by, Optional.of(user));
        if (listed.isEmpty() && !people.exists(user)) {
            throw new Failure.NotFound("there is no account '" + user + "', and no session of that name").asException();
        }
        sources.values().forEach(source -> source.endUnlisted(user));
        listed.stream()
                .map(Row::session)
                .filter(session -> session.kind() != Session.Kind.LOGIN)
                .forEach(this::end);
        return listed.size();
    }

    /** The tokens of all service accounts. */
    List<Session> tokens() {
        return Objects.requireNonNull(sources.get(Session.Kind.TOKEN))
                .sessions(List.of())
                .toList();
    }

    void endAll() {
        sources.values().forEach(SessionSource::endAll);
    }

    /** They store the last uses, and forget those of sessions that have ended. */
    public List<Controller> controllers() {
        return List.of(
                Periodic.onLeader("session-use", Duration.ofSeconds(5), this::save),
                Periodic.onLeader("ended-sessions", Duration.ofMinutes(2), this::prune));
    }

    void save() {
        use.save();
    }

    void prune() {
        Map<String, SessionUse.Use> uses = use.all();
        Set<String> over = new HashSet<>(uses.keySet());
        Multiset<String> logins = HashMultiset.create();
        for (Row row : all(uses)) {
            if (row.session().kind() != Session.Kind.LOGIN
                    || logins.add(row.session().user(), 1) < LOGINS_LISTED) {
                over.remove(row.session().id());
            }
        }
        over.removeAll(use.expiredInDoubt(uses.values()));
        use.forget(over);
    }
}
