package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.ADMIN;
import static dev.trimtab.feature.services.Lab.ALICE;
import static dev.trimtab.feature.services.Lab.GREG;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Operation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharingTest {
    private static final String VLAN = "/vlan[id=10]";
    private static final String MTU = VLAN + "/mtu";
    private static final String BY_HAND = "{'id':10,'kind':'service','mtu':1500}";
    private static final Operation A = net("a", "{'vlan':10,'mtu':1500}");
    private static final Operation DELETE_A = delete("acme", "/net[name=a]");

    private final Lab lab = new Lab();

    @AfterEach
    void claimsAreThoseOfAFullRendering() {
        try (lab) {
            lab.assertAsRenderedInFull();
        }
    }

    @Test
    void equalValuesGoWithTheLastOwner() {
        assertThat(lab.commit(ALICE, A).hidden()).hasSize(1);
        lab.commit(GREG, put("globex", "/net[name=b]", "{'vlan':10,'mtu':1500}"));

        lab.commit(ALICE, DELETE_A);
        assertThat(lab.get("core", VLAN)).isEqualTo(BY_HAND);
        lab.commit(GREG, delete("globex", "/net"));
        assertThat(lab.get("core", "/")).isEqualTo("{}");
    }

    @Test
    void differentValuesNameBothOwnersAsFarAsTheCallerMayRead() {
        lab.commit(A);
        Operation other = put("globex", "/net[name=b]", "{'vlan':10,'mtu':9000}");

        assertThat(lab.refusal(other))
                .contains(MTU, "/net[name=a] of target acme", "/net[name=b] of target globex", "1500", "9000");
        assertThat(lab.refusal(GREG, other))
                .contains("/net[name=b]", "may not see")
                .doesNotContain("acme", "1500", "core");
    }

    @Test
    void theHigherPriorityWinsUntilItGoes() {
        lab.commit(A, net("b", "{'vlan':10,'mtu':9000,'priority':1}"));
        assertThat(lab.get("core", MTU)).isEqualTo("9000");

        lab.commit(delete("acme", "/net[name=b]"));
        assertThat(lab.get("core", MTU)).isEqualTo("1500");
    }

    @Test
    void whatAPersonHadSetStaysAlsoAfterARestart() {
        lab.commit(put("core", VLAN, "{'kind':'service'}"));
        lab.commit(A);
        lab.restart();
        lab.commit(DELETE_A);

        assertThat(lab.get("core", VLAN)).isEqualTo("{'id':10,'kind':'service'}");
        assertThat(lab.store.records("services/")).isEmpty();
    }

    @Test
    void aPersonsValueIsNeverOverruledButCanBeGivenUp() {
        lab.commit(put("core", VLAN, BY_HAND));
        Operation larger = net("a", "{'vlan':10,'mtu':9000,'priority':9}");
        assertThat(lab.refusal(larger)).contains("a person has set '1500'");
        lab.commit(A);
        assertThat(lab.refusal(larger)).contains("a person has set '1500'");

        CommitResult both = lab.commit(larger, delete("core", MTU));
        assertThat(lab.get("core", MTU)).isEqualTo("9000");
        lab.undo(ADMIN, both);
        lab.commit(DELETE_A);
        assertThat(lab.get("core", VLAN)).isEqualTo(BY_HAND);
    }

    @Test
    void aValueThatAPersonAddedIsNotDeletedWithTheEntry() {
        lab.commit(A);
        lab.commit(put("core", VLAN + "/note", "'mine'"));

        assertThat(lab.refusal(DELETE_A)).contains("values that a person or a loop has set");
        assertThat(lab.refusal(ALICE, DELETE_A))
                .contains("somebody has added values")
                .doesNotContain("core");
        lab.commit(DELETE_A, delete("core", VLAN + "/note"));
        assertThat(lab.get("core", "/")).isEqualTo("{}");
    }

    @Test
    void adoptedValuesChangeAndGoWithTheInstance() {
        lab.commit(put("core", VLAN, BY_HAND));
        Operation adopting = net("a", "{'vlan':10,'mtu':1500,'service':{'adopt':true}}");
        assertThat(lab.refusal(ALICE, adopting)).contains("cannot adopt");

        lab.undo(ADMIN, lab.commit(adopting));
        assertThat(lab.get("core", VLAN)).isEqualTo(BY_HAND);

        lab.commit(adopting);
        lab.commit(ALICE, put("acme", "/net[name=a]/mtu", "9000"));
        assertThat(lab.get("core", MTU)).isEqualTo("9000");
        lab.commit(ALICE, DELETE_A);
        assertThat(lab.get("core", "/")).isEqualTo("{}");
    }

    @Test
    void aSuspendedInstanceHasNoOutputAndADetachedOneLeavesIt() {
        String mode = "/net[name=a]/service/mode";
        lab.commit(A);
        lab.commit(ALICE, put("acme", mode, "'suspended'"));
        assertThat(lab.get("core", "/")).isEqualTo("{}");
        lab.commit(ALICE, delete("acme", mode));

        assertThat(lab.refusal(ALICE, put("acme", mode, "'detached'"))).contains("cannot adopt or detach");
        lab.commit(put("acme", mode, "'detached'"));
        lab.commit(DELETE_A);
        assertThat(lab.get("core", VLAN)).isEqualTo(BY_HAND);
        assertThat(lab.claims("core").isEmpty()).isTrue();
    }

    @Test
    void anUndoNeedsRightsOnTheInstanceAndLeavesWhatOthersShare() {
        CommitResult first = lab.commit(ALICE, A);
        lab.commit(net("b", "{'vlan':10}"));

        lab.undo(ALICE, first);
        assertThat(lab.get("core", VLAN)).isEqualTo("{'id':10,'kind':'service'}");
    }

    @Test
    void anUndoRestoresWhatWasAdopted() {
        lab.commit(put("core", VLAN, BY_HAND));
        CommitResult adoption = lab.commit(net("a", "{'vlan':10,'mtu':1500,'service':{'adopt':true}}"));
        CommitResult deletion = lab.commit(ALICE, DELETE_A);
        lab.restart();

        lab.undo(ALICE, deletion);
        lab.undo(ADMIN, adoption);
        assertThat(lab.get("core", VLAN)).isEqualTo(BY_HAND);
    }

    @Test
    void anAdoptedValueIsNotGivenBackWhileItIsOverruled() {
        Operation giveBack = delete("acme", "/net[name=a]/service");
        lab.commit(put("core", VLAN, BY_HAND));
        lab.commit(net("a", "{'vlan':10,'mtu':1500,'service':{'adopt':true}}"));
        lab.commit(net("b", "{'vlan':10,'mtu':9000,'priority':1}"));
        assertThat(lab.refusal(giveBack)).contains("/net[name=b]", "a person has set '1500'");

        lab.commit(delete("acme", "/net[name=b]"));
        lab.commit(giveBack);
        lab.commit(DELETE_A);
        assertThat(lab.get("core", VLAN)).isEqualTo(BY_HAND);
    }

    @Test
    void constraintsStillHoldAfterAChangeOfOwnersAlone() {
        Operation duplicate = put("core", "/lag[name=b]/number", "1");
        lab.commit(A, put("core", "/lag[name=a]/number", "1"));
        lab.commit(net("b", "{'vlan':10}"));

        assertThat(lab.refusal(duplicate)).contains("unique");
        lab.restart();
        assertThat(lab.refusal(duplicate)).contains("unique");
    }

    @Test
    void anOverridingValueIsNotDeletedWithTheInstance() {
        lab.commit(A);
        CommitResult override = lab.commit(put("core", MTU, "9000")); // the check of ownership is the platform's
        assertThat(lab.refusal(ALICE, DELETE_A)).contains("is overridden");

        lab.undo(ADMIN, override);
        lab.commit(ALICE, DELETE_A);
        assertThat(lab.get("core", "/")).isEqualTo("{}");
    }

    @Test
    void anUndoTakesDetachedValuesBackUnlessTheyHaveChanged() {
        lab.commit(A);
        CommitResult detaching = lab.commit(put("acme", "/net[name=a]/service/mode", "'detached'"));
        CommitResult edit = lab.commit(put("core", MTU, "9000"));
        assertThatThrownBy(() -> lab.undo(ADMIN, detaching)).hasMessageContaining("a person has set");
        lab.undo(ADMIN, edit);
        assertThatThrownBy(() -> lab.undo(ALICE, detaching)).hasMessageContaining("cannot adopt or detach");

        lab.undo(ADMIN, detaching);
        lab.commit(ALICE, DELETE_A);
        assertThat(lab.get("core", "/")).isEqualTo("{}");
    }

    @Test
    void anUndoRestoresPositionsInOrderedLists() {
        String byHand = "[{'name':'x'},{'name':'acme-b'},{'name':'y'},{'name':'acme-a'},{'name':'z'}]";
        String adopting = "{'vlan':10,'filtered':true,'service':{'adopt':true}}";
        lab.commit(put("core", "/acl", byHand));
        CommitResult adoption = lab.commit(net("a", adopting), net("b", adopting));
        String adopted = lab.get("core", "/acl");

        lab.undo(ALICE, lab.commit(ALICE, delete("acme", "/net")));
        assertThat(lab.get("core", "/acl")).isEqualTo(adopted).isNotEqualTo(byHand);
        lab.undo(ADMIN, adoption);
        assertThat(lab.get("core", "/acl")).isEqualTo(byHand);
    }

    @Test
    void anUndoDoesNotBringOutputBackAsAPersons() {
        lab.commit(A, put("sw1", "/port[name=p]", "{'trunk':true,'tagged':[5]}"));
        lab.undo(ADMIN, lab.commit(delete("sw1", "/port[name=p]")));
        lab.undo(ADMIN, lab.commit(delete("system", "/system/targets/target[name=sw1]")));
        assertThat(lab.get("sw1", "/port[name=p]/tagged")).contains("5", "10");

        lab.commit(DELETE_A);
        assertThat(lab.get("sw1", "/port[name=p]/tagged")).isEqualTo("[5]");
    }

    @Test
    void authorOfAConfirmedCommitCancelsAllOfIt() {
        lab.transactions.commit(new Command(ALICE, List.of(A)).awaiting(new Confirmation("c", Duration.ofHours(1))));
        assertThat(lab.get("core", "/")).isNotEqualTo("{}");

        lab.transactions.confirmedCommits().cancel(ALICE, "c", null);
        assertThat(lab.get("core", "/")).isEqualTo("{}");
        assertThat(lab.get("acme", "/")).isEqualTo("{}");
    }
}
