package dev.trimtab.store.raft;

import static dev.trimtab.core.log.ConfigStoreContract.LEAF_1;
import static dev.trimtab.core.log.ConfigStoreContract.LEAF_2;
import static dev.trimtab.core.log.ConfigStoreContract.append;
import static dev.trimtab.core.log.ConfigStoreContract.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.LoggedTransaction;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.StoreState;
import dev.trimtab.core.log.encryption.TestKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransactionFilesTest {
    private static final int SEGMENT_BYTES = 100_000;

    @TempDir
    private Path folder;

    @Test
    void transactionsAreReadAcrossFilesAndOfOneTargetBackwards() throws IOException {
        fill(3000, "a");

        try (var files = open()) {
            assertThat(list()).hasSizeGreaterThan(5);
            assertThat(files.read(1, 5000, 3000))
                    .extracting(CommittedTransaction::index)
                    .isEqualTo(LongStream.rangeClosed(1, 3000).boxed().toList());
            assertThat(files.read(1500, 2, 3000))
                    .extracting(CommittedTransaction::index)
                    .containsExactly(1500L, 1501L);
            assertThat(files.before(LEAF_2, 3000, 2000, 1000))
                    .extracting(CommittedTransaction::index)
                    .isEqualTo(LongStream.iterate(1998, index -> index > 0, index -> index - 2)
                            .boxed()
                            .toList());
        }
    }

    @Test
    void numbersJumpIntoAFileOfTheirOwnAlsoWhenTheLogIsAppliedAgain() throws IOException {
        fill(4, "a");
        long first = 0;
        for (int start = 0; start < 2; start++) {
            try (var files = open()) {
                first = jumpAndAppendTwo(files);
                assertThat(files.read(3, 3, first + 1))
                        .extracting(CommittedTransaction::index)
                        .containsExactly(3L, 4L, first);
            }
        }

        try (var files = open()) {
            files.goOnAfter(first + 1, jumped(_ -> {}).jumps().transactions());
            assertThat(list()).hasSize(2);
            assertThat(files.read(3, 100, first + 1))
                    .extracting(CommittedTransaction::index)
                    .containsExactly(3L, 4L, first, first + 1);
            assertThat(files.read(5, 1, first + 1))
                    .extracting(CommittedTransaction::index)
                    .containsExactly(first);
            assertThat(files.read(5, 1, 4)).isEmpty();
            assertThat(files.before(LEAF_1, first, Long.MAX_VALUE, 9))
                    .extracting(CommittedTransaction::index)
                    .containsExactly(first, 3L, 1L);

            files.relyOnLast(1);
            files.deleteBefore(first, 1);
            assertThat(files.firstIndex()).isEqualTo(first);
        }
    }

    private static long jumpAndAppendTwo(TransactionFiles files) throws IOException {
        StoreState state = jumped(files::append);
        files.goOnAfter(4, state.jumps().transactions());
        state.commit(append(LEAF_1, 2, "b"));
        state.commit(append(LEAF_2, 2, "b"));
        files.flush();
        return state.jumps().newest();
    }

    /** The state after four transactions and a restore. */
    private static StoreState jumped(Consumer<LoggedTransaction> later) {
        var state = new StoreState(logged -> {
            if (logged.transaction().index() > 4) {
                later.accept(logged);
            }
        });
        for (int i = 0; i < 4; i++) {
            state.commit(append(i % 2 == 0 ? LEAF_1 : LEAF_2, i / 2, "a"));
        }
        state.jump(Instant.parse("2027-01-01T00:00:00Z"), new Random(1));
        return state;
    }

    @Test
    void whatIsAppendedAfterAnEarlierTransactionTakesThePlaceOfTheRest() throws IOException {
        fill(3000, "a");

        try (var files = open()) {
            files.goOnAfter(0, Numbering.WITHOUT_GAPS);
            files.goOnAfter(1001, Numbering.WITHOUT_GAPS);
            assertThat(list()).as("nothing is cut before something is written").hasSizeGreaterThan(5);
            appendUpTo(files, 1001, 1010, "b");

            assertThat(files.read(1000, 4, 1010))
                    .extracting(t -> text(t).charAt(0))
                    .containsExactly('a', 'a', 'b', 'b');
            assertThat(files.before(LEAF_1, 1009, 1004, 2))
                    .extracting(CommittedTransaction::index)
                    .containsExactly(1003L, 1001L);
            assertThat(list()).hasSizeLessThan(5);
        }
    }

    @Test
    void filesThatDoNotReachUpToTheStateAreRefused() throws IOException {
        fill(10, "a");

        try (var files = open()) {
            assertThatIOException()
                    .isThrownBy(() -> files.goOnAfter(11, Numbering.WITHOUT_GAPS))
                    .withMessageContaining("1.transactions is damaged: it ends before transaction 11");
        }
        Files.delete(list().getFirst());
        try (var files = open()) {
            assertThatIOException()
                    .isThrownBy(() -> files.goOnAfter(5, Numbering.WITHOUT_GAPS))
                    .withMessageContaining("does not have transaction 5");
        }
    }

    @Test
    void wrongBitIsFoundWhenItsTransactionIsRead() throws IOException {
        fill(10, "a");
        Path file = list().getFirst();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);

        try (var files = open()) {
            assertThat(files.read(1, 9, 10)).hasSize(9);
            assertThatExceptionOfType(UncheckedIOException.class)
                    .isThrownBy(() -> files.read(10, 1, 10))
                    .withMessageContaining("1.transactions is damaged: transaction 10 does not have its checksum");
        }
    }

    /** A file that is gone cannot be forced to the disk: so it shows whether that is tried. */
    @Test
    void whatIsAppendedAfterOneSnapshotIsForcedBeforeTheNext() throws IOException {
        try (var files = open()) {
            files.goOnAfter(0, Numbering.WITHOUT_GAPS);
            appendUpTo(files, 0, 10, "a");
            files.force();
            appendUpTo(files, 10, 20, "a");
            Files.delete(list().getFirst());

            assertThatExceptionOfType(NoSuchFileException.class).isThrownBy(files::force);
        }
    }

    @Test
    void snapshotFollowsAlsoWhenFilesThatWereWrittenJustNowAreDeleted() throws IOException {
        try (var files = open()) {
            files.goOnAfter(0, Numbering.WITHOUT_GAPS);
            appendUpTo(files, 0, 3000, "a");
            files.relyOnLast(1);
            files.deleteBefore(2000, 1);
            files.force();

            assertThat(files.firstIndex()).isGreaterThan(1000);
        }
    }

    /** Odd ones change {@code leaf-1}, even ones {@code leaf-2}. */
    private void fill(int count, String payload) throws IOException {
        try (var files = open()) {
            files.goOnAfter(0, Numbering.WITHOUT_GAPS);
            appendUpTo(files, 0, count, payload);
            files.force();
        }
    }

    private static void appendUpTo(TransactionFiles files, int from, int to, String payload) {
        var state = new StoreState(logged -> {
            if (logged.transaction().index() > from) {
                files.append(logged);
            }
        });
        for (int i = 0; i < to; i++) {
            state.commit(append(i % 2 == 0 ? LEAF_1 : LEAF_2, i / 2, payload.repeat(100)));
        }
        files.flush();
    }

    private TransactionFiles open() throws IOException {
        return TransactionFiles.open(folder, TestKey.RING, SEGMENT_BYTES);
    }

    private List<Path> list() throws IOException {
        try (var files = Files.list(folder)) {
            return new ArrayList<>(files.toList());
        }
    }
}
