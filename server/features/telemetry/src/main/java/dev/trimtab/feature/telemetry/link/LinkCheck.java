package dev.trimtab.feature.telemetry.link;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Refuses a new or changed link whose template is unsafe, or that fits no version of its model. */
record LinkCheck(SystemSection<Link.Section> section, Models models) implements AdmissionCheck {

    private static final Path TELEMETRY = Path.parse("/system/telemetry");

    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    /** The links of a model count as one rule, since each version may need links of its own. */
    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return section.in(system).links().stream().collect(Collectors.groupingBy(Link::model)).entrySet().stream()
                .map(ofModel -> new RulePaths(
                        "a link of model " + ofModel.getKey(),
                        TELEMETRY.child("link"),
                        ofModel.getValue().stream()
                                .flatMap(link -> Stream.concat(Stream.of(link.path()), link.leaves()))
                                .map(RulePattern::path)
                                .collect(Collectors.toSet()),
                        RulePaths.Use.SHOWS,
                        (_, model) -> model.name().equals(ofModel.getKey())))
                .toList();
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        List<Link> before = section.in(write.system()).links();
        return Verdict.ofSettings(section.in(write.systemAfter()).links().stream()
                .filter(link -> !before.contains(link))
                .flatMap(
                        link -> link
                                .template()
                                .problem()
                                .or(() -> misfit(link, write))
                                .or(() -> unknownSite(link, before, write))
                                .stream()
                                .map(problem -> new Violation(entry(link), "link", null, problem, null)))
                .toList());
    }

    private static Path entry(Link link) {
        return TELEMETRY.child(new PathElement("link", Map.of("name", link.name())));
    }

    /** A mistyped site would get the common server. A site that was removed later, or that this write may create, is no fault. */
    private static Optional<String> unknownSite(Link link, List<Link> before, Write write) {
        return link.sites().stream()
                .filter(site -> before.stream().noneMatch(old -> old.sites().contains(site)))
                .filter(site -> !write.parts().containsKey(site.target()))
                .filter(site -> write.targets()
                        .find(site.target())
                        .filter(view -> !has(
                                DataNode.root(view, Content.CONFIG),
                                site.path().path().elements()))
                        .isPresent())
                .map(site -> "target " + site.target() + " has no " + site.path())
                .findFirst();
    }

    /** Only list entries can be missing; a container or a list without keys stands for whatever it will hold. */
    private static boolean has(DataNode node, List<PathElement> path) {
        if (path.stream().allMatch(element -> element.keys().isEmpty())) {
            return true;
        }
        PathElement first = path.getFirst();
        List<DataNode> entries = node.entries(first.name());
        return (entries.isEmpty() ? Stream.of(node.at(first.name())) : entries.stream())
                .filter(one -> first.keys().entrySet().stream()
                        .allMatch(key -> key.getValue().equals("*")
                                || one.text(key.getKey()).equals(key.getValue())))
                .anyMatch(one -> has(one, path.subList(1, path.size())));
    }

    private Optional<String> misfit(Link link, Write write) {
        List<LoadedModel> versions = models.all().stream()
                .map(ServedModel::model)
                .filter(model -> link.node(model).isPresent())
                .toList();
        if (versions.isEmpty()) {
            return Optional.of("no version of model " + link.model() + " has a list or container at " + link.path());
        }
        Stream<String> leaves = link.leaves()
                .filter(leaf -> versions.stream().noneMatch(model -> link.canUse(leaf, model)))
                .map(leaf -> leaf + " is no leaf of the list entries at and above " + link.path() + ", or is secret");
        Stream<String> sites = link.sites().stream()
                .filter(site -> !site.path().overlaps(link.path().path())
                        || site.path().path().elements().size()
                                > link.path().path().elements().size()
                        || write.model(site.target())
                                .flatMap(model -> link.node(model)
                                        .flatMap(_ -> site.path().node(model)))
                                .isEmpty())
                .map(site -> "the site " + site.path() + " of target " + site.target() + " cannot contain "
                        + link.path() + " of model " + link.model());
        return Stream.concat(leaves, sites).findFirst();
    }
}
