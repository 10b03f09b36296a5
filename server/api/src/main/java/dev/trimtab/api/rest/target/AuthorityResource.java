package dev.trimtab.api.rest.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.ownership.OwnersView;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.contract.targets.OverrideRequestDto;
import java.time.Duration;

/** {@code /api/v1/targets/{target}/authority}, and its overrides. gNMI sends the same JSON. */
public record AuthorityResource(Ownership ownership) {
    private static final int DEPTH_MAX = 1000;

    public JsonNode get(Call<?> call) {
        Query query = call.query();
        return ownership
                .view(call.principal(), call.target())
                .json(
                        query.pathOrRoot("path"),
                        (int) query.number("depth", 0, DEPTH_MAX, 0),
                        query.number("limit", 0, OwnersView.VALUES_MAX, OwnersView.VALUES_MAX));
    }

    public JsonNode override(Call<OverrideRequestDto> call) {
        OverrideRequestDto body = call.body();
        var entry = ownership.override(
                call.principal(),
                call.target(),
                Query.path("path", body.pathOr("/")),
                body.reason(),
                Duration.ofSeconds(body.seconds()));
        RequestAudit.note(call.ctx(), entry.place() + " until " + entry.until() + ": " + entry.reason());
        return entry.json();
    }

    public void endOverride(Call<?> call) {
        ownership.endOverride(call.principal(), call.target(), call.query().pathOrRoot("path"));
    }
}
