package dev.trimtab.api.rest.target;

import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.node.VisibleRemarks;
import dev.trimtab.contract.targets.AccountingDto;
import dev.trimtab.contract.targets.RemarkDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.control.Backends;
import java.util.List;
import java.util.Optional;

/** What of a target's configuration is not sent as it is written: {@code /api/v1/targets/{target}/accounting}. */
public record AccountingResource(ReadService reads, Backends backends) {
    public AccountingDto get(Call<?> call) {
        VisibleTarget target = reads.read(call.principal(), Action.READ, call.target());
        Path at = call.query().text("path") == null
                ? Path.ROOT
                : target.resolve(call.query().path("path")).path();
        Optional<List<Remark>> remarks = backends.remarks(call.target());
        List<RemarkDto> shown = remarks.orElse(List.of()).stream()
                .filter(one -> one.concerns(at) && VisibleRemarks.isShown(one, at, target))
                .map(one -> new RemarkDto(
                        one.path().toString(),
                        one.status().word(),
                        one.reason(),
                        nullIfEmpty(one.enforced()),
                        nullIfEmpty(VisibleRemarks.message(one, target))))
                .toList();
        return new AccountingDto(remarks.isPresent(), shown);
    }
}
