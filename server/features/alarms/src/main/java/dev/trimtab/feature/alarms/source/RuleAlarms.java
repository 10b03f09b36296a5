package dev.trimtab.feature.alarms.source;

import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The alarms that people have defined over state leaves and dials. */
public final class RuleAlarms implements AlarmSource {
    private static final AlarmType RULE = new AlarmType(
            "rule", "Check the value. The alarm's qualifier is the name of the rule in /system/alarms that raised it.");

    private final Targets targets;
    private final Supplier<List<AlarmRule>> rules;
    private final TargetFindings found;

    public RuleAlarms(Targets targets, Supplier<List<AlarmRule>> rules) {
        this.targets = targets;
        this.rules = rules;
        this.found = new TargetFindings(targets, Aspect.STATE);
    }

    @Override
    public String name() {
        return "rules";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(RULE);
    }

    @Override
    public void check(Findings findings) {
        // Beside the rules, the settings mark secrets, which no alarm may name.
        Revision settings = targets.require(TargetId.SYSTEM).snapshot().revision();
        List<AlarmRule> now = rules.get();
        found.check(now.isEmpty() ? now : List.of(now, settings), (view, own) -> check(now, view, own), findings);
    }

    private void check(List<AlarmRule> all, TargetView view, Findings findings) {
        for (AlarmRule rule : all) {
            if (rule.isFor(view.snapshot().target(), view.model().id())) {
                rule.leaf(view.model())
                        .ifPresent(leaf -> check(rule, leaf, new VisibleTarget(view, Visibility.ALL), findings));
            }
        }
    }

    private void check(AlarmRule rule, SchemaNode leaf, VisibleTarget view, Findings findings) {

        TargetId target = view.view().snapshot().target();
        for (LeafValues.Found value : LeafValues.of(rule.leaves(), view)) {
            if (!rule.lasts().holds(leaf, value.text())) {
                continue;
            }
            Path place = SecretKeys.masked(view.model().root(), value.path());
            AlarmId id = RULE.at(Resource.of(target, place), rule.name());
            if (rule.raises().holds(leaf, value.text()) || findings.isRaised(id)) {
                // Without the value, which would change the alarm at each poll.
                String text = (rule.text() + " " + place + " " + (leaf.isSecret() ? "" : rule.raises())).strip();
                String page = "/targets/" + target + "?path="
                        + Urls.encode(entryOf(place).toString());
                findings.raise(
                        new Finding(id, rule.severity(), text).mendedAt(page).after(rule.duration()));
            }
        }
        if (rule.keepsIfMissing()) {
            Predicate<AlarmId> isMissing = id -> id.qualifier().equals(rule.name())
                    && id.target().equals(target)
                    && rule.leaves().matches(id.resource().path())
                    && LeafValues.of(new RulePattern(id.resource().path()), view)
                            .isEmpty();
            boolean hasBackend = !targets.backends(target).isEmpty();

            findings.keep(isMissing.and(id -> (hasBackend
                            && (isSilent(target)
                                    || !view.view().knows(rule.leaves().path())))
                    || hasEntry(id.resource().path(), view)));
            if (hasBackend) { // after it connects, a backend reports its entries one by one
                findings.keepBriefly(isMissing);
            }
        }
    }

    /** Whether a backend is away, or none reports. Dials and other backends say nothing of the entries that it had. */
    private boolean isSilent(TargetId target) {
        DataNode state = BackendAlarms.status(targets, target);
        return targets.backends(target).stream().noneMatch(backend -> targets.isReported(target, backend))
                || Stream.concat(Stream.of(state), state.entries("backend").stream())
                        .anyMatch(one -> !one.text("connection").equals("connected"));
    }

    private static boolean hasEntry(Path leaf, VisibleTarget view) {
        return entryOf(leaf).isRoot()
                || !view.find(entryOf(leaf), Content.ALL, false).isEmpty();
    }

    /** The innermost list entry on the way; the root if there is none. */
    private static Path entryOf(Path leaf) {
        Path entry = leaf;
        while (!entry.isRoot() && entry.elements().getLast().keys().isEmpty()) {
            entry = entry.parent();
        }
        return entry;
    }

    @Override
    public boolean isIdle() {
        return true;
    }
}
