package dev.trimtab.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.Source;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log stores a lineage as text, so that text never changes. */
final class LineageTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "undo=0",
                "import=",
                "undo=7 import=r1",
                "undo=0 back-to=3",
                "verified=true",
                "allows=delete unexamined=true"
            })
    void storedTextIsWrittenAsItWasRead(String text) {
        assertThat(Lineage.parse(text).text()).isEqualTo(text);
    }

    @Test
    void everyMemberHasItsPlaceInTheText() {
        Lineage all = Lineage.backTo(new Revision(3))
                .merging(Set.of(Path.parse("/vlans")))
                .keepingDrift(Source.COMPENSATION)
                .verified()
                .timed()
                .with(Consent.of(DestructiveEffect.Kind.DELETE), true);

        assertThat(all.text())
                .isEqualTo(
                        "undo=0 back-to=3 timed=true verified=true keeps-drift=true automatic=true allows=delete unexamined=true merged=%2Fvlans");
        assertThat(Lineage.parse(all.text())).isEqualTo(all);
    }
}
