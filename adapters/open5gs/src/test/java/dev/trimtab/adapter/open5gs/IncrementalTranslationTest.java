package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.Translations;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses forecasts, which ask no database. */
class IncrementalTranslationTest {
    private final Random random = new Random(80);
    private final Enterprise acme =
            new Enterprise("mongodb://127.0.0.1/open5gs").addCard(1).addSecondSlice("ims");
    private int cards = 1;

    /** Keeps the subscribers of the configuration that was translated last. */
    private static final class Recording implements Translation {
        private final Translation real = new Open5gsTranslation();
        private Map<URI, List<WantedObject>> subscribers = Map.of();

        @Override
        public List<ConfigNode> parts(ConfigNode configuration) {
            return real.parts(configuration);
        }

        @Override
        public void translate(ConfigNode configuration, ConfigNode part, Wanted wanted) throws UntranslatableException {
            real.translate(configuration, part, wanted);
        }

        @Override
        public Omissions omissions() {
            return real.omissions();
        }

        @Override
        public void combine(Combination all) {
            subscribers = all.objects(Subscriber.KIND);
        }
    }

    @Test
    void randomChangesGiveWhatAFreshTranslationGives(@TempDir Path folder) throws IOException {
        var context = new FakeContext(Enterprise.MODEL, folder);
        var followed = new Recording();
        try (var backend = new ObjectsBackend(
                followed, new Open5gsClient(context), ObjectsSettings.defaults(), context, Set.of())) {
            for (int round = 0; round < 300; round++) {
                var before = new Configuration(acme.json().deepCopy());
                change();
                var after = new Configuration(acme.json().deepCopy());

                List<Remark> remarks = backend.forecast(new TargetId("acme"), before, after, false)
                        .after();

                var fresh = new Recording();
                assertThat(remarks).containsExactlyInAnyOrderElementsOf(Translations.remarks(fresh, after.json()));
                assertThat(followed.subscribers).isEqualTo(fresh.subscribers);
            }
        }
        assertThat(followed.subscribers).isNotEmpty();
    }

    private void change() {
        String group = "/device-group/" + random.nextInt(2);
        switch (random.nextInt(12)) {
            case 0 -> any("", "sim-card").put("enable", random.nextBoolean());
            case 1 -> any("", "sim-card").put(CardTranslation.STATUS, random.nextBoolean() ? "active" : "retired");
            case 2 -> any(group, "device").put("enable", random.nextBoolean());
            case 3 -> any("", "device").put("sim-card", "c" + (1 + random.nextInt(cards)));
            case 4 ->
                any("", "device")
                        .putArray(DeviceAccounting.FIXED)
                        .addObject()
                        .put("ip-domain", "pool")
                        .put("address", "10.45.0." + random.nextInt(200));
            case 5 -> acme.at(group + "/mbr").put("uplink", (1 + random.nextInt(9)) + "000");
            case 6 -> acme.use("all").put("enable", random.nextBoolean());
            case 7 ->
                acme.json().withObject("/onf-traffic-class:traffic-class/0").put("qci", 5 + random.nextInt(4));
            case 8 -> removeAny(acme.at("").withArrayProperty(random.nextBoolean() ? "sim-card" : "device"));
            case 9 -> removeAny(acme.at(group).withArrayProperty("device"));
            default -> acme.addCard(++cards);
        }
    }

    private ObjectNode any(String parent, String list) {
        return acme.at(parent + "/" + list + "/"
                + random.nextInt(acme.at(parent).path(list).size()));
    }

    private void removeAny(ArrayNode list) {
        if (list.size() > 1) {
            list.remove(random.nextInt(list.size()));
        }
    }
}
