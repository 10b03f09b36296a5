package dev.trimtab.adapter.netbox;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimtab.fixtures.netbox.NetBox;
import dev.trimtab.fixtures.netbox.RealNetBox;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** The contract, with a real NetBox. */
@Tag("thorough")
final class RealNetBoxAdapterTest extends NetBoxAdapterContract {
    @Override
    NetBox start() throws IOException, InterruptedException {
        assumeTrue(
                RealNetBox.isInstalled() || System.getenv("CI") != null,
                "NetBox is not installed: test/tools/install.sh netbox");
        return new RealNetBox();
    }

    @Override
    int rounds() {
        return 1;
    }
}
