package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.LeafCondition;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.feature.alarms.list.Selection;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code /system/alarms/rule}.
 *
 * @param targets beside those of its selector
 * @param lasts the condition under which a raised alarm stays
 */
public record AlarmRule(
        String name,
        String text,
        String model,
        Set<String> targets,
        Selection selection,
        RulePattern leaves,
        LeafCondition raises,
        LeafCondition lasts,
        Duration duration,
        Severity severity,
        boolean keepsIfMissing) {
    @Binds
    static AlarmRule of(
            String name,
            String text,
            String model,
            Set<String> targets,
            String selector,
            String path,
            @Setting(Setting.SELF) LeafCondition raises,
            @Nullable String clearAt,
            Duration duration,
            Severity severity,
            String ifMissing) {
        var lasts = new LeafCondition(raises.kind(), Objects.requireNonNullElse(clearAt, raises.operand()));
        return new AlarmRule(
                name,
                text,
                model,
                targets,
                new Selection(selector, Set.of()),
                leaves(path),
                raises,
                lasts,
                duration,
                severity,
                ifMissing.equals("keep"));
    }

    public AlarmRule in(TargetLabels labels) {
        return new AlarmRule(
                name,
                text,
                model,
                targets,
                selection.in(labels),
                leaves,
                raises,
                lasts,
                duration,
                severity,
                keepsIfMissing);
    }

    /** A text that is no path, such as one with a key twice, names no leaf. */
    private static RulePattern leaves(String text) {
        try {
            return RulePattern.parse(text);
        } catch (IllegalArgumentException _) {
            return new RulePattern(Path.ROOT);
        }
    }

    public boolean isFor(TargetId target, ModelId id) {
        return id.name().equals(model) && selection.includes(target.value(), targets);
    }

    /** Its leaf in a model; empty if the model has none that it can watch. A rule about alarms would raise itself without end. */
    public Optional<SchemaNode> leaf(LoadedModel in) {
        boolean isOfAlarms = in.id().equals(SystemModel.ID) && leaves.overlaps(AlarmTree.ALARMS);
        return leaves.in(in)
                .filter(leaf -> !isOfAlarms && !leaf.config() && !leaf.isSecretInYang() && raises.fits(leaf));
    }
}
