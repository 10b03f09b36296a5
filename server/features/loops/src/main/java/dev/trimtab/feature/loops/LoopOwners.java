package dev.trimtab.feature.loops;

import dev.trimtab.access.ownership.Owner;
import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.ownership.Share;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The leaves that loops may tune. A loop keeps nobody off them: it backs off. Thread-safe. */
record LoopOwners(Loops loops) implements OwnerSource {
    @Override
    public List<Owner> owners(TargetId target, Path node) {
        boolean isTuned = loops.all().stream()
                .filter(loop -> loop.targets().contains(target))
                .flatMap(loop -> loop.rules().stream())
                .anyMatch(rule -> rule.leaves().overlaps(node));
        return isTuned ? List.of(Owner.LOOP) : List.of();
    }

    @Override
    public Function<Path, List<Share>> shares(Principal reader, VisibleTarget visible) {
        TargetId target = visible.view().snapshot().target();
        List<Loop> all = loops.all().stream()
                .filter(loop -> loop.targets().contains(target))
                .toList();
        Map<String, List<Loops.BackOff>> shown = loops.all(reader).stream()
                .filter(all::contains)
                .collect(Collectors.toMap(Loop::name, loop -> loops.backOffs(reader, loop)));
        return leaf -> all.stream()
                .flatMap(loop -> loop.ruleOf(target, leaf).stream().map(rule -> {
                    List<Loops.BackOff> backOffs = shown.get(loop.name());
                    return backOffs == null
                            ? new Share(Owner.LOOP, "a loop that you may not see")
                            : share(loop, rule, until(backOffs, target, leaf));
                }))
                .distinct()
                .toList();
    }

    /** Empty if the loop does not back off from the leaf. */
    private static String until(List<Loops.BackOff> backOffs, TargetId target, Path leaf) {
        return backOffs.stream()
                .filter(one -> one.target().equals(target) && one.path().contains(leaf))
                .map(Loops.BackOff::until)
                .max(Comparator.naturalOrder())
                .map(time -> time.truncatedTo(ChronoUnit.MILLIS).toString())
                .orElse("");
    }

    private static Share share(Loop loop, Rule rule, String until) {
        String why =
                "loop " + loop.name() + ", rule " + rule.name() + (loop.mode() == Loop.Mode.PAUSED ? ", paused" : "")
                        + (until.isEmpty() ? "" : ", backs off until " + until);
        return new Share(Owner.LOOP, why)
                .with("name", loop.name())
                .with("rule", rule.name())
                .with("backsOffUntil", until);
    }
}
