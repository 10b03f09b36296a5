package dev.trimtab.api.rest.data;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.word;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.contract.targets.ReferenceDto;
import dev.trimtab.contract.targets.ReferencesDto;
import dev.trimtab.contract.targets.SearchResultDto;
import dev.trimtab.contract.targets.SearchResultsDto;
import dev.trimtab.contract.targets.TargetReferenceDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.validation.Validator;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.reference.ReferenceService;
import dev.trimtab.queries.reference.References;
import dev.trimtab.queries.search.SearchResult;
import dev.trimtab.queries.search.SearchService;
import java.util.ArrayList;
import java.util.List;

/** Where something is used, {@code /api/v1/targets/{target}/references}, and where a text is, {@code /api/v1/search}. */
public final class FindResource {
    private static final int LIMIT_DEFAULT = 20;

    private final Configurations configurations;
    private final ReferenceService references = new ReferenceService();
    private final SearchService searches = new SearchService();

    public FindResource(Configurations configurations) {
        this.configurations = configurations;
    }

    public ReferencesDto references(Call<?> call) {
        Query query = call.query();
        VisibleTarget visible = configurations.one(query, call.principal(), call.target());
        References found = references.find(visible, query.path("path"));
        List<TargetReferenceDto> others = new ArrayList<>();
        if (query.text("revision") == null) { // other targets have no such revision
            references
                    .findElsewhere(visible, query.path("path"), configurations.all(query, call.principal()))
                    .forEach((other, leaves) -> leaves.forEach(one -> others.add(
                            new TargetReferenceDto(other.value(), one.path().toString(), one.value()))));
        }
        return new ReferencesDto(
                each(found.found(), one -> new ReferenceDto(one.path().toString(), one.value())),
                nullIfEmpty(others),
                found.more() || others.size() == Validator.VIOLATIONS_MAX);
    }

    public SearchResultsDto search(Call<?> call) {
        Query query = call.query();
        int limit = (int) query.number("limit", 1, SearchService.LIMIT_MAX, LIMIT_DEFAULT);
        SearchResult result = searches.search(targets(query, call.principal()), query.text("q", ""), limit);
        List<SearchResultDto> found = each(
                result.found(),
                one -> new SearchResultDto(one.target().value(), one.path().toString(), word(one.kind()), one.text()));
        return new SearchResultsDto(found, result.more());
    }

    private List<VisibleTarget> targets(Query query, Principal principal) {
        String name = query.text("target");
        if (name == null) {
            return configurations.all(query, principal);
        }
        TargetId target = ModelRequest.target(name);
        return List.of(configurations.find(query, principal, target).orElseThrow(() -> Targets.notFound(target)));
    }
}
