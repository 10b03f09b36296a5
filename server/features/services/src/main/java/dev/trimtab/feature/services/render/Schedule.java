package dev.trimtab.feature.services.render;

import com.google.common.collect.Multimaps;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.catalog.Templates;
import dev.trimtab.feature.services.template.Rule;
import dev.trimtab.feature.services.template.Schemas;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.feature.services.template.Variant;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that have to run again, and for which entries. What a rule reads is known from the schema, so nothing is kept between commands. */
final class Schedule {
    private final Catalog catalog;
    private final Templates templates;
    private final Map<Key, Job> jobs = new LinkedHashMap<>();
    private final Inputs before;

    private record Key(Offer.Id offer, String rule, Variant variant, boolean isNext) {}

    /** One rule of one offer. */
    static final class Job {
        final Offer offer;
        final Template template;
        final Rule rule;
        final Set<Prefix> outdated = new LinkedHashSet<>();

        /** What its present claims were rendered from; null if it has none. */
        @Nullable Inputs renderedFrom;

        private Job(Offer offer, Template template, Rule rule, Inputs renderedFrom) {
            this.offer = offer;
            this.template = template;
            this.rule = rule;
            this.renderedFrom = renderedFrom;
        }

        /** A run for each outdated entry that these inputs have. */
        Stream<RuleRun> runs(Inputs inputs) {
            return inputs.entries(offer.home().id(), rule.anchor(), outdated).stream()
                    .map(anchor -> new RuleRun(offer, template, rule, inputs, anchor));
        }
    }

    Schedule(Catalog catalog, Templates templates, Inputs before) {
        this.catalog = catalog;
        this.templates = templates;
        this.before = before;
    }

    /** For an offer that has no claims. */
    void addAll(Offer offer, Template template) {
        for (Rule rule : template.rules()) {
            Job job = job(offer, template, rule);
            job.renderedFrom = null;
            job.outdated.add(Prefix.ALL);
        }
    }

    /** Schedules what depends on changed nodes of a target. */
    void addReaders(TargetId target, List<Instance> changed) {
        Map<SchemaNode, Collection<Instance>> bySchema =
                Multimaps.index(changed, Instance::schema).asMap();
        for (Offer offer : catalog.byTarget().get(target)) {
            templates.of(offer).ifPresent(template -> {
                for (Rule rule : template.rules()) {
                    bySchema.forEach((schema, nodes) -> addReader(offer, template, rule, target, schema, nodes));
                }
            });
        }
    }

    /** @param nodes the changed ones of one node of the schema */
    private void addReader(
            Offer offer,
            Template template,
            Rule rule,
            TargetId target,
            SchemaNode changed,
            Collection<Instance> nodes) {
        boolean isHome = target.equals(offer.home().id());
        if (!isHome && !rule.readsTargets()) {
            return;
        }
        List<Rule.Read> reads = rule.reads().stream()
                .filter(read -> concerns(read.node(), changed))
                .toList();
        boolean hasAnchor = isHome && Schemas.isWithin(rule.anchor().node(), changed);
        for (Instance node : reads.isEmpty() && !hasAnchor ? List.<Instance>of() : nodes) {
            OptionalInt lists = reads.stream()
                    .filter(read -> !Schemas.isWithin(read.node(), changed) || read.mayConcern(node.path()))
                    .mapToInt(read -> isHome ? read.lists() : 0)
                    .min();
            if (lists.isPresent() || hasAnchor) {
                job(offer, template, rule).outdated.add(Prefix.of(node, lists.orElse(Schemas.lists(rule.anchor()))));
            }
        }
    }

    /** Any node of a choice decides whether the defaults in its cases are in use. */
    private static boolean concerns(SchemaNode read, SchemaNode changed) {
        for (SchemaNode at = read; at != null; at = at.parent()) {
            boolean sharesChoice = !at.choices().isEmpty()
                    && !changed.choices().isEmpty()
                    && Objects.equals(at.parent(), changed.parent())
                    && read.hasDefaultsBelow();
            if (at.equals(changed) || sharesChoice) {
                return true;
            }
        }
        return false;
    }

    private Job job(Offer offer, Template template, Rule rule) {
        return jobs.computeIfAbsent(
                new Key(offer.id(), rule.name(), rule.variant(), template.isNext(rule)),
                _ -> new Job(offer, template, rule, before));
    }

    /** The jobs with work whose inputs no other such job can change. */
    List<Job> next() {
        List<Job> waiting =
                jobs.values().stream().filter(job -> !job.outdated.isEmpty()).toList();
        int lowest = waiting.stream().mapToInt(this::level).min().orElse(0);
        return waiting.stream().filter(job -> level(job) == lowest).toList();
    }

    private int level(Job job) {
        return templates.order().level(job.offer.definition().name(), job.rule);
    }
}
