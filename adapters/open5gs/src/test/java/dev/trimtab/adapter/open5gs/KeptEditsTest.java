package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.fixtures.open5gs.Operator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the drift policy report, an undo loses nothing that others have edited. */
class KeptEditsTest extends DatabaseFixture {
    @BeforeEach
    void plant() {
        acme.clear();
        subscribers.insertMany(List.of(Operator.subscriber(1), Operator.subscriber(2)));
        subscribers.updateMany(Filters.empty(), Updates.push("slice.0.session", Operator.session("admin")));
    }

    private void report() throws BackendException {
        report(false);
    }

    private void report(boolean isUndo) throws BackendException {
        adapter.apply(
                ACME, acme.configuration(), new ChangeInfo(Optional.empty(), isUndo, false, 0, Set.of(), true, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"k", "opc", "amf"})
    void documentWithOtherKeysIsDeletedOnlyAfterAnImport(String field) throws Exception {
        importAll();
        edit(1, Updates.set("security." + field, "22".repeat(field.equals("amf") ? 2 : 16)));
        List<String> edited = documents();
        var active = acme.json().deepCopy();
        acme.at("/sim-card/0").put(CardTranslation.STATUS, "retired");
        assertThatThrownBy(this::report).hasMessageContaining("other keys");
        assertThat(documents().getFirst()).contains(SubscriberDocument.SUSPENDED + Operator.imsi(1));
        acme.replace(active);
        report(true);
        assertThat(documents()).isEqualTo(edited);

        importAll();
        assertThat(documents()).isEqualTo(edited);
        acme.at("/sim-card/0").put(CardTranslation.STATUS, "retired");
        report();
        assertThat(documents()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void undoOfARetirementKeepsEditedPhoneNumbers(int count) throws Exception {
        edit(1, Updates.set("msisdn", List.of("491701", "491702")));
        importAll();
        List<String> numbers = List.of("555", "556").subList(0, count);
        edit(1, Updates.set("msisdn", numbers));
        var active = acme.json().deepCopy();
        acme.at("/sim-card/0").put(CardTranslation.STATUS, "retired");
        report();
        acme.replace(active);
        report(true);

        assertThat(subscribers.countDocuments(
                        Filters.and(Filters.eq("imsi", Operator.imsi(1)), Filters.eq("msisdn", numbers))))
                .isOne();
        assertThat(drift()).hasSize(1);
        correct();
        assertThat(drift()).isEmpty();
    }

    @Test
    void sessionsKeepTheirRatesWhenTheGroupWithAnEditedTotalComesBack() throws Exception {
        importAll();
        edit(1, Updates.push("slice.0.session", Operator.session("mms")));
        edit(1, Updates.set("ambr.downlink", BsonDocument.parse("{value: 7, unit: 2}")));
        List<String> edited = documents();
        var before = acme.json().deepCopy();
        acme.at("/device-group/0").remove("device");
        report();
        acme.replace(before);
        report(true);

        assertThat(documents()).isEqualTo(edited);
    }
}
