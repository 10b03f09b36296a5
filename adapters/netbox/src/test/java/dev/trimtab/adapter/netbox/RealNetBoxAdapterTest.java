package dev.trimtab.adapter.netbox;

import dev.trimtab.fixtures.netbox.NetBox;
import dev.trimtab.fixtures.netbox.RealNetBox;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** The contract, with a real NetBox. */
@Tag("thorough")
@Needs("netbox")
final class RealNetBoxAdapterTest extends NetBoxAdapterContract {
    @Override
    NetBox start() throws IOException, InterruptedException {
        return new RealNetBox();
    }

    @Override
    int rounds() {
        return 1;
    }
}
