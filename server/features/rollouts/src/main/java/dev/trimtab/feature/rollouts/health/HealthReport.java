package dev.trimtab.feature.rollouts.health;

import com.google.common.collect.Maps;
import com.google.common.math.IntMath;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.rollouts.LossDto;
import dev.trimtab.contract.rollouts.LossesDto;
import dev.trimtab.contract.rollouts.VerificationDto;
import dev.trimtab.contract.rollouts.VerifiedDifferenceDto;
import dev.trimtab.contract.rollouts.VerifiedEntryDto;
import dev.trimtab.contract.rollouts.VerifiedTotalDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.feature.rollouts.health.Snapshot.Gap;
import dev.trimtab.feature.rollouts.health.Snapshot.Kind;
import dev.trimtab.feature.rollouts.health.Verification.Difference;
import dev.trimtab.feature.rollouts.health.Verification.Total;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows one reader what is watched and what was found, as far as they may read it. For one request. */
public final class HealthReport {
    private static final int NAMES_MAX = 5;
    private static final int PARTS_MAX = 10;

    private final Function<String, Optional<Visibility>> visibility;

    public HealthReport(ReadService reads, Principal reader) {
        Map<String, Optional<Visibility>> known = new HashMap<>();
        visibility = target -> known.computeIfAbsent(
                target,
                _ -> reads.find(reader, Action.READ, new TargetId(target)).map(VisibleTarget::visibility));
    }

    private boolean sees(String target, String path) {
        return visibility
                .apply(target)
                .filter(one -> one.seesAllOf(Path.parse(path)))
                .isPresent();
    }

    /** Each reader of a target sees whether its login works. */
    private boolean sees(String target, Kind kind, String source, String path) {
        return switch (kind) {
            case LOGIN -> visibility.apply(target).isPresent();
            case FAULTS -> sees(target, path) && (source.isEmpty() || sees(TargetId.SYSTEM.value(), source));
            case ENTRIES, ROAMING, PREFIXES, ALARM_LIST -> sees(target, path);
        };
    }

    /** The things that work in a baseline, such as "Ports up: 48". */
    public List<String> watched(Snapshot baseline, HealthGate gate) {
        Map<String, Long> counts = new TreeMap<>();
        Set<String> roaming = new HashSet<>();
        baseline.targets()
                .forEach((target, checks) -> checks.values().stream()
                        .filter(check -> check.kind() != Kind.FAULTS && check.kind() != Kind.ALARM_LIST)
                        .forEach(check -> {
                            counts.merge(check.title(), visible(target, check), Long::sum);
                            if (check.kind() == Kind.ROAMING) {
                                roaming.add(check.title());
                            }
                        }));
        Stream<String> faults =
                baseline.items(TargetId.SYSTEM.value(), "alarms").isEmpty()
                        ? Stream.of()
                        : Stream.of("Alarms and compliance rules");
        return Stream.concat(
                        Maps.filterValues(counts, count -> count > 0).entrySet().stream()
                                .map(one -> one.getKey() + ": " + one.getValue()
                                        + (roaming.contains(one.getKey())
                                                ? ", of which " + gate.maxLoss() + " % may leave"
                                                : "")),
                        faults)
                .toList();
    }

    private long visible(String target, Snapshot.Check check) {
        boolean seesAll = check.kind() != Kind.LOGIN && sees(target, check.source());
        return check.items().entrySet().stream()
                .filter(item -> seesAll || sees(target, check.kind(), "", item.getKey()))
                .mapToLong(item -> item.getValue().weight())
                .sum();
    }

    /** Names each gap once, with its targets. */
    public List<String> unwatched(List<Gap> gaps) {
        return gaps.stream()
                .filter(gap -> gap.cause() != Gap.Cause.UNWATCHABLE) // those are blind spots
                .filter(gap -> visibility.apply(gap.target()).isPresent())
                .collect(Collectors.groupingBy(
                        Gap::text,
                        TreeMap::new,
                        Collectors.mapping(Gap::target, Collectors.toCollection(LinkedHashSet::new))))
                .entrySet()
                .stream()
                .map(one -> "at " + names(one.getValue()) + ": " + one.getKey())
                .toList();
    }

