package dev.trimtab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cluster.status.Stall;
import dev.trimtab.store.node.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoutingTest {
    @Test
    void leaderOutOfReachIsNoRouteUntilItAnswersAgain() {
        var routing = new Routing(Duration.ZERO);
        var leader = new Routing.Remote(NodeAddress.parse("node-1:7000"));
        List<Routing.Route> announced = new ArrayList<>();
        routing.onChange(() -> announced.add(routing.current()));

        routing.set(leader, true);
        routing.setStall(Stall.CUT_OFF);
        routing.set(leader, true);
        routing.setStall(null);
        routing.set(leader, true);

        assertThat(announced).containsExactly(leader, new Routing.None(), leader);
    }
}
