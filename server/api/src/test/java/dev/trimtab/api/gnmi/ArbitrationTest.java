package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.getRequest;
import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.MasterArbitration;
import dev.trimtab.proto.gnmi.ext.Role;
import dev.trimtab.proto.gnmi.ext.Uint128;
import io.grpc.Status.Code;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ArbitrationTest extends GnmiTest {
    private static Extension claim(String role, long high, long low) {
        return Extension.newBuilder()
                .setMasterArbitration(MasterArbitration.newBuilder()
                        .setRole(Role.newBuilder().setId(role))
                        .setElectionId(Uint128.newBuilder().setHigh(high).setLow(low)))
                .build();
    }

    private void size(int size, Extension claim) {
        client.set(setRequest(target)
                .addUpdate(json("/box/size", "" + size))
                .addExtension(claim)
                .build());
    }

    @Test
    @DisplayName(
            "MA-1: larger and equal ids pass, smaller ones are told the master's; all 128 bits count, without a sign")
    void comparesIds() {
        size(1, claim("", 0, 5));
        size(2, claim("", 0, 5));
        assertThat(refused(Code.PERMISSION_DENIED, client, target, () -> size(3, claim("", 0, 4))))
                .contains("smaller than 5");
        size(4, claim("", 0, -1));
        refused(Code.PERMISSION_DENIED, client, target, () -> size(5, claim("", 0, Long.MAX_VALUE)));
        size(6, claim("", 1, 0));
        size(7, claim("", Long.MIN_VALUE, 0));
        refused(Code.PERMISSION_DENIED, client, target, () -> size(8, claim("", Long.MAX_VALUE, -1)));
    }

    @Test
    @DisplayName("MA-2, MA-3, MA-7: the extension needs an id; a Set without it, Get and Subscribe are not arbitrated")
    void arbitratesOnlySetsThatAsk() {
        size(1, claim("", 0, 5));
        refused(
                Code.INVALID_ARGUMENT,
                () -> size(
                        2,
                        Extension.newBuilder()
                                .setMasterArbitration(MasterArbitration.getDefaultInstance())
                                .build()));

        client.update(target, "/box/size", "3");

        assertThat(client.get(getRequest(target, "/box/size")
                                .addExtension(claim("", 0, 1))
                                .build())
                        .getNotificationCount())
                .isOne();
        var once = Stream.request(Stream.list(target, Mode.ONCE, "/box/size")).toBuilder()
                .addExtension(claim("", 0, 1));
        assertThat(Stream.open(client, once.build()).untilSync()).containsExactly("/box/size=3");
    }

    @Test
    @DisplayName("MA-4: each role of each target has its own master")
    void keepsRolesAndTargetsApart() {
        size(1, claim("", 0, 9));
        size(2, claim("acl/v4", 0, 2));
        refused(Code.PERMISSION_DENIED, () -> size(3, claim("acl/v4", 0, 1)));
        target = client.target();
        size(4, claim("", 0, 1));
    }

    @Test
    @DisplayName("MA-5, MA-6: an empty Set raises the id, and so does one that is invalid")
    void raisesWithoutAChange() {
        client.set(setRequest(target).addExtension(claim("", 0, 5)).build());
        refused(Code.PERMISSION_DENIED, () -> size(1, claim("", 0, 4)));
        refused(Code.INVALID_ARGUMENT, () -> size(0, claim("", 0, 7)));
        refused(Code.PERMISSION_DENIED, () -> size(1, claim("", 0, 6)));
    }

    @Test
    void readersCannotTakeOverAndRolesAreBounded() {
        try (GnmiClient reader = fixture.client(GnmiFixture.READER)) {
            refused(
                    Code.PERMISSION_DENIED,
                    () -> reader.set(
                            setRequest(target).addExtension(claim("", 0, 9)).build()));
        }
        size(1, claim("", 0, 1));
        for (int i = 1; i < 64; i++) {
            size(1, claim("role-" + i, 0, 1));
        }
        refused(Code.INVALID_ARGUMENT, () -> size(1, claim("one more", 0, 1)));
    }

    @Test
    void targetThatIsAddedAgainHasNoMaster() {
        String entry = "/system/targets/target[name=" + target + "]";
        size(1, claim("", 0, 9));
        client.delete("system", entry);
        client.update("system", entry, "{\"model\":\"demo\",\"version\":\"1.0.0\"}");

        size(2, claim("", 0, 1));

        refused(Code.PERMISSION_DENIED, () -> size(3, claim("", 0, 0)));
    }
}
