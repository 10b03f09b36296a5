package dev.trimtab.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SharesTest {
    private final Shares shares = new Shares("seats", 64);

    @Test
    void lastQuarterIsForUsersWhoHoldLittle() {
        Shares.Lease greedy = shares.lease("greedy");
        greedy.add(48);

        assertThatThrownBy(() -> greedy.add(1)).hasMessageContaining("your share of the server's seats");
        assertThatThrownBy(() -> shares.lease("greedy").add(1)).hasMessageContaining("your share");
        assertThatThrownBy(() -> shares.lease("other").add(3)).hasMessageContaining("your share");
        for (int i = 0; i < 8; i++) {
            shares.lease("other-" + i).add(2);
        }
        assertThatThrownBy(() -> shares.lease("late").add(1)).hasMessageContaining("no more seats");
    }

    @Test
    void closedLeaseHoldsNothingWhateverComesLate() {
        Shares.Lease lease = shares.lease("user");
        lease.add(40);

        lease.close();
        lease.add(5);
        lease.close();

        assertThat(shares.used()).isZero();
        assertThat(shares.holdsLittle("user")).isTrue();
    }
}
