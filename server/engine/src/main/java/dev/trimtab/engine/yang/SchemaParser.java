package dev.trimtab.engine.yang;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.Quirk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.ir.IRStatement;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;
import org.opendaylight.yangtools.yang.model.api.source.SourceIdentifier;
import org.opendaylight.yangtools.yang.model.api.stmt.FeatureSet;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaNodeIdentifier;
import org.opendaylight.yangtools.yang.model.spi.source.YangIRSource;
import org.opendaylight.yangtools.yang.parser.api.YangParser;
import org.opendaylight.yangtools.yang.parser.api.YangParserConfiguration;
import org.opendaylight.yangtools.yang.parser.api.YangParserException;
import org.opendaylight.yangtools.yang.parser.api.YangParserFactory;

/**
 * Parses the YANG of a model: text to statements, linking, yangtools' parser. Thread-safe.
 *
 * <p>Declared statements of the schema know their places, so that later faults can be told with theirs.
 */
public final class SchemaParser {
    private static final YangParserConfiguration WITH_PLACES =
            YangParserConfiguration.builder().retainDeclarationReferences(true).build();

    /** This bound applies to a new model. One that was accepted may need more, since yangtools meets the faults in any order. */
    private static final int RUNS_MAX = 50;

    private final YangParserFactory parsers;

    public SchemaParser(YangParserFactory parsers) {
        this.parsers = parsers;
    }

    /**
     * The schema of the model's active statements, without the faulty ones. Takes seconds for a thousand modules.
     *
     * @param omissions gets the faults that were gone past
     * @throws FaultyYangException with faults that cannot be gone past
     */
    public ParsedSchema parse(ModelDescription description, LoadChecks checks, Omissions omissions) {
        Repairs repairs = linked(description, omissions);
        return LargeStack.call(() -> {
            var patterns =
                    new AnchoredPatterns(repairs.sources(), description.quirks().contains(Quirk.ANCHORED_PATTERNS));
            repairs.continueWith(patterns.sources());
            EffectiveModelContext schema = schema(description, checks, repairs, omissions);
            Sources sources = repairs.sources();
            List<String> warnings = new ArrayList<>(patterns.warnings());
            List<Fault> deletions = DeviationRules.check(sources, schema);
            if (checks.isStrict() || description.isLenient()) {
                deletions.forEach(fault -> omissions.add(fault, "nothing is deleted"));
            } else {
                deletions.stream().limit(1).map(Fault::toString).forEach(warnings::add);
            }
            var targets = new TargetNodes(sources, schema);
            Set<SchemaNodeIdentifier> removed = TargetRules.removingParameters(sources).stream()
                    .flatMap(deviation -> targets.target(deviation.source(), deviation.argument()).stream())
                    .collect(Collectors.toUnmodifiableSet());
            return new ParsedSchema(schema, sources.implemented(), patterns.literals(), removed, List.copyOf(warnings));
        });
    }

    /**
     * Runs yangtools' parser until it takes what is left. Our own rules come first, because a run can take a minute. When it gives up, it
     * names the latest faults first, since those have used up the runs.
     */
    private EffectiveModelContext schema(
            ModelDescription description, LoadChecks checks, Repairs repairs, Omissions omissions) {
        for (int run = 0; run < RUNS_MAX || !checks.isStrict(); run++) {
            checkSources(repairs, checks, omissions);
            Set<Node> mandatoryAllowed = Set.of();
            // A model that yangtools takes as it is, as all stored ones that are not lenient, never meets these rules.
            boolean isThorough =
                    run > 0 || description.isLenient() || !omissions.faults().isEmpty();
            if (isThorough) {
                mandatoryAllowed = checkTargets(repairs, checks, omissions);
            }
            Sources sources = repairs.sources();
            FeatureSet features = EnabledFeatures.of(description.features(), sources, omissions);
            List<Fault> faults;
            try {
                EffectiveModelContext schema = build(sources, features, mandatoryAllowed, isThorough);
                faults = new ArrayList<>(AugmentRules.check(sources, schema, omissions));
                faults.addAll(SchemaRules.check(schema, omissions));
                if (faults.isEmpty()) {
                    return schema;
                }
            } catch (FaultyYangException e) {
                faults = isThorough ? e.faults() : List.of();
            }
            repairs.leaveOut(faults);
        }
        Fault limit = Fault.ofModel("it still has faults after " + RUNS_MAX
                + " runs of the parser, so repair those that are named, or implement fewer modules");
        throw new FaultyYangException(Stream.concat(Stream.of(limit), omissions.faults().reversed().stream())
                .toList());
    }

