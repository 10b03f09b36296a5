package dev.trimtab.feature.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.ProviderAccount;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.approvals.policy.AdmissionPolicy;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest.Status;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who counts as a second person with single sign-on. */
final class SamePersonTest {
    private static final Principal ADA = principal("ada", "1", true);
    private static final Principal ADA_WITHOUT_NAME = principal("1", "1", true);
    private static final Principal ADA_RENAMED = principal("ada@example.org", "1", true);
    private static final Principal BEN = principal("ben", "2", true);
    private static final Principal PROGRAM = principal("pipeline", "3", false);
    private static RestFixture server;
    private static ChangeRequests requests;

    @BeforeAll
    static void start(@TempDir java.nio.file.Path folder) {
        server = new RestFixture(
                folder,
                List.of(platform -> new ApprovalsFeature(
                        platform.kernel(),
                        platform.changeRequests(),
                        platform.base().identities().people(),
                        new AdmissionPolicy(platform.kernel().targets(), Optional.empty()))));
        server.put(
                "/system/v1.0.x/system/system/approvals/rule/all", "{'target':['probe'],'approver-group':['writers']}");
        requests = server.platform.changeRequests();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Principal principal(String name, String subject, boolean isPerson) {
        return new Principal(name, Set.of("writers"), "oidc")
                .with(new ProviderAccount("https://login.example.org", subject, isPerson));
    }

    private static String request(Principal author, String thing) {
        var edit = new Edit.Put(Path.parse("/things/thing[name=" + thing + "]"), "{}", null);
        return requests.filing()
                .request(new Command(author, List.of(Operation.of(new TargetId("probe"), edit))))
                .request()
                .id();
    }

    private static Status approve(Principal principal, String id) {
        return requests.decide(principal, id, true, "").status();
    }

    @Test
    void authorCannotApproveUnderAnotherNameOrAccountOrAsAProgram() {
        String id = request(ADA, "own");

        for (Principal same : List.of(ADA_WITHOUT_NAME, ADA_RENAMED, principal("ada", "9", true))) {
            assertThatThrownBy(() -> approve(same, id)).hasMessageEndingWith("has made it");
        }
        assertThatThrownBy(() -> approve(PROGRAM, id)).hasMessageEndingWith("is not signed in as a person");
        assertThat(approve(BEN, id)).isEqualTo(Status.APPROVED);
    }

    @Test
    void programNeedsTwoPeopleAndTwoNamesAreOnePerson() {
        String id = request(PROGRAM, "of-program");

        assertThat(approve(ADA, id)).isEqualTo(Status.WAITING);
        assertThat(approve(ADA_RENAMED, id)).isEqualTo(Status.WAITING);
        assertThat(approve(BEN, id)).isEqualTo(Status.APPROVED);
    }

    @Test
    void requestThatHasOnlyASubjectAsItsAuthorBelongsToThatAccount() {
        String id = request(ADA_WITHOUT_NAME.with(null), "stored");

        assertThatThrownBy(() -> approve(ADA, id)).hasMessageEndingWith("has made it");
    }
}
