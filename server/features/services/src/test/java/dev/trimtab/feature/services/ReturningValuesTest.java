package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.ADMIN;
import static dev.trimtab.feature.services.Lab.ALICE;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Values that were away for a time come back as they were. Each test begins with an ACL entry that the instance shares with a person. */
class ReturningValuesTest {
    private static final String ACL = "[{'name':'x'},{'name':'acme-a'},{'name':'y'},{'name':'z'}]";
    private static final String ENTRY = "/acl[name=acme-a]";
    private static final Operation ADOPT = put("acme", "/net[name=a]/service/adopt", "true");
    private static final Operation SUSPEND = put("acme", "/net[name=a]/service/mode", "'suspended'");
    private static final Operation RESUME = delete("acme", "/net[name=a]/service/mode");

    private final Lab lab = new Lab();

    @BeforeEach
    void share() {
        lab.commit(put("core", "/acl", ACL));
        lab.commit(net("a", "{'vlan':10,'filtered':true}"));
    }

    @AfterEach
    void claimsAreThoseOfAFullRendering() {
        try (lab) {
            lab.assertAsRenderedInFull();
        }
    }

    @Test
    void entryThatLeavesAFileKeepsItsPosition() {
        lab.commit(ADMIN.as(Source.GIT), ADOPT, delete("core", ENTRY));

        assertThat(lab.get("core", "/acl")).isEqualTo(ACL);
    }

    @Test
    void endOfAnOverrideRestoresThePosition() {
        lab.commit(delete("core", ENTRY)); // the check of ownership is the platform's
        lab.commit(delete("core", "/acl[name=y]"));
        lab.restart();

        var always = new Operation.Condition(0, (_, _, _) -> Optional.empty());
        lab.commit(ADMIN.as(Source.RENDERER), new Operation.Require(new TargetId("core"), Path.parse(ENTRY), always));

        assertThat(lab.get("core", "/acl")).isEqualTo(ACL.replace("{'name':'y'},", ""));
    }

    @Test
    void resumingRestoresPositionsAndWhatWasAdopted() {
        lab.commit(ADOPT);
        lab.commit(ALICE, SUSPEND);
        lab.commit(put("acme", "/net[name=a]/mtu", "1400"));
        lab.restart();

        lab.commit(ALICE, RESUME);
        assertThat(lab.get("core", "/acl")).isEqualTo(ACL);

        lab.commit(delete("acme", "/net[name=a]/service"));
        lab.commit(delete("acme", "/net"));
        assertThat(lab.get("core", "/")).isEqualTo("{'acl':" + ACL + "}");
    }

    @Test
    void undoOfAResumeRemovesAdoptedValuesAgain() {
        lab.commit(ADOPT);
        lab.commit(SUSPEND);

        lab.undo(ALICE, lab.commit(ALICE, RESUME));
        assertThat(lab.get("core", ENTRY)).isEmpty();

        lab.commit(RESUME);
        assertThat(lab.get("core", "/acl")).isEqualTo(ACL);
        assertThat(lab.claims("core").userOwned()).hasSize(1);
    }

    @Test
    void resumingLeavesAnEntryWhereAPersonHasPutIt() {
        String moved = "[{'name':'acme-a'},{'name':'x'}]";
        lab.commit(ADOPT);
        lab.commit(SUSPEND);
        lab.commit(put("core", "/acl", moved));

        lab.commit(RESUME);

        assertThat(lab.get("core", "/acl")).isEqualTo(moved);
    }

    @Test
    void entryThatStaysForAPersonKeepsWhatItsKeyRefersTo() {
        lab.commit(Lab.service(
                "net",
                Lab.HEAD
                        + "  - {name: r, target: core, path: '/policy[name=p]', value: {config: {name: p, text: t}}}"));
        lab.commit(put("core", "/policy[name=p]/config/note", "'n'"));
        String whole = lab.get("core", "/policy");

        lab.commit(SUSPEND);
        assertThat(lab.get("core", "/policy")).contains("'note':'n'").doesNotContain("text");

        lab.commit(RESUME);
        assertThat(lab.get("core", "/policy")).isEqualTo(whole);
    }
}