    private static String names(Collection<String> targets) {
        return targets.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (targets.size() > NAMES_MAX ? " and " + (targets.size() - NAMES_MAX) + " more" : "");
    }

    /** Says what some changes would touch that nothing watches, as "nothing under /qos is watched". */
    public List<String> blindSpots(Snapshot baseline, Changes changes) {
        return blindSpots(
                BlindSpot.of(changes, baseline, baseline), changes.byTarget().size());
    }

    /** Words some blind spots. A sentence names its targets unless it is true of all that are changed. */
    public List<String> blindSpots(List<BlindSpot> spots, int changed) {
        Map<String, Set<String>> targets = new TreeMap<>();
        spots.stream()
                .filter(spot -> visibility.apply(spot.target()).isPresent())
                .forEach(spot -> targets.computeIfAbsent(sentence(spot), _ -> new TreeSet<>())
                        .add(spot.target()));
        List<String> all = targets.entrySet().stream()
                .map(one -> one.getKey() + (one.getValue().size() < changed ? " at " + names(one.getValue()) : ""))
                .toList();
        return all.size() <= PARTS_MAX
                ? all
                : Stream.concat(
                                all.stream().limit(PARTS_MAX - 1),
                                Stream.of((all.size() - PARTS_MAX + 1) + " more parts are not watched"))
                        .toList();
    }

    private String sentence(BlindSpot spot) {
        return switch (spot.cause()) {
            case PART -> ofPart(spot);
            case SUBJECT -> spot.part() + " are not watched";
            case RIGHT_TO_WRITE -> "the right to write is not watched";
            case UNREAD_CHANGE -> Gap.Cause.UNREAD_CHANGE.text;
            case HIDDEN_CHANGE -> Gap.Cause.HIDDEN_CHANGE.text;
            case UNREAD_TWINS -> Gap.Cause.UNREAD_TWINS.text;
            case OLD_SESSIONS -> Gap.Cause.OLD_SESSIONS.text;
        };
    }

    private String ofPart(BlindSpot spot) {
        boolean isVisible = visibility
                .apply(spot.target())
                .filter(one -> one.visible(Path.parse(spot.part())))
                .isPresent();
        return isVisible
                ? "nothing under " + spot.part() + " is watched"
                : "a part that you may not read is not watched";
    }

    /** Warns of each expected place at which the reader sees nothing that works. It is probably misspelt. */
    public List<String> idleExpectations(Snapshot baseline, HealthGate gate) {
        return gate.expectedPaths().stream()
                .filter(pattern -> baseline.targets().entrySet().stream()
                        .noneMatch(target -> target.getValue().values().stream()
                                .flatMap(check -> check.items().keySet().stream())
                                .anyMatch(path -> !path.equals(Snapshot.ROOT)
                                        && Changes.covers(pattern, Path.parse(path))
                                        && sees(target.getKey(), path))))
                .map(pattern -> "the expected loss " + pattern + " matches nothing that works now")
                .toList();
    }

    /** The lost entries of a target that its reader sees. */
    public static LossesDto losses(VisibleTarget target, Losses losses) {
        var seen = new Losses(Map.copyOf(
                Maps.filterKeys(losses.entries(), path -> target.visibility().seesAllOf(Path.parse(path)))));
        return new LossesDto(
                seen.entries().size() - seen.lost().size(),
                new TreeMap<>(seen.lost())
                        .entrySet().stream()
                                .map(one -> new LossDto(
                                        one.getValue().title(),
                                        one.getKey(),
                                        Objects.requireNonNull(one.getValue().state()),
                                        Objects.requireNonNull(one.getValue().since())))
                                .toList());
    }

