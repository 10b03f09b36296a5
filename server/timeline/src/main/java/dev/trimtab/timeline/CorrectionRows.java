package dev.trimtab.timeline;

import com.google.common.hash.Hashing;
import dev.trimtab.contract.transactions.HistoryRowDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.PastCorrections;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the rows of the corrections that a drift policy has made, as far as a reader may see their paths. */
record CorrectionRows(Kernel kernel, Principal reader, HistoryFilter filter) {
    private static final String WHO = "drift policy";

    private static final int NAMED_MAX = 3;

    /** Returns the rows below a position, the newest first. An empty position stands for the newest. */
    Stream<Timeline.PlacedRow> before(String position) {
        return new PastCorrections(kernel.store())
                .of(filter.target())
                .filter(one -> filter.selects(new TargetId(one.target()))
                        && filter.includes(Instant.ofEpochMilli(one.time()))
                        && (position.isEmpty() || position(one).compareTo(position) < 0))
                .sorted(Comparator.comparingLong(PastCorrections.Past::time)
                        .thenComparing(CorrectionRows::position)
                        .reversed())
                .flatMap(one -> row(one).map(dto -> new Timeline.PlacedRow(position(one), dto)).stream());
    }

    private static String position(PastCorrections.Past one) {
        return PastAlarms.position(Instant.ofEpochMilli(one.time())) + "z"
                + Hashing.sha256()
                        .hashString(one.target(), StandardCharsets.UTF_8)
                        .toString()
                        .substring(0, 12);
    }

    private Optional<HistoryRowDto> row(PastCorrections.Past one) {
        VisibleTarget target = kernel.reads()
                .find(reader, Action.READ, new TargetId(one.target()))
                .orElse(null);
        if (target == null) {
            return Optional.empty();
        }
        List<Path> paths = one.paths().stream()
                .map(Path::parse)
                .filter(path -> Nodes.overlap(path, filter.path())
                        && (target.isWhole() || target.visibility().visible(path)))
                .map(path -> SecretKeys.masked(target.model().root(), path))
                .toList();
        int more = (target.isWhole() && filter.path().isRoot() ? one.count() : paths.size()) - NAMED_MAX;
        String what = paths.stream()
                .limit(NAMED_MAX)
                .map(Path::toString)
                .collect(Collectors.joining(", ", "Correction of ", more > 0 ? " and " + more + " more" : ""));
        return Optional.of(new HistoryRowDto(
                                Timeline.CHANGE, Instant.ofEpochMilli(one.time()), what, List.of(one.target()), 1)
                        .withWho(WHO)
                        .withResult("applied")
                        .withPage("/targets/" + one.target()))
                .filter(_ -> !paths.isEmpty());
    }
}
