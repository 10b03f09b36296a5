package dev.trimtab.feature.alarms.compliance;

import com.google.common.collect.Maps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.RowQuestion;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the compliance rules, and raises one alarm for each that is violated. A target is checked again only when it or its rules change. */
public final class ComplianceAlarms implements AlarmSource {
    private static final AlarmType NOT_COMPLIANT = new AlarmType(
            "not-compliant",
            "Look at the rule's violations, and correct them. A target that cannot be checked keeps its earlier ones.");

    private final Targets targets;
    private final ReadService kernelReads;
    private final AnswerSource source;
    private final Supplier<List<ComplianceRule>> configured;
    private final Violations violations;
    private final InstantSource clock;
    private TargetCache<Outcome> violated = new TargetCache<>();

    /** The digests of the rules that the last check could not answer for all their targets; null before the first check. */
    private volatile @Nullable Set<String> unchecked;
    /** Null at the start and after a failure. */
    private @Nullable List<ComplianceRule> rules;
    /** The digests of the rules of each target. */
    private Map<String, List<String>> ofTarget = Map.of();

    /** The digests of the rules that one target violates, and of those whose answer has a gap. */
    private record Outcome(Set<String> violated, Set<String> unchecked) {}

    public ComplianceAlarms(
            Kernel kernel, AnswerSource source, Supplier<List<ComplianceRule>> configured, Violations violations) {
        this.targets = kernel.targets();
        this.kernelReads = kernel.reads();
        this.clock = kernel.clock();
        this.configured = configured;
        this.source = source;
        this.violations = violations;
    }

    @Override
    public String name() {
        return "compliance rules";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(NOT_COMPLIANT);
    }

    @Override
    public void check(Findings findings) {
        List<ComplianceRule> now = configured.get();
        Set<String> found = new HashSet<>();
        try {
            if (!now.equals(rules)) {
                assign(now);
            }
            rules = now;
            checkTargets(now).forEach(one -> found.addAll(one.violated()));
            violations.flush();
        } catch (RuntimeException e) {
            rules = null;
            violated = new TargetCache<>();
            throw e;
        }
        if (!targets.loading().isEmpty()) {
            findings.keep(_ -> true);
        }
        // Whoever may read the rule sees this text, so it names no target.
        now.stream()
                .filter(rule -> found.contains(rule.digest()))
                .forEach(rule -> findings.raise(new Finding(
                                NOT_COMPLIANT.at(Resource.of(TargetId.SYSTEM, rule.entry())),
                                Severity.WARNING,
                                "The compliance rule " + rule.name() + " is violated")
                        .mendedAt("/compliance?rule=" + rule.name())));
    }

    /** The rules that miss some of their targets, whose model they fit. Empty before the first check. Thread-safe. */
    public Optional<List<ComplianceRule>> unchecked() {
        return Optional.ofNullable(unchecked)
                .map(digests -> configured.get().stream()
                        .filter(rule -> digests.contains(rule.digest()))
                        .toList());
    }

    private void assign(List<ComplianceRule> now) {
        ofTarget = new HashMap<>();
        for (ComplianceRule rule : now) {
            String digest = rule.digest();
            rule.selection()
                    .targets()
                    .forEach(target -> ofTarget.computeIfAbsent(target, _ -> new ArrayList<>())
                            .add(digest));
        }
        violations.begin(ofTarget::containsKey);
    }

