package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Changes an enterprise at random, within the model. The values are few, so that they meet each other. */
final class RandomChanges {
    private static final List<String> PREFIXES = List.of(
            "203.0.113.0/24", "203.0.113.5/32", "10.0.0.0/8", "0.0.0.0/0", "0.0.0.0/1", "0.0.0.0/8", "2001:db8::/32");
    private static final List<List<Integer>> PORTS = List.of(
            List.of(443, 443),
            List.of(8000, 8099),
            List.of(8000, 8100),
            List.of(8050, 8400),
            List.of(8000, 9500),
            List.of(1024, 65_535),
            List.of(1, 65_535),
            List.of(0, 0));

    private final Random random;
    private int names;

    RandomChanges(Random random) {
        this.random = random;
    }

    void change(Works works) {
        ObjectNode site = any(works.root.path("onf-site:site"));
        ObjectNode slice = any(site.path("slice"));
        ObjectNode group = any(site.path("device-group"));
        switch (random.nextInt(20)) {
            case 0, 1, 2 -> addFilter(works, slice);
            case 3 -> slice.withArrayProperty("filter").removeIf(_ -> random.nextBoolean());
            case 4 -> slice.put("default-behavior", one("ALLOW-ALL", "DENY-ALL", "ALLOW-PUBLIC"));
            case 5 -> slice.put("sd", one("11", "12", "21", "31", "a1", "A1", "b2", "c3"));
            case 6 -> slice.put("slice-id", one("a", "z") + "-slice-" + ++names);
            case 7 -> toggleUpf(slice);
            case 8, 9 -> moveGroup(site, group, slice);
            case 10, 11 -> moveDevice(site, group);
            case 12 -> group.withArrayProperty("device").removeIf(_ -> random.nextBoolean());
            case 13 -> any(site.path("sim-card")).put("enable", random.nextInt(3) > 0);
            case 14 -> group.put("traffic-class", one("plain", "plain", "voice", "video"));
            case 15 ->
                group.put("ip-domain", one("first", "second"))
                        .withObjectProperty("mbr")
                        .put(one("uplink", "downlink"), (1 + random.nextInt(9)) + "000000");
            case 16 ->
                any(site.path("ip-domain"))
                        .put("dnn", one("internet", "plant"))
                        .put("dns-primary", "10.0.0." + random.nextInt(1, 9));
            case 17 -> site.withObjectProperty("imsi-definition").put("mnc", one("93", "01"));
            case 18 ->
                slice.path("device-group").forEach(use -> ((ObjectNode) use).put("enable", random.nextInt(3) > 0));
            default -> takeImsi(site);
        }
    }

    private void addFilter(Works works, ObjectNode slice) {
        String name = "app-" + ++names;
        ObjectNode application = works.root
                .withArrayProperty("onf-application:application")
                .addObject()
                .put("application-id", name)
                .put("address", PREFIXES.get(random.nextInt(PREFIXES.size())));
        for (String protocol : List.of("TCP", "UDP").subList(0, random.nextInt(3))) {
            List<Integer> ports = PORTS.get(random.nextInt(PORTS.size()));
            ObjectNode endpoint = application
                    .withArrayProperty("endpoint")
                    .addObject()
                    .put("endpoint-id", protocol.toLowerCase(Locale.ROOT))
                    .put("protocol", protocol)
                    .put("port-start", ports.getFirst())
                    .put("port-end", ports.getLast());
            if (random.nextBoolean()) {
                endpoint.put("traffic-class", one("voice", "video"))
                        .putObject("mbr")
                        .put("uplink", "300000");
            }
        }
        slice.withArrayProperty("filter")
                .addObject()
                .put("application", name)
                .put("allow", random.nextBoolean())
                .put("priority", Integer.parseInt(one("0", "0", "1", "2", "200")));
    }

    private void toggleUpf(ObjectNode slice) {
        if (random.nextInt(4) == 0) {
            slice.remove("upf");
        } else {
            slice.put("upf", "one");
        }
    }

    private static void moveGroup(ObjectNode site, ObjectNode group, ObjectNode to) {
        JsonNode name = group.path("device-group-id");
        site.path("slice")
                .forEach(slice -> ((ObjectNode) slice)
                        .withArrayProperty("device-group")
                        .removeIf(use -> use.path("device-group").equals(name)));
        to.withArrayProperty("device-group").addObject().set("device-group", name);
    }

    /** Now and then it also stays where it was. */
    private void moveDevice(ObjectNode site, ObjectNode to) {
        JsonNode name = any(site.path("device")).path("device-id");
        for (JsonNode group : random.nextInt(4) == 0 ? List.<JsonNode>of(to) : site.path("device-group")) {
            ((ObjectNode) group)
                    .withArrayProperty("device")
                    .removeIf(member -> member.path("device-id").equals(name));
        }
        to.withArrayProperty("device").addObject().set("device-id", name);
    }

    /** Perhaps one that another site has. */
    private void takeImsi(ObjectNode site) {
        String imsi = "2089301000000" + random.nextInt(1, 5) + random.nextInt(1, 5);
        if (!site.findValuesAsText("imsi").contains(imsi)) {
            any(site.path("sim-card")).put("imsi", imsi);
        }
    }

    private ObjectNode any(JsonNode list) {
        return (ObjectNode) list.get(random.nextInt(list.size()));
    }

    private String one(String... values) {
        return values[random.nextInt(values.length)];
    }
}
