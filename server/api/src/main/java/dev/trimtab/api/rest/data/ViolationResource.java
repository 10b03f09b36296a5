package dev.trimtab.api.rest.data;

import static dev.trimtab.contract.Dtos.each;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.contract.targets.StoredViolationDto;
import dev.trimtab.contract.targets.StoredViolationsDto;
import dev.trimtab.contract.targets.ViolationCountDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.StoredViolations;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.Path;

/** {@code /api/v1/targets/{target}/violations}. */
public final class ViolationResource {
    private final Configurations configurations;
    private final StoredViolations violations;

    public ViolationResource(Configurations configurations, Kernel kernel) {
        this.configurations = configurations;
        this.violations = new StoredViolations(kernel.models(), kernel.authorizer());
    }

    public StoredViolationsDto list(Call<?> call) {
        VisibleTarget target = configurations.one(call.query(), call.principal(), call.target());
        Path path = Query.path("path", call.query().text("path", "/"));
        return dto(violations.of(call.principal(), target, path));
    }

    public static StoredViolationsDto dto(BrokenRules broken) {
        return new StoredViolationsDto(
                each(
                        broken.listed(),
                        one -> new StoredViolationDto(
                                one.violation().path().toString(),
                                one.violation().rule(),
                                one.rule(),
                                one.violation().message(),
                                one.violation().value())),
                each(broken.counts().entrySet(), one -> new ViolationCountDto(one.getKey(), one.getValue())),
                broken.total() > broken.listed().size());
    }
}
