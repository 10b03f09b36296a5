package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DetachmentsTest {
    private static final URI DATABASE = URI.create("mongodb://127.0.0.1:27017/open5gs");

    private static String timing(Map<String, URI> metrics) {
        Map<URI, DbUri> uris = Map.of(DATABASE, DbUri.parse(DATABASE + "?serverSelectionTryOnce=false"));
        var core = new Core(new TreeMap<>(Map.of("4g", DATABASE)), new Core.Login("", "", false), metrics, uris, true);
        return Detachments.timing(DATABASE, List.of(core));
    }

    @Test
    void detachmentIsPromisedOnlyWhereTheMmeWouldShowItsFailure() {
        assertThat(timing(Map.of("mme", URI.create("http://127.0.0.1:9090")))).contains("an HSS up to 2.8.0 detaches");
        assertThat(timing(Map.of())).contains("the session may last", "after 2.8.0");
    }
}