    private List<Outcome> checkTargets(List<ComplianceRule> now) {
        Map<String, RowQuestion> questions = new HashMap<>();
        now.forEach(rule -> questions.put(rule.digest(), RowQuestion.ofRule(rule.path(), rule.filter(), "")));
        Map<String, RowQuestion> ofDevices = new HashMap<>();
        now.stream()
                .filter(ComplianceRule::devices)
                .forEach(rule -> ofDevices.put(rule.digest(), RowQuestion.ofRule(rule.path(), rule.filter(), "")));
        Set<String> ofArchive = now.stream()
                .filter(ComplianceRule::archive)
                .map(ComplianceRule::digest)
                .collect(Collectors.toSet());
        List<TargetView> views = now.isEmpty()
                ? List.of()
                : targets.all().stream()
                        .filter(view -> !rulesOf(view).isEmpty())
                        .toList();
        List<Outcome> outcomes = violated.of(
                views,
                view -> List.of(
                        rulesOf(view),
                        view.snapshot().revision(),
                        view.snapshot().time(),
                        view.model().id(),
                        view.reported(),
                        ofArchive.isEmpty()
                                ? 0
                                : source.archiveStamp(view.snapshot().target()),
                        targets.settings(view.snapshot().target()),
                        rulesOf(view).stream()
                                .map(rule -> stored(view, Objects.requireNonNull(questions.get(rule)))
                                        .unreadable())
                                .toList(),
                        lastReads(view, ofDevices).values().stream()
                                .map(data -> List.of(data.time(), data.gap()))
                                .toList()),
                view -> {
                    Map<String, AnswerSource.Data> reads = lastReads(view, ofDevices);
                    rulesOf(view).stream()
                            .filter(ofArchive::contains)
                            .forEach(rule -> reads.put(
                                    rule,
                                    Objects.requireNonNull(questions.get(rule))
                                            .data(view.snapshot(), source, AnswerSource.From.ARCHIVE)
                                            .get()));
                    return check(view, questions, reads);
                });
        Set<String> gaps = new HashSet<>();
        outcomes.forEach(one -> gaps.addAll(one.unchecked()));
        // What the store covers changes without a revision, so it is not cached.
        for (TargetView view : views) {
            for (String rule : rulesOf(view)) {
                if (!gaps.contains(rule)
                        && !ofDevices.containsKey(rule)
                        && !ofArchive.contains(rule)
                        && !stored(view, Objects.requireNonNull(questions.get(rule)))
                                .gap()
                                .isEmpty()) {
                    gaps.add(rule);
                }
            }
        }
        unchecked = gaps;
        return outcomes;
    }

    private AnswerSource.Data stored(TargetView view, RowQuestion question) {
        return question.data(view.snapshot(), source, AnswerSource.From.STORE).get();
    }

    /** By the digests of the rules that ask this target's device. */
    private Map<String, AnswerSource.Data> lastReads(TargetView view, Map<String, RowQuestion> ofDevices) {
        Map<String, AnswerSource.Data> reads = new TreeMap<>();
        for (String rule : rulesOf(view)) {
            RowQuestion question = ofDevices.get(rule);
            if (question != null) {
                reads.put(
                        rule,
                        question.data(view.snapshot(), source, AnswerSource.From.LAST_READ)
                                .get());
            }
        }
        return reads;
    }

    private List<String> rulesOf(TargetView view) {
        return ofTarget.getOrDefault(view.snapshot().target().value(), List.of());
    }

    private Outcome check(TargetView view, Map<String, RowQuestion> questions, Map<String, AnswerSource.Data> reads) {
        Map<String, RowQuestion.Result> results = new HashMap<>();
        for (String rule : rulesOf(view)) {
            RowQuestion question = Objects.requireNonNull(questions.get(rule));
            if (question.misfit(view.model()).isEmpty()) {
                results.put(
                        rule,
                        question.ask(
                                new VisibleTarget(view, Visibility.MASKED),
                                reads.getOrDefault(rule, stored(view, question).withGap(""))));
                kernelReads
                        .exclusion(view, question.decidingState(view.model()))
                        .ifPresent(reason -> results.computeIfPresent(
                                rule, (_, found) -> new RowQuestion.Result(found.rows(), reason)));
            }
        }
        return new Outcome(
                violations.update(view.snapshot().target(), results, clock.instant()),
                Set.copyOf(Maps.filterValues(results, result -> !result.gap().isEmpty())
                        .keySet()));
    }

    @Override
    public boolean isIdle() {
        return configured.get().isEmpty();
    }
}
