package dev.trimtab.api.rest.identity;

import com.google.common.base.Strings;
import dev.trimtab.access.identity.Session;
import dev.trimtab.access.identity.SessionList;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.contract.identity.EndedSessionsDto;
import dev.trimtab.contract.identity.SessionDto;
import dev.trimtab.contract.identity.SessionListDto;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/sessions}. */
public record SessionListResource(SessionList sessions, SessionResource logins) {
    private static final int LIMIT = 1000;
    private static final int LIMIT_MAX = 10_000;

    public SessionListDto list(Call<?> call) {
        String user = call.query().text("user", call.principal().subject());
        List<SessionList.Row> all =
                sessions.of(call.principal(), Optional.of(user).filter(name -> !name.equals("*")));
        String current = logins.sessionOf(call).orElse("");
        return new SessionListDto(
                all.stream()
                        .skip(call.query().number("offset", 0, Integer.MAX_VALUE, 0))
                        .limit(call.query().number("limit", 1, LIMIT_MAX, LIMIT))
                        .map(row -> dto(row, current))
                        .toList(),
                all.size());
    }

    private static SessionDto dto(SessionList.Row row, String current) {
        Session session = row.session();
        return new SessionDto(
                        session.id(),
                        AuditEvent.word(session.kind()),
                        session.user(),
                        session.id().equals(current))
                .withName(Strings.emptyToNull(session.name()))
                .withCreated(time(session.created()))
                .withExpires(time(session.expires()))
                .withLastUsed(row.lastUsed().orElse(null))
                .withAddress(Strings.emptyToNull(row.address()));
    }

    private static @Nullable Instant time(long seconds) {
        return seconds == 0 ? null : Instant.ofEpochSecond(seconds);
    }

    public void end(Call<?> call) {
        Session ended = sessions.end(call.principal(), call.param("id"));
        RequestAudit.note(call.ctx(), ("of " + ended.user() + " " + ended.name()).strip());
    }

    public EndedSessionsDto endAll(Call<?> call) {
        String user = call.query().text("user", "");
        if (user.isEmpty() || user.equals("*")) {
            throw new Failure.Malformed(
                            Path.ROOT,
                            "name one user with the parameter 'user'; a new signing key, at once, ends everybody's sessions")
                    .asException();
        }
        RequestAudit.note(call.ctx(), "of " + user);
        return new EndedSessionsDto(sessions.endAllOf(call.principal(), user));
    }
}
