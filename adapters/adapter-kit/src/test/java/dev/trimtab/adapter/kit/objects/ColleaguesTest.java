package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of records that a colleague has edited, deleted or made, under the policy {@code report}. */
class ColleaguesTest {
    private static final TargetId LAB = new TargetId("lab");
    private static final ChangeInfo REPORT = new ChangeInfo(Optional.empty(), false, false, 0, Set.of(), true, false);

    private final Registry registry = new Registry();
    private final FakeContext first;
    private final ObjectsBackend backend;

    ColleaguesTest(@TempDir Path folder) throws IOException, BackendException {
        first = new FakeContext(ProvenanceTest.MODEL, folder);
        backend = new ObjectsBackend(registry, registry, ObjectsSettings.defaults(), first);
        apply(Map.of("a", 1, "b", 1));
    }

    @Test
    void changeOfADeletedObjectWaitsAloneUntilItIsCorrected() throws BackendException {
        registry.records.remove("a");
        Map<String, Integer> next = Map.of("a", 2, "b", 2);

        assertThat(preview(next).isRefusal()).isTrue();
        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> apply(next))
                .withMessageContaining("'trimtab drift lab --correct'");
        assertThat(registry.records).isEqualTo(Map.of("b", 2));

        backend.prepareCorrection(LAB);
        apply(next);

