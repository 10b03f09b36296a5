package dev.trimtab.api.rest.identity;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.word;

import dev.trimtab.access.identity.People;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.contract.identity.RightDto;
import dev.trimtab.contract.identity.RightReasonDto;
import dev.trimtab.contract.identity.RightRuleDto;
import dev.trimtab.contract.identity.RightsDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Right;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Set;

/** What somebody may do at a place, and why: {@code /api/v1/rights}. */
public record RightsResource(Authorizer authorizer, People people) {
    public RightsDto get(Call<?> call) {
        String name = call.query().text("target");
        if (name == null) {
            throw Json.malformed("query parameter 'target' is missing: where something is to be done");
        }
        TargetId target = ModelRequest.target(name);
        Path path = call.query().pathOrRoot("path");
        Principal asked = whose(call.principal(), call.query());
        List<RightDto> rights = Right.all(authorizer, asked, target, path).stream()
                .filter(right -> target.equals(TargetId.SYSTEM)
                        ? right.action() != Action.TAKE_OVER && right.action() != Action.READ_TEXT
                        : right.action() != Action.AUDIT)
                .map(right -> new RightDto(
                        word(right.action()), word(right.access()), each(right.reasons(), RightsResource::dto)))
                .toList();
        return new RightsDto(asked.subject(), target.value(), path.toString(), rights);
    }

    private Principal whose(Principal principal, Query query) {
        String user = query.text("user");
        String groups = query.text("groups");
        if (groups != null) {
            return people.imagined(principal, user == null ? "" : user, Set.copyOf(List.of(groups.split(",", -1))));
        }
        return user == null || user.equals(principal.subject()) ? principal : people.principal(principal, user);
    }

    private static RightReasonDto dto(Right.Reason reason) {
        List<RightRuleDto> rules = each(
                reason.rules(),
                rule -> new RightRuleDto(word(rule.effect()), rule.path().toString()));
        return new RightReasonDto(reason.role(), reason.through(), word(reason.access()), rules);
    }
}
