package dev.trimtab.api.rest.target;

import static dev.trimtab.api.rest.http.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.targets.AccountingDto;
import dev.trimtab.contract.targets.RemarkDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.control.Backends;
import java.util.ArrayList;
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
                .filter(one -> one.concerns(at) && isShown(one, at, target))
                .map(one -> new RemarkDto(
                        one.path().toString(), one.status().word(), one.reason(), nullIfEmpty(one.enforced())))
                .toList();
        return new AccountingDto(remarks.isPresent(), shown);
    }

    /** A path without some keys says that one of the entries has such a node, so the caller must see one. */
    private static boolean isShown(Remark remark, Path at, VisibleTarget target) {
        List<PathElement> above = at.elements();
        List<PathElement> own = remark.path().elements();
        List<PathElement> inside = new ArrayList<>(own);
        for (int i = 0; i < Math.min(above.size(), own.size()); i++) {
            inside.set(i, own.get(i).keys().isEmpty() ? above.get(i) : own.get(i));
        }
        Path node = new Path(inside);
        if (node.isRoot() || (at.isRoot() && target.visibility().seesAllOf(Path.ROOT))) {
            return true;
        }
        try {
            return !target.find(node, Content.CONFIG, true).isEmpty();
        } catch (FailureException _) {
            return false; // the adapter has another version of the model
        }
    }
}