        assertThat(registry.records).isEqualTo(next);
    }

    @Test
    void systemThatIsEmptyAfterAnOutageGetsEverythingWithTheNextChange() throws BackendException {
        registry.isAway = true;
        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> apply(Map.of("a", 1, "b", 1, "c", 1)));
        registry.records.clear();
        registry.isAway = false;

        apply(Map.of("a", 1, "b", 1, "c", 1));

        assertThat(registry.records).isEqualTo(Map.of("a", 1, "b", 1, "c", 1));
        assertThat(backend.observer().orElseThrow().takeCorrections(LAB)).hasSize(2);
    }

    @Test
    void systemThatLosesAllObjectsBetweenTwoPollsIsFilledAgain() {
        Rounds.run(backend);
        registry.records.clear();

        Rounds.run(backend);

        assertThat(registry.records).isEqualTo(Map.of("a", 1, "b", 1));
    }

    @Test
    void objectOfAnotherInstanceOfTheAdapterIsNotTakenOverEvenWithConsent(@TempDir Path folder) throws IOException {
        var context = new FakeContext(ProvenanceTest.MODEL, folder).beside(first);
        try (var second = new ObjectsBackend(registry, registry, ObjectsSettings.defaults(), context)) {
            assertThatExceptionOfType(BackendRefusedException.class)
                    .isThrownBy(() -> TakeOvers.apply(
                            second, new TargetId("other"), Registry.configuration(Map.of("a", 2)), REPORT))
                    .withMessageContaining("belongs to another target");
        }

        assertThat(registry.records).isEqualTo(Map.of("a", 1, "b", 1));
    }

    @Test
    void objectThatARefusedCorrectionWasToDeleteIsNotGivenItsOlderValues(@TempDir Path folder) throws Exception {
        registry.records.put("b", 9);
        registry.records.remove("a");
        registry.refuses = true;
        try (var recovered = new ObjectsBackend(
                registry, registry, ObjectsSettings.defaults(), new FakeContext(ProvenanceTest.MODEL, folder))) {
            recovered.remind(LAB, List.of(Registry.configuration(Map.of("b", 1))));
            recovered.prepareCorrection(LAB);
            assertThatExceptionOfType(BackendRefusedException.class)
                    .isThrownBy(() -> recovered.apply(LAB, Registry.configuration(Map.of("a", 1))));

            Rounds.run(recovered);
            assertThat(registry.records).isEqualTo(Map.of("b", 9));

            registry.refuses = false;
            recovered.apply(LAB, Registry.configuration(Map.of("a", 1)));
            assertThat(registry.records).isEqualTo(Map.of("a", 1));
        }
    }

    @Test
    void systemThatSomebodyHasEmptiedGetsOnlyTheNextChange() throws BackendException {
        registry.records.remove("a");
        Rounds.run(backend);
        registry.records.remove("b");

        apply(Map.of("a", 1, "b", 1, "c", 1));

        assertThat(registry.records).isEqualTo(Map.of("c", 1));
    }

    @Test
    void eachDeletionIsAnEffectButAnUndoReleasesWhatSomebodyElseHasMade() throws BackendException {
        registry.records.putAll(Map.of("theirs", 7, "same", 1));
        Map<String, Integer> all = Map.of("a", 1, "b", 1, "theirs", 1, "same", 1);
        TakeOvers.apply(backend, LAB, Registry.configuration(all), REPORT);
        EffectAnalyzer analyzer = backend.effectAnalyzer().orElseThrow();

        assertThat(analyzer.effects(LAB, Registry.configuration(all), Registry.configuration(Map.of()), false))
                .map(effect -> effect.path().toString())
                .containsExactly("/record[name=a]", "/record[name=b]", "/record[name=same]", "/record[name=theirs]");
        assertThat(analyzer.effects(LAB, Registry.configuration(all), Registry.configuration(Map.of()), true))
                .map(effect -> effect.path().toString())
                .containsExactly("/record[name=a]", "/record[name=b]");
    }

    @Test
    void recordOfSomebodyElseIsNotWrittenWithoutConsentAndHoldsUpNoOther() {
        registry.records.put("theirs", 7);

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> apply(Map.of("a", 2, "b", 1, "theirs", 1)))
                .withMessageContainingAll("'theirs'", "--correct --allow-effects take-over");

        assertThat(registry.records).isEqualTo(Map.of("a", 2, "b", 1, "theirs", 7));
    }

    @Test
    void deletingTheEntryEndsTheWait() throws BackendException {
        registry.records.remove("a");
        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(() -> apply(Map.of("a", 2, "b", 1)));

        apply(Map.of("b", 1));

        assertThat(registry.records).isEqualTo(Map.of("b", 1));
    }

    @Test
    void objectIsSentAgainAfterItsDeletionGotNoAnswer() throws BackendException {
        registry.losesAnswer = true;
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> apply(Map.of("b", 1)));

        apply(Map.of("a", 1, "b", 1));

        assertThat(registry.records).containsEntry("a", 1);
    }

    @Test
    void updateWaitsForARead() throws BackendException {
        registry.records.remove("a");
        registry.failsReads = true;

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> apply(Map.of("a", 2, "b", 1)))
                .withMessageContaining("waits until the system can be read");

        assertThat(registry.records).isEqualTo(Map.of("b", 1));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "9, true"})
    void objectThatAppearsAfterALostRequestIsDeletedOnlyIfItIsAsThatHadIt(int value, boolean stays)
            throws BackendException {
        registry.losesAnswer = true;
        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> apply(Map.of("a", 1, "b", 1, "c", 1)));
        apply(Map.of("a", 1, "b", 1));
        registry.records.put("c", value);

        backend.resumeWithoutThreads(Map.of()).run();

        assertThat(registry.records.containsKey("c")).isEqualTo(stays);
    }

    @Test
    void previewNamesTheValuesThatADeletionAndATakeoverDestroy() {
        registry.records.putAll(Map.of("a", 8, "c", 9));

        assertThat(preview(Map.of("b", 1, "c", 1)).text())
                .contains("delete record 'a'", "/value = 8", "update record 'c'", "/value = 9");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"imsis": ["1"], "rate": 5}      | true
            {"imsis": ["1", "2"]}            | true
            {"imsis": ["1", "3"], "rate": 5} | false
            {"imsis": ["1"], "rate": 6}      | false
            {"imsis": [], "other": 0}        | false
            """)
    void updateThatOnlyRemovesNeverWaits(String wanted, boolean onlyRemoves) throws IOException {
        var json = new ObjectMapper();

        assertThat(registry.onlyRemoves(
                        json.readTree("{\"imsis\": [\"1\", \"2\"], \"rate\": 5}"), json.readTree(wanted)))
                .isEqualTo(onlyRemoves);
    }

    private void apply(Map<String, Integer> records) throws BackendException {
        backend.apply(LAB, Registry.configuration(records), REPORT);
    }

    private Preview preview(Map<String, Integer> records) {
        return backend.preview(LAB, Registry.configuration(records), REPORT).getFirst();
    }
}
