package dev.trimtab.southbound.apply;

import com.google.common.base.Ascii;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.BackendRecords.Notice;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Shows on the target which values of others its changes have overwritten without consent, because only delivery's own read has found them.
 * A notice ends with the undo of its change, or after a day. Not thread-safe.
 */
public final class OverwriteNotices {
    private static final Duration KEPT = Duration.ofDays(1);
    private static final int NOTICES_MAX = 10;
    private static final int NODES_MAX = 3;
    private static final int VALUE_MAX = 80;
    private static final int TEXT_MAX = 1000;

    private final BackendContext context;
    private final Table<Notice[]> table;
    private List<Notice> notices;

    public OverwriteNotices(BackendContext context) {
        this.context = context;
        this.table = context.records().notices();
        this.notices = table.get(Table.ONLY).map(List::of).orElse(List.of());
        if (!notices.isEmpty()) {
            publish();
        }
    }

    /**
     * Notes the values of others that a plan may have overwritten. Nothing is noted under the policy {@code correct}, where Trimtab's
     * values win anyway.
     *
     * @param hasResult false if the device has not answered, so that nothing else names what the plan overwrites
     */
    public void note(DeliveryPlan plan, List<LoggedChange> changes, boolean hasResult) {
        List<Notice> next = new ArrayList<>(notices);
        for (Replay.Saving saving : plan.restoration().savings()) {
            LoggedChange change = saving.change();
            if (plan.change().isEmpty()
                    || (hasResult && context.policy().correctsDrift())
                    || change.lineage().consent().allows(DestructiveEffect.Kind.OVERWRITE)
                    || next.stream().anyMatch(one -> one.transaction() == change.transaction())) {
                continue;
            }
            List<Overwritten.Node> nodes = plan.conflicts(saving)
                    .filter(node -> node.kind() != Overwritten.Kind.UNKNOWN || wasConfigured(node, plan))
                    .toList();
            if (!nodes.isEmpty()) {
                long until = context.clock().instant().plus(KEPT).getEpochSecond();
                next.add(new Notice(change.transaction(), change.revision().value(), until, text(nodes, plan)));
            }
        }
        next.removeIf(one ->
                changes.stream().anyMatch(change -> change.lineage().undone().value() == one.revision()));
        set(next.subList(Math.max(0, next.size() - NOTICES_MAX), next.size()));
    }

    /**
     * Whether a node was configured before. An unreadable password counts as a colleague's edit only if it has replaced a configured one.
     */
    private static boolean wasConfigured(Overwritten.Node node, DeliveryPlan plan) {
        return plan.from().stream().anyMatch(one -> !Nodes.at(one, node.path()).isEmpty());
    }

    public void expire(Instant now) {
        if (nextExpiry().filter(time -> !time.isAfter(now)).isPresent()) {
            set(notices.stream()
                    .filter(one -> one.until() > now.getEpochSecond())
                    .toList());
        }
    }

    public Optional<Instant> nextExpiry() {
        return notices.isEmpty()
                ? Optional.empty()
                : Optional.of(Instant.ofEpochSecond(notices.getFirst().until()));
    }

    private String text(List<Overwritten.Node> nodes, DeliveryPlan plan) {
        String first = nodes.stream()
                .limit(NODES_MAX)
                .map(node -> SecretKeys.masked(plan.to().model().root(), node.path()) + " was " + value(node, plan))
                .collect(Collectors.joining(", "));
        String more = nodes.size() > NODES_MAX ? ", and " + (nodes.size() - NODES_MAX) + " more" : "";
        return Ascii.truncate(first + more, TEXT_MAX, "...");
    }

    private String value(Overwritten.Node node, DeliveryPlan plan) {
        Instance at = PathResolver.logged(plan.to().model(), node.path());
        boolean isSecret = at.schema().hasSecrets()
                || HeldSecrets.mayBeIn(at.schema(), node.text())
                || plan.reads().hashed(context.policy()).contains(at);
        return switch (node.kind()) {
            case VALUE -> isSecret ? "different" : Ascii.truncate(node.text(), VALUE_MAX, "...");
            case ABSENT -> "deleted";
            case ORDER -> "in another order";
            case ENTRY, UNKNOWN -> "different";
        };
    }

    private void set(List<Notice> next) {
        if (next.equals(notices)) {
            return;
        }
        notices = List.copyOf(next);
        publish();
        try {
            table.update(
                    Table.ONLY, _ -> Optional.of(notices.toArray(Notice[]::new)).filter(all -> all.length > 0));
        } catch (FailureException _) {
            // A full store stops no delivery. The notice is shown until the server restarts.
        }
    }

    private void publish() {
        context.report().overwritten(notices.stream().collect(Collectors.toMap(Notice::transaction, Notice::text)));
    }
}
