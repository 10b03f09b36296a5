package dev.trimtab.feature.links;

import dev.trimtab.fixtures.netbox.RealNetBox;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the simulator is trusted with, against a real NetBox. */
@Tag("thorough")
@Needs("netbox")
class RealNetBoxLinksTest {
    @Test
    void siteIsRead(@TempDir Path folder) throws IOException, InterruptedException {
        try (var netbox = new RealNetBox();
                var lab = new Lab(folder);
                var site = new NetBoxSite(netbox, lab)) {
            site.checkPlan();
            site.checkFilter();
        }
    }
}
