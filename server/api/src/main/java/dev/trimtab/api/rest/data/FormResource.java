package dev.trimtab.api.rest.data;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.transaction.TransactionRequest;
import dev.trimtab.contract.targets.ConditionsDto;
import dev.trimtab.contract.targets.PickListDto;
import dev.trimtab.contract.targets.TriedValueDto;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.pick.InapplicableNodes;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.util.List;

/**
 * What a form needs to know of values that are typed and not stored anywhere yet: {@code /api/v1/targets/{target}/conditions}, {@code .../tried-value}, and POST of
 * {@code .../pick-list}. The body has them as operations; nothing is changed.
 */
public record FormResource(ChangeSets changeSets, TransactionService transactions, PickResource picks) {
    public ConditionsDto conditions(Call<?> call) {
        return new ConditionsDto(
                List.copyOf(InapplicableNodes.below(tried(call), call.query().path("path"))));
    }

    public PickListDto pickList(Call<?> call) {
        return picks.in(call, tried(call));
    }

    /** The value that the leaf at {@code path} would have. With an operation {@code allocate}, that is the next free one. */
    public TriedValueDto value(Call<?> call) {
        VisibleTarget target = tried(call);
        Match leaf = target.require(call.query().path("path"), Content.CONFIG);
        if (leaf.instance().schema().kind() != SchemaNode.Kind.LEAF) {
            throw Json.malformed("path must name a leaf");
        }
        return new TriedValueDto(Json.read(target.json(leaf, new JsonWriter.Options(false, false, Content.CONFIG, 0))));
    }

    private VisibleTarget tried(Call<?> call) {
        TargetId target = call.target();
        List<Operation> operations = TransactionRequest.operations(call.ctx().bodyAsBytes(), transactions::checkCount);
        return changeSets
                .tryOut(call.principal(), call.query().text("change-set"), operations, target)
                .orElseThrow(() -> Targets.notFound(target));
    }
}
