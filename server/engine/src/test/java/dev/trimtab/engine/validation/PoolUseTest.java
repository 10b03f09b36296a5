package dev.trimtab.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PoolUseTest {
    @Test
    void takenAndReservedAddressesCountForTheirPrefix() {
        var site = new ExampleSite();

        List<PoolUse> pools = PoolUse.all(ExampleSite.VALIDATOR, site.root());

        assertThat(pools).map(PoolUse::path).doesNotHaveDuplicates();
        assertThat(pools)
                .map(pool -> pool.path() + " " + pool.taken() + " " + pool.percent())
                .contains(
                        "/site[name=berlin]/block 896 87",
                        "/site[name=berlin]/prefix[name=admin]/cidr 12 9",
                        "/organisation[name=acme]/address-space 1024 0");
    }
}