    /** Words the first loss that the reader may see. */
    public Optional<String> firstLoss(Verification result) {
        return result.differences().stream()
                .filter(one -> one.verdict().counts() && sees(one.target(), one.kind(), one.source(), one.path()))
                .findFirst()
                .map(Verification::loss);
    }

    /** Returns no report to a reader who sees none of the targets. */
    public Optional<VerificationDto> of(Verification result) {
        Map<String, VerifiedTotalDto> totals = new TreeMap<>();
        for (Total one : result.totals()) {
            if (one.kind() != Kind.ALARM_LIST && sees(one.target(), one.kind(), "", one.source())) {
                totals.merge(
                        one.title(),
                        new VerifiedTotalDto(one.title(), one.before(), one.after()).withAfterUndo(one.afterUndo()),
                        HealthReport::sum);
            }
        }
        List<VerifiedDifferenceDto> differences = new ArrayList<>();
        List<VerifiedEntryDto> created = new ArrayList<>();
        for (Difference one : result.differences()) {
            if (!sees(one.target(), one.kind(), one.source(), one.path())) {
                continue;
            }
            if (one.verdict() == Verification.Verdict.CREATED) {
                created.add(new VerifiedEntryDto(one.target(), one.title(), one.path(), one.after()));
            } else {
                differences.add(dto(one));
            }
        }
        boolean seesAny = result.totals().stream()
                .anyMatch(one -> one.kind() != Kind.ALARM_LIST
                        && visibility.apply(one.target()).isPresent());
        boolean hidesLoss = result.differences().stream()
                .anyMatch(one -> one.verdict().counts() && !sees(one.target(), one.kind(), one.source(), one.path()));
        return Optional.of(new VerificationDto(
                                result.transaction(),
                                result.rollout(),
                                Dtos.word(result.outcome()),
                                List.copyOf(totals.values()),
                                differences,
                                result.isCut() || hidesLoss,
                                unwatched(result.gaps()))
                        .withSummary(result.differences().stream()
                                .filter(one -> one.isLossOfChange()
                                        && sees(one.target(), one.kind(), one.source(), one.path()))
                                .findFirst()
                                .map(result::story)
                                .orElse(null))
                        .withCreated(Dtos.nullIfEmpty(created))
                        .withUnconfirmedUndo(Dtos.nullIfEmpty(result.unconfirmedUndo().stream()
                                .map(target -> visibility.apply(target).isPresent()
                                        ? target
                                        : "a target that you may not read")
                                .distinct()
                                .toList()))
                        .withBlindSpots(Dtos.nullIfEmpty(blindSpots(result.blindSpots(), result.changed()))))
                .filter(_ -> seesAny);
    }

    private static VerifiedTotalDto sum(VerifiedTotalDto one, VerifiedTotalDto other) {
        return new VerifiedTotalDto(
                        one.what(),
                        IntMath.saturatedAdd(one.before(), other.before()),
                        IntMath.saturatedAdd(one.after(), other.after()))
                .withAfterUndo(
                        one.afterUndo() == null
                                ? null
                                : IntMath.saturatedAdd(one.afterUndoOr(0), other.afterUndoOr(0)));
    }

    /** The reason of a failed login has the device's address, so it is only for those who read all of the target. */
    private VerifiedDifferenceDto dto(Difference one) {
        UnaryOperator<String> shown = state ->
                one.kind() == Kind.LOGIN && !sees(one.target(), Snapshot.ROOT) ? state.split(":", 2)[0] : state;
        return new VerifiedDifferenceDto(
                        one.target(),
                        one.title(),
                        one.path(),
                        one.before(),
                        shown.apply(one.after()),
                        Dtos.word(one.verdict()),
                        one.isStillBroken())
                .withAfterUndo(Optional.ofNullable(one.afterUndo()).map(shown).orElse(null));
    }
}
