package dev.trimtab.southbound.netconf.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.sshd.common.NamedResource;
import org.junit.jupiter.api.Test;

class SshClientsTest {
    @Test
    void mlKemIsPreferredAndSntrupIsTheLastChoice() {
        List<String> offered = NamedResource.getNameList(SshClients.create().getKeyExchangeFactories());

        assertThat(offered).startsWith("mlkem768x25519-sha256");
        assertThat(offered.stream().filter(name -> !name.startsWith("mlkem"))).startsWith("curve25519-sha256");
        assertThat(offered).endsWith("sntrup761x25519-sha512", "sntrup761x25519-sha512@openssh.com");
    }
}
