package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.adapter.kit.entries.Shelf.LAB;
import static dev.trimtab.adapter.kit.entries.Shelf.OTHER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the engine does over time, and after failures. The contract on a whole server has the everyday cases. */
class EntryEngineTest {
    private static final String A = "{'name':'a','size':1}";
    private static final String B = "{'name':'b','size':2}";

    private Shelf shelf;

    @BeforeEach
    void start(@TempDir java.nio.file.Path folder) throws IOException {
        shelf = new Shelf(folder);
        shelf.start(shelf.boxes());
    }

    @AfterEach
    void stop() {
        shelf.close();
    }

    private void assertUnfinished(String boxes) {
        assertThatThrownBy(() -> shelf.apply(boxes))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.isUnfinished()).isTrue());
    }

    private void pass(int seconds) {
        shelf.now = shelf.now.plusSeconds(seconds);
    }

    @Test
    void entryThatIsListedLateIsWrittenOnceAndIsDeletedWhenItAppears() throws Exception {
        shelf.onWrite = (_, _) -> {};
        assertUnfinished(A);
        assertUnfinished(A);
        assertUnfinished("");

        shelf.plant(A);
        shelf.apply("");

        assertThat(shelf.calls).containsExactly("write a", "delete a");
    }

    @Test
    void comparisonDoesNotForgetAnEntryThatIsNotListedYet() throws Exception {
        shelf.onWrite = (_, _) -> {};
        assertUnfinished(A);

        shelf.backend.prepareAutomaticCorrection(LAB);
        assertUnfinished("");

        shelf.plant(A);
        shelf.apply("");
        assertThat(shelf.calls).containsExactly("write a", "delete a");
    }

    @Test
    void entryThatIsListedLateInAnotherSpellingStaysTheAdaptersOwn() throws Exception {
        shelf.onWrite = (_, _) -> {};
        assertUnfinished(A);
        shelf.plant("{'name':'a','size':7}");

        shelf.apply(A);
        shelf.apply("");

        assertThat(shelf.calls).containsExactly("write a", "delete a");
    }

    @Test
    void entryThatIsNeverListedIsRefusedInTheEnd() throws Exception {
        shelf.onWrite = (_, _) -> {};
        assertUnfinished(A);
        pass(121);

        assertThatThrownBy(() -> shelf.apply(A))
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining("has not listed it");
        assertThatThrownBy(() -> shelf.apply(A)).hasMessageContaining("has not listed it");

        shelf.apply("");
        assertThat(shelf.calls).containsExactly("write a");
    }

    @Test
    void entryIsWrittenAgainOnlyAfterItsLateDeletion() throws Exception {
        shelf.apply(A);
        shelf.onDelete = (_, _) -> {};
        assertUnfinished("");
        assertUnfinished("");
        assertUnfinished(A);

        shelf.boxes.clear();
        shelf.apply(A);

        assertThat(shelf.calls).containsExactly("write a", "delete a", "write a");
    }

    @Test
    void ignoredUpdateDiffersAfterAWhileAndIsNotRepeated() throws Exception {
        String larger = "{'name':'a','size':5}";
        shelf.apply(A);
        shelf.onWrite = (_, _) -> {};
        assertUnfinished(larger);
        pass(31);
        shelf.apply(larger);

        shelf.start(shelf.boxes());
        shelf.apply(larger);
        shelf.check();
        shelf.backend.prepareAutomaticCorrection(LAB);
        shelf.apply(larger);

        assertThat(shelf.calls).hasSize(2);
        assertThat(shelf.backend.remarks(LAB))
                .singleElement()
                .matches(Remark::isReadBack)
                .extracting(Remark::path)
                .hasToString("/box[name=a]/size");
        assertThat(shelf.drift(larger)).containsExactly("/box[name=a]/size 1");
        assertThat(shelf.backend.state(LAB)).contains("stored-otherwise");
        shelf.backend.prepareCorrection(LAB);
        shelf.apply(larger);
        assertThat(shelf.calls).hasSize(3);
    }

    @Test
    void hashOfASecretCountsAsThatSecretAfterARestartAndAnotherHashIsDrift() throws Exception {
        String locked = "{'name':'a','password':'sesame'}";
        shelf.onWrite = (_, box) -> shelf.boxes.put("a", box.put("password", "hash" + shelf.calls.size()));
        shelf.apply(locked);
        shelf.start(shelf.boxes());
        shelf.apply(locked);
        shelf.check();
        assertThat(shelf.calls).hasSize(1);
        assertThat(shelf.drift(locked)).isEmpty();
        assertThat(shelf.backend.remarks(LAB)).isEmpty();

        shelf.box("a").put("password", "theirs");
        shelf.check();
        shelf.check();

        assertThat(shelf.calls).hasSize(2);
        assertThat(shelf.drift(locked)).isEmpty();
        assertThat(shelf.backend.state(LAB)).doesNotContain("alarm");
    }

    @Test
    void refusedChangeOfALockedEntryWithASecretStopsNoOtherEntry() throws Exception {
        shelf.onWrite = (_, box) -> shelf.boxes.put(box.path("name").asText(), box.without("password"));
        shelf.apply("{'name':'b','password':'old'}");
        Entries.Write open = shelf.onWrite;
        shelf.onWrite = (call, box) -> {
            if (box.path("name").asText().equals("b")) {
                throw new BackendRefusedException("locked");
            }
            open.send(call, box);
        };

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> shelf.apply(A + ",{'name':'b','password':'new'},{'name':'c'}"))
                    .hasMessage("/box[name=b]: locked; the other objects are applied");
        }

        assertThat(shelf.calls).containsExactly("write b", "write a", "write b", "write c", "write b");
        assertThat(shelf.backend.remarks(LAB)).extracting(Remark::message).containsExactly("locked");
    }

    @Test
    void secretIsWrittenBackAfterAWriteWithoutAnAnswer() throws Exception {
        String old = "{'name':'a','password':'old'}";
        shelf.onWrite = (_, box) -> shelf.boxes.put("a", box.without("password"));
        shelf.apply(old);
        Entries.Write answering = shelf.onWrite;
        shelf.onWrite = (_, _) -> {
            throw new BackendUnavailableException("no answer", new IOException());
        };
        assertThatThrownBy(() -> shelf.apply("{'name':'a','password':'new'}"))
                .isInstanceOf(BackendUnavailableException.class);
        shelf.onWrite = answering;

        shelf.apply(old);

        assertThat(shelf.calls).hasSize(3);
    }

    @Test
    void pausesBetweenRepairsGrowWhileTheyAreUndoneAndTheAlarmEndsWithThat() throws Exception {
        shelf.apply(A);
        List<Integer> repairs = new ArrayList<>();
        for (int second = 0; second < 240; second += 5, pass(5)) {
            shelf.plant("{'name':'a','size':9}");
            int before = shelf.calls.size();
            shelf.check();
            if (shelf.calls.size() > before) {
                repairs.add(second);
            }
        }
        assertThat(repairs).containsExactly(0, 5, 65, 185);
        assertThat(shelf.backend.state(LAB)).contains("repair-undone");

        shelf.plant(A);
        shelf.check();

        assertThat(shelf.backend.state(LAB)).doesNotContain("alarm");
    }

    @Test
    void systemThatAsksToTryLaterGetsNoCallUntilThen() throws Exception {
        Entries.Write taking = shelf.onWrite;
        shelf.onWrite = (_, _) -> {
            throw BackendUnavailableException.later("429", Duration.ofSeconds(7));
        };
        assertUnfinished(A);
        shelf.onWrite = taking;
        int listings = shelf.listings.get();
        pass(6);
        assertUnfinished(A);
        shelf.check();
        assertThat(shelf.listings).hasValue(listings);

        pass(1);
        shelf.apply(A);

        assertThat(shelf.boxes).containsOnlyKeys("a");
    }

    @Test
    void entryOfSomebodyElseNeedsConsentAndIsReleased() throws Exception {
        shelf.plant("{'name':'a','size':9,'id':4}");
        assertThatThrownBy(() -> shelf.apply(A)).hasMessageContaining("somebody else has made it");
        assertThat(shelf.drift(A)).singleElement().asString().doesNotContain("9");

        shelf.backend.apply(LAB, shelf.of(A), ChangeInfo.NONE.takingOver(shelf.effects("", A)));
        assertThat(shelf.effects(A, "")).isEmpty();
        assertThat(shelf.backend.forecast(LAB, shelf.of(A), shelf.of(""), false).warnings())
                .containsExactly("/box[name=a] stays in the system, because the adapter has not created it");
        shelf.apply("");

        assertThat(shelf.calls).containsExactly("write a");
    }

    @Test
    void removalOfAnEntryThatTheServerHasHeldBackIsNoDeletion() {
        shelf.plant(A);
        assertThat(shelf.effects("", A))
                .extracting(DestructiveEffect::kind)
                .containsExactly(DestructiveEffect.Kind.TAKE_OVER);

        assertThat(shelf.effects(A, "")).isEmpty();
    }

    @Test
    void oneReadServesAllTargetsAndAReadOfOneEntryServesAChange() throws Exception {
        shelf.start(shelf.boxes()
                .withReadOfOne((_, keys) ->
                        Optional.ofNullable(shelf.boxes.get(keys.path("name").asText()))));
        for (int i = 0; i < 20; i++) {
            shelf.backend.apply(new TargetId("t" + i), shelf.of("{'name':'n" + i + "'}"));
        }
        int listings = shelf.listings.get();
        for (int i = 0; i < 20; i++) {
            shelf.backend.apply(new TargetId("t" + i), shelf.of("{'name':'n" + i + "','size':3}"));
        }
        assertThat(shelf.listings).hasValue(listings).hasValueLessThan(3);

        shelf.check();

        assertThat(shelf.listings).hasValue(listings + 1);
    }

    @Test
    void entriesAreWrittenInTheirOrderAndSortedAmongThoseOfOthers() throws Exception {
        shelf.start(shelf.boxes().withOrder((_, boxes) -> {
            shelf.calls.add("sort");
            boxes.forEach(box -> shelf.boxes.put(
                    box.path("name").asText(),
                    shelf.boxes.remove(box.path("name").asText())));
        }));
        shelf.plant("{'name':'theirs'}");
        shelf.report(B + "," + A);
        shelf.report(A + "," + B);
        assertThat(shelf.calls).containsExactly("write b", "write a", "sort");

        shelf.boxes.put("a", shelf.boxes.remove("a"));
        shelf.check();

        assertThat(shelf.boxes.keySet()).containsExactly("theirs", "b", "a");
        assertThat(shelf.drift(A + "," + B)).containsExactly("/ \"another order of the list box\"");
        shelf.apply(A + "," + B);
        shelf.check();
        assertThat(shelf.boxes.keySet()).containsExactly("theirs", "a", "b");
    }

    @Test
    void nestedEntryIsWrittenOnlyIntoTheTargetsOwnParent() throws Exception {
        Map<String, ObjectNode> items = new ConcurrentHashMap<>();
        shelf.start(
                shelf.boxes().restorable(),
                Entries.of(
                        "/shelf:box/item",
                        call -> Stream.ofNullable(
                                        items.get(call.parent().path("name").asText()))
                                .toList(),
                        (call, item) -> items.put(call.parent().path("name").asText(), item),
                        (call, _) -> items.remove(call.parent().path("name").asText())));
        shelf.plant("{'name':'theirs'}");
        String item = "'item':[{'name':'x/y','kind':'\\\\','count':1}]";
        String own = "{'name':'a/b'," + item + "}";

        assertThatThrownBy(() -> shelf.apply(own + ",{'name':'theirs'," + item + "}"))
                .isInstanceOf(BackendRefusedException.class);

        assertThat(items).containsOnlyKeys("a/b");
        assertThat(shelf.box("a/b").has("item")).isFalse();
        assertThat(shelf.effects(own, "")).hasSize(2);
        shelf.apply("");
        assertThat(items).isEmpty();
    }

    @Test
    void normaliserNamesAnEntryForAllTargetsAndKeepsThoseThatWereThereBefore() throws Exception {
        shelf.onWrite = (_, box) -> shelf.boxes.put("a", box.put("name", "a"));
        shelf.apply(A);
        shelf.start(shelf.boxes()
                .withNormalizer(box -> box.put("name", box.path("name").asText().toLowerCase(Locale.ROOT))));
        String upper = A.replace("'a'", "'A'");

        shelf.apply(upper);
        shelf.check();

        assertThat(shelf.calls).hasSize(1);
        assertThatThrownBy(() -> shelf.backend.apply(OTHER, shelf.of(A)))
                .hasMessageContaining("belongs to another target");
        assertThat(shelf.backend
                        .inspector()
                        .orElseThrow()
                        .discover(OTHER, shelf.configuration("{}").json())
                        .configuration())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void renamedListKeepsItsEntriesWhicheverComesFirst(boolean isMigratedFirst) throws Exception {
        Configuration crates = shelf.configuration("{'shelf:crate':[" + A + "]}");
        shelf.apply(A);
        if (isMigratedFirst) {
            shelf.use(Shelf.RENAMED);
            assertThatThrownBy(() -> shelf.backend.apply(LAB, crates)).hasMessageContaining("which its model lacks");
            shelf.start(shelf.entries("/shelf:crate"));
        } else {
            shelf.start(shelf.entries("/shelf:crate"));
            assertThatThrownBy(() -> shelf.apply(A)).hasMessageContaining("no longer has functions");
            shelf.check();
            shelf.use(Shelf.RENAMED);
        }

        assertThat(shelf.backend
                        .effectAnalyzer()
                        .orElseThrow()
                        .effects(LAB, crates, crates, false, EffectAnalyzer.Scope.MIGRATION))
                .isEmpty();
        shelf.backend.apply(LAB, crates);
        shelf.backend.apply(LAB, shelf.configuration("{}"));

        assertThat(shelf.calls).containsExactly("write a", "delete a");
    }

    @Test
    void emptiedSystemIsFilledAgainButDeletionsByHandAreOnlyReported() throws Exception {
        shelf.report(A + "," + B);
        shelf.check();
        shelf.boxes.clear();
        shelf.check();
        assertThat(shelf.boxes).containsOnlyKeys("a", "b");

        shelf.boxes.remove("a");
        shelf.check();
        shelf.boxes.remove("b");
        shelf.check();

        assertThat(shelf.boxes).isEmpty();
    }

    @Test
    void systemThatIsEmptiedRightAfterItsSecondEntryIsFilledAgain() throws Exception {
        shelf.report(A);
        shelf.report(A + "," + B);
        shelf.boxes.clear();

        shelf.check();

        assertThat(shelf.boxes).containsOnlyKeys("a", "b");
    }

    @Test
    void onlyEntryOfAnOrderedListStaysDeletedAfterARestart() throws Exception {
        Entries ordered = shelf.boxes().withOrder((_, _) -> {});
        shelf.start(ordered);
        shelf.report(A);
        shelf.boxes.clear();

        shelf.start(ordered);
        shelf.report(A);
        shelf.check();

        assertThat(shelf.boxes).isEmpty();
    }

    @Test
    void entryThatIsStuckTakesNoOtherEntryBack() throws Exception {
        String renewed = "{'name':'a','password':'new'}";
        shelf.onWrite = (_, box) -> shelf.boxes.put(box.path("name").asText(), box);
        shelf.apply("{'name':'a','password':'old'}");
        shelf.onWrite =
                (_, box) -> shelf.boxes.computeIfPresent(box.path("name").asText(), (_, _) -> box);
        assertUnfinished(renewed + "," + B);
        shelf.plant(B);
        shelf.onDelete = (_, _) -> {
            throw new BackendRefusedException("in use");
        };

        assertThatThrownBy(() -> shelf.apply(renewed)).hasMessageContaining("in use");
        shelf.check();

        assertThat(shelf.box("a").path("password").asText()).isEqualTo("new");
        assertThat(shelf.calls).filteredOn("write a"::equals).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Theirs", "theirs.", " theirs", "ｔheirs"})
    void nameThatOnlyRespellsThatOfSomebodyElseIsNotWritten(String name) throws Exception {
        shelf.plant("{'name':'theirs','size':9}");
        String boxes = "{'name':'" + name + "'}";
        shelf.apply("");

        assertThat(shelf.backend.preview(LAB, shelf.of(boxes), ChangeInfo.NONE))
                .singleElement()
                .matches(Preview::isRefusal);
        assertThatThrownBy(() -> shelf.apply(boxes))
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining("normaliser");

        assertThat(shelf.calls).isEmpty();
    }

    @Test
    void entryThatTheSystemStoresUnderAnotherNameIsTakenBackOnceAndRefused() throws Exception {
        shelf.onWrite = (_, box) -> shelf.boxes.put("web", box.put("name", "web"));
        assertUnfinished("{'name':'Web.'}");

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> shelf.apply("{'name':'Web.'}")).hasMessageContaining("stores this entry as 'web'");
        }

        assertThat(shelf.calls).containsExactly("write Web.", "delete web");
        shelf.apply("{'name':'web'}");
        assertThat(shelf.boxes).containsOnlyKeys("web");
    }

    @Test
    void newEntryWaitsWhileAListHasLostAllItsEntries() throws Exception {
        shelf.report(A);
        shelf.boxes.clear();
        assertThatThrownBy(() -> shelf.report(A + "," + B)).hasMessageContaining("is empty");

        shelf.plant(A);
        shelf.plant(B);
        assertThatThrownBy(() -> shelf.report(A + "," + B)).hasMessageContaining("somebody else has made it");

        shelf.check();
        shelf.boxes.clear();
        assertThatThrownBy(() -> shelf.report(A + ",{'name':'c'}")).hasMessageContaining("is empty");
        pass(31);
        shelf.report(A + ",{'name':'c'}");
        assertThat(shelf.calls).containsExactly("write a", "write c");
    }

    @Test
    void changeOfOneLeafKeepsAColleaguesValueOfAnotherWhereDriftIsOnlyReported() throws Exception {
        shelf.report("{'name':'a','size':1,'colour':'red'}");
        shelf.box("a").put("colour", "blue");
        String larger = "{'name':'a','size':2,'colour':'red'}";

        shelf.report(larger);

        assertThat(shelf.box("a").path("size").asInt()).isEqualTo(2);
        assertThat(shelf.drift(larger)).containsExactly("/box[name=a]/colour \"blue\"");
        assertThat(shelf.backend.remarks(LAB)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoredTargetKeepsItsEntriesAndOnlyACorrectionWritesItsSecretAgain(boolean corrects) throws Exception {
        String locked = "{'name':'b','password':'old'}";
        shelf.onWrite = (_, box) -> shelf.boxes.put(box.path("name").asText(), box.without("password"));
        shelf.report(A + "," + locked);
        Map<String, String> backup = shelf.context.storage().read("");
        shelf.report("{'name':'a','size':5}," + locked.replace("old", "new"));
        shelf.close();
        shelf.context.restore(backup);
        shelf.start(shelf.boxes());
        shelf.calls.clear();
        String next = (corrects ? A : "{'name':'a','size':5}") + "," + locked;

        assertThat(shelf.drift(A + "," + locked))
                .satisfiesExactly(
                        one -> assertThat(one).isEqualTo("/box[name=a]/size 5"),
                        one -> assertThat(one).startsWith("/box[name=b]").contains("cannot be read"));
        assertThat(shelf.backend
                        .effectAnalyzer()
                        .orElseThrow()
                        .effects(LAB, shelf.of(next), shelf.of(next), false, EffectAnalyzer.Scope.CORRECTION))
                .isEmpty();
        if (corrects) {
            shelf.backend.prepareCorrection(LAB);
        }
        shelf.report(next);

        assertThat(shelf.calls).isEqualTo(corrects ? List.of("write a", "write b") : List.of());
        assertThat(shelf.drift(next)).isEmpty();
    }

    @Test
    void restoredTargetDoesNotOverwriteTheEntryThatAnotherTargetHasMadeUnderItsNameSince() throws Exception {
        shelf.apply(A);
        shelf.backend.apply(OTHER, shelf.of("{'name':'b'}"));
        Map<String, String> backup = shelf.context.storage().read("");
        shelf.plant("{'name':'a','size':55}");
        shelf.close();
        shelf.context.restore(backup);
        shelf.start(shelf.boxes());
        shelf.calls.clear();

        assertThat(shelf.backend
                        .effectAnalyzer()
                        .orElseThrow()
                        .effects(LAB, shelf.of(A), shelf.of(A), false, EffectAnalyzer.Scope.CORRECTION))
                .extracting(DestructiveEffect::kind)
                .containsExactly(DestructiveEffect.Kind.TAKE_OVER);
        shelf.backend.prepareCorrection(LAB);
        assertThatThrownBy(() -> shelf.report(A)).hasMessageContaining("somebody else has made it");
        assertThat(shelf.calls).isEmpty();
    }

    @Test
    void wordsOfTheSystemThatQuoteAnEntryReachOnlyItsTarget() throws Exception {
        shelf.backend.apply(OTHER, shelf.of("{'name':'theirs','colour':'Mauve'}"));
        shelf.onWrite = (_, _) -> {
            throw new BackendRefusedException("it clashes with the MAUVE one");
        };

        assertThatThrownBy(() -> shelf.apply(A))
                .hasMessageContaining(SharedWords.WITHHELD)
                .hasMessageNotContaining("MAUVE");
        assertThatThrownBy(
                        () -> shelf.backend.apply(OTHER, shelf.of("{'name':'theirs','colour':'Mauve'},{'name':'b'}")))
                .hasMessageContaining("MAUVE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Theirs", "refused"})
    void nestedEntryOfARefusedParentIsNotWritten(String parent) throws Exception {
        List<ObjectNode> items = new ArrayList<>();
        shelf.start(
                shelf.boxes(),
                Entries.of(
                        "/shelf:box/item", _ -> items, (_, item) -> items.add(item), (_, item) -> items.remove(item)));
        shelf.plant("{'name':'theirs'}");
        shelf.onWrite = (_, _) -> {
            throw new BackendRefusedException("it exists");
        };

        assertThatThrownBy(() -> shelf.apply("{'name':'" + parent + "','item':[{'name':'x','kind':'y'}]}"))
                .isInstanceOf(BackendRefusedException.class);

        assertThat(items).isEmpty();
    }

    @Test
    void deletionWaitsWhileAListHasLostAllItsEntriesAndItsUndoWritesNothing() throws Exception {
        String locked = "{'name':'a','password':'p'}";
        shelf.onWrite = (_, box) -> shelf.boxes.put("a", box.without("password"));
        shelf.report(locked);
        for (String next : List.of(locked, "")) {
            shelf.boxes.clear();
            assertThatThrownBy(() -> shelf.report("")).hasMessageContaining("is empty");
            shelf.plant("{'name':'a'}");
            shelf.report(next);
        }

        assertThat(shelf.calls).containsExactly("write a", "delete a");
    }

    @Test
    void updateKeepsWhatOthersHaveSetInLeavesThatAreNotConfigured() throws Exception {
        shelf.apply("{'name':'a','size':1}");
        shelf.box("a").put("colour", "blue").put("password", "hash");

        shelf.apply("{'name':'a'}");

        assertThat(shelf.box("a")).hasToString("{\"name\":\"a\",\"colour\":\"blue\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%sx", "N%.62s"})
    void nameThatMayBeShortenedOrRespelledToAnOwnOneIsNotWritten(String form) throws Exception {
        String name = "n".repeat(63);
        shelf.apply("{'name':'" + name + "'}");

        assertThatThrownBy(() -> shelf.apply("{'name':'" + form.formatted(name) + "'}"))
                .hasMessageContaining("normaliser");

        assertThat(shelf.calls).containsExactly("write " + name);
    }

    @Test
    void laterDeletionDoesNotWaitForARefusedOneEvenIfItIsUnfinishedAtFirst() throws Exception {
        shelf.apply(A + "," + B);
        shelf.onDelete = (_, box) -> {
            if (box.path("name").asText().equals("b")) {
                throw new BackendRefusedException("in use");
            }
            shelf.boxes.remove("a");
        };
        assertThatThrownBy(() -> shelf.apply(A)).hasMessageContaining("in use");
        shelf.onWrite = (_, _) -> {};
        assertUnfinished("{'name':'c'}");
        shelf.plant("{'name':'c'}");

        assertThatThrownBy(() -> shelf.apply("{'name':'c'}")).hasMessageContaining("in use");

        assertThat(shelf.boxes).containsOnlyKeys("b", "c");
    }

    @Test
    void stateIsKeptApartAndNumbersMayBeText() throws Exception {
        shelf.onWrite = (_, box) -> shelf.boxes.put("a", box.put("size", "1").put("used", "77"));
        shelf.backend.apply(LAB, shelf.configuration("{'shelf:label':'x','shelf:box':[" + A + "]}"));
        shelf.check();

        assertThat(shelf.backend.state(LAB)).contains("\"shelf:box\":[{\"name\":\"a\",\"used\":77}]");
        assertThat(shelf.drift(A)).isEmpty();
        assertThat(shelf.backend.remarks(LAB))
                .extracting(Remark::path)
                .map(Object::toString)
                .containsExactly("/label");
    }

    @Test
    void readWithoutAKeyIsNeverTakenForAnEmptyList() throws Exception {
        shelf.apply(A);
        shelf.box("a").remove("name");

        assertThatThrownBy(() -> shelf.apply(""))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("without its key 'name'");
        shelf.check();

        assertThat(shelf.calls).hasSize(1);
    }
}
