package dev.trimtab.adapter.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangResources;
import dev.trimtab.model.YangSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdapterModelTest {
    @Test
    void modelMayBringItsOwnIetfTypes() {
        String types = new YangResources(getClass().getClassLoader())
                .imported("META-INF/yang", "ietf-yang-types@2013-07-15")
                .sources()
                .getFirst()
                .text();
        String port =
                "module port { namespace urn:port; prefix p; import ietf-yang-types { prefix y; } leaf mac { type y:mac-address; } }";

        var model = AdapterModel.load(new ModelDescription(
                new ModelId("port", "1.0.0"),
                "Port",
                List.of(
                        new YangSource("port.yang", port, true),
                        new YangSource("ietf-yang-types.yang", types, false))));

        assertThat(AdapterModel.configuration(model, "{\"port:mac\": \"00:00:5e:00:53:01\"}")
                        .json()
                        .toString())
                .contains("00:00:5e:00:53:01");
    }
}
