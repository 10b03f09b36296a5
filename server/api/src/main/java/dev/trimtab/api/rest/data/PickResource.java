package dev.trimtab.api.rest.data;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.contract.targets.PickListDto;
import dev.trimtab.contract.targets.PickSourceDto;
import dev.trimtab.contract.targets.PickValueDto;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.pick.PickList;
import dev.trimtab.queries.pick.PickService;

/** Values that a leaf may get: {@code /api/v1/targets/{target}/pick-list}. */
public record PickResource(Configurations configurations, PickService picks) {
    private static final int LIMIT_DEFAULT = 100;

    public PickListDto get(Call<?> call) {
        TargetId target = call.target();
        return in(
                call,
                configurations
                        .find(call.query(), call.principal(), target)
                        .orElseThrow(() -> Targets.notFound(target)));
    }

    PickListDto in(Call<?> call, VisibleTarget visible) {
        Query query = call.query();
        int limit = (int) query.number("limit", 1, PickService.LIMIT_MAX, LIMIT_DEFAULT);
        PickList list = picks.pick(
                visible,
                () -> configurations.all(query, call.principal()),
                query.path("path"),
                query.text("prefix", ""),
                limit);
        return new PickListDto(
                each(list.values(), value -> new PickValueDto(value.value(), nullIfEmpty(value.text()))),
                list.more(),
                list.source()
                        .map(source -> new PickSourceDto(
                                source.target(), source.leaves().toString()))
                        .orElse(null));
    }
}
