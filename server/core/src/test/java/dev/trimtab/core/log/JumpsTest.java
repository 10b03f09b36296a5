package dev.trimtab.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JumpsTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final long FIRST = 3_153_600_000_000L;
    private static final TargetId OLD = new TargetId("old");

    private final Random random = new Random(1);
    private final Jumps once = Jumps.NONE.and(7, Map.of(OLD, new Revision(3)), NOW, random);

    @Test
    void stepsAndCountsPassOverTheGap() {
        Numbering indexes = once.transactions();

        assertThat(List.of(indexes.next(6), indexes.next(7), indexes.next(8), indexes.next(FIRST)))
                .containsExactly(7L, FIRST, FIRST, FIRST + 1);
        assertThat(List.of(indexes.previous(0), indexes.previous(1), indexes.previous(99), indexes.previous(FIRST)))
                .containsExactly(0L, 0L, 7L, 7L);
        assertThat(indexes.count(5, FIRST + 1)).isEqualTo(4);
        assertThat(List.of(indexes.plus(5, 4), indexes.plus(FIRST + 1, -4), indexes.plus(FIRST, -100)))
                .containsExactly(FIRST + 1, 5L, 0L);
        assertThat(LongStream.of(0, 7, 8, FIRST - 1, FIRST).filter(indexes::isSkipped))
                .containsExactly(8L, FIRST - 1);
    }

    @Test
    void everyTargetJumpsAlsoOneThatComesLaterOrWasNotChangedBetweenTwoRestores() {
        Jumps twice = once.and(FIRST + 5, Map.of(OLD, new Revision(3)), NOW.plusSeconds(1), random);

        assertThat(once.revisions(OLD).next(3)).isEqualTo(FIRST);
        assertThat(once.revisions(new TargetId("new")).next(0)).isEqualTo(FIRST);
        assertThat(twice.revisions(OLD).next(3)).isEqualTo(FIRST + 100_000);
        assertThat(twice.revisions(OLD).isSkipped(FIRST)).isTrue();
        assertThat(twice.transactions().count(0, FIRST + 100_000)).isEqualTo(14);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"1970-01-01T00:00:00Z", "2026-06-01T00:00:00Z", "2027-01-01T00:00:00Z", "9999-01-01T00:00:00Z"})
    void withAWrongClockTwoRestoresOfOneBackupStillDifferAndStayExactInJavaScript(Instant wrong) {
        long one = once.and(FIRST + 5, Map.of(), wrong, random).newest();
        long other = once.and(FIRST + 5, Map.of(), wrong, random).newest();

        assertThat(List.of(one, other))
                .allSatisfy(first -> assertThat(first).isBetween(FIRST + 1_000_000_000, 1L << 53));
        assertThat(Math.abs(one - other)).isGreaterThan(1_000_000_000);
    }

    @Test
    void stateKeepsItsJumpsAndWithoutAnyHasTheFormatOfTheEarlierRelease() throws IOException {
        var state = new StoreState(_ -> {});
        assertThat(written(state).readInt()).isEqualTo(4);

        state.jump(NOW, random);

        assertThat(StoreState.readFrom(written(state), _ -> {})
                        .jumps()
                        .transactions()
                        .next(0))
                .isEqualTo(FIRST);
    }

    private static DataInputStream written(StoreState state) throws IOException {
        var bytes = new ByteArrayOutputStream();
        state.writeTo(new DataOutputStream(bytes));
        return new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    }
}
