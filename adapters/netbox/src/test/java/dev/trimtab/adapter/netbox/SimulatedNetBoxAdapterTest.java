package dev.trimtab.adapter.netbox;

import dev.trimtab.fixtures.netbox.NetBox;
import dev.trimtab.fixtures.netbox.SimulatedNetBox;
import dev.trimtab.testing.Scale;
import java.io.IOException;

/** The contract, with the simulator. */
final class SimulatedNetBoxAdapterTest extends NetBoxAdapterContract {
    @Override
    NetBox start() throws IOException {
        return new SimulatedNetBox();
    }

    @Override
    int rounds() {
        return Scale.of(1, 10);
    }
}
