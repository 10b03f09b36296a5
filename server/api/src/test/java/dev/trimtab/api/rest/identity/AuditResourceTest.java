package dev.trimtab.api.rest.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AuditResourceTest {
    @ParameterizedTest
    @CsvSource({
        "update acme /site, true",
        "read acme, true",
        "correct acme /site, true",
        "confirm commit 'one' of acme, true",
        "destructive effect of acme at core: gone, true",
        "POST /api/v1/targets/acme/drift, true",
        "GET /aether/v2.1.x/acme/site, true",
        "create system /system/targets/target[name=acme], true",
        "update acme-2 /site, false",
        "update lab /site[site-id=acme], false",
        "PATCH /api/v1/users/acme, false"
    })
    void eventNamesTheTargetAndNotItsNamesakes(String what, boolean isFound) {
        var event = JsonNodeFactory.instance.objectNode();
        event.putArray("what").add(what);

        assertThat(AuditResource.targetsOf(event).anyMatch("acme"::equals)).isEqualTo(isFound);
    }
}