    private static void checkSources(Repairs repairs, LoadChecks checks, Omissions omissions) {
        do {
            link(repairs, omissions);
        } while (repairs.leaveOut(SourceRules.check(repairs.sources(), checks.nodesMax(), omissions)));
    }

    /** Gives {@link TargetRules#mandatoryAllowed}. */
    private static Set<Node> checkTargets(Repairs repairs, LoadChecks checks, Omissions omissions) {
        while (true) {
            var targets = new TargetRules(repairs.sources());
            List<Fault> faults = new ArrayList<>(ArgumentRules.check(repairs.sources()));
            faults.addAll(targets.faults());
            if (!repairs.leaveOut(faults)) {
                return targets.mandatoryAllowed();
            }
            checkSources(repairs, checks, omissions);
        }
    }

    /**
     * The schema nodes of a model that is known to load, as {@link LoadChecks#nodesMax} counts them. Costs what reading its text does.
     *
     * @throws FaultyYangException if it does not load after all
     */
    public static long countNodes(ModelDescription description) {
        var omissions = new Omissions();
        Repairs repairs = linked(description, omissions);
        return LargeStack.call(() -> {
            if (description.isLenient()) {
                checkSources(repairs, LoadChecks.ACCEPTED, omissions); // a grouping may use itself
            }
            Sources sources = repairs.sources();
            var groupings = new GroupingRules(new Definitions(sources), new ArrayList<>(), Integer.MAX_VALUE);
            sources.all().stream().filter(sources::isImplemented).forEach(groupings::checkSize);
            return groupings.nodes();
        });
    }

    private static Repairs linked(ModelDescription description, Omissions omissions) {
        Repairs repairs = NeededSources.read(description, omissions);
        link(repairs, omissions);
        return repairs;
    }

    private static void link(Repairs repairs, Omissions omissions) {
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = repairs.leaveOut(Linkage.check(repairs.sources(), omissions));
        }
        if (repairs.sources().all().stream().noneMatch(repairs.sources()::isImplemented)) {
            FaultyYangException.throwIfAny(omissions.faults());
        }
    }

    private EffectiveModelContext build(
            Sources sources, FeatureSet features, Set<Node> mandatoryAllowed, boolean isThorough) {
        YangParser parser = parsers.createParser(WITH_PLACES).setSupportedFeatures(features);
        var active = new ActiveStatements(sources, mandatoryAllowed);
        try {
            for (Source source : sources.all()) {
                parser.addSource(yangtoolsSource(source, active.of(source)));
            }
            if (isThorough && !sources.all().stream().allMatch(Source::isModule)) {
                Source passes = ExtraPasses.module();
                parser.addSource(yangtoolsSource(passes, passes.root()));
            }
            return parser.buildEffectiveModel();
        } catch (YangParserException | IOException | RuntimeException e) {
            throw new FaultyYangException(ParserFaults.of(e, sources), e);
        }
    }

    private static YangIRSource yangtoolsSource(Source source, IRStatement statements) {
        var id = source.revision().isEmpty()
                ? new SourceIdentifier(source.name())
                : new SourceIdentifier(source.name(), source.revision());
        return new YangIRSource(id, statements, source.file());
    }
}
