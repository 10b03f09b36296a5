package dev.trimtab.conformance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.collect.Lists;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.model.PathElement;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** A configuration of {@code device.yang} in plain collections, and random transactions that change it. */
final class RandomConfiguration {
    private static final String SERVERS = "/system/dns/servers/server";
    private static final String PREFIX_SET = "/routing-policy/defined-sets/prefix-sets/prefix-set[name=all]";
    private static final String POLICY = "/routing-policy/policy-definitions/policy-definition[name=in]";

    private final Random random;
    private final String target;
    private final List<String> search = new ArrayList<>();
    private final Map<String, Integer> servers = new LinkedHashMap<>();
    private final Map<String, String> statements = new LinkedHashMap<>();
    private final Set<List<String>> prefixes = new HashSet<>();
    private ArrayNode operations = JsonNodeFactory.instance.arrayNode();
    private int port = 1000;

    RandomConfiguration(Random random, String target) {
        this.random = random;
        this.target = target;
    }

    /** The body of a request for a transaction that changes something. */
    String nextTransaction() {
        operations = JsonNodeFactory.instance.arrayNode();
        update(PREFIX_SET, "{\"config\":{\"name\":\"all\"}}");
        update(POLICY, "{\"config\":{\"name\":\"in\"}}");
        for (int left = random.nextInt(2, 7); left > 0; left--) {
            switch (random.nextInt(7)) {
                case 0 -> shuffleSearch();
                case 1 -> togglePrefix();
                case 2 -> deleteServer(address());
                case 3 -> moveServers();
                case 4 -> deleteStatement("s" + random.nextInt(4));
                default -> putStatement("s" + random.nextInt(4));
            }
        }
        putServer(address()); // with a new port
        return JsonNodeFactory.instance
                .objectNode()
                .set("operations", operations)
                .toString();
    }

    private String address() {
        return "192.0.2." + random.nextInt(1, 6);
    }

    private void shuffleSearch() {
        List<String> all = new ArrayList<>(List.of("a.example", "b.example", "c.example"));
        Collections.shuffle(all, random);
        search.clear();
        search.addAll(all.subList(0, random.nextInt(1, 4)));
        update("/system/dns/config/search", search.stream().collect(Collectors.joining("\",\"", "[\"", "\"]")));
    }

    private void togglePrefix() {
        List<String> keys =
                List.of("10.%d.0.0/16".formatted(random.nextInt(2)), random.nextBoolean() ? "exact" : "16..24");
        String path = PREFIX_SET + "/prefixes/prefix[ip-prefix=%s][masklength-range=%s]".formatted(keys.toArray());
        if (prefixes.add(keys)) {
            update(path, "{\"config\":{\"ip-prefix\":\"%s\",\"masklength-range\":\"%s\"}}".formatted(keys.toArray()));
        } else {
            prefixes.remove(keys);
            add("delete", path);
        }
    }

    private void moveServers() {
        List<String> moved = new ArrayList<>(servers.keySet());
        Collections.shuffle(moved, random);
        moved.forEach(this::deleteServer);
        moved.forEach(this::putServer);
    }

    private void deleteServer(String address) {
        servers.remove(address);
        add("delete", SERVERS + "[address=" + address + "]");
    }

    private void putServer(String address) {
        servers.put(address, ++port);
        update(
                SERVERS + "[address=" + address + "]",
                "{\"config\":{\"address\":\"%s\",\"port\":%d}}".formatted(address, port));
    }

    private void deleteStatement(String name) {
        statements.remove(name);
        add("delete", POLICY + "/statements/statement[name=" + name + "]");
    }

    private void putStatement(String name) {
        String result = random.nextBoolean() ? "ACCEPT_ROUTE" : "REJECT_ROUTE";
        statements.put(name, result);
        update(
                POLICY + "/statements/statement[name=" + name + "]",
                "{\"config\":{\"name\":\"%s\"},\"actions\":{\"config\":{\"policy-result\":\"%s\"}}}"
                        .formatted(name, result));
    }

    private void update(String path, String json) {
        add("update", path).putRawValue("value", new RawValue(json));
    }

    private ObjectNode add(String operation, String path) {
        return operations
                .addObject()
                .put("operation", operation)
                .put("target", target)
                .put("path", path);
    }

    /** What a device has: the ordered lists in their order. */
    record Content(List<String> search, List<String> servers, List<String> statements, Set<List<String>> prefixes) {}

    Content content() {
        return new Content(List.copyOf(search), pairs(servers), pairs(statements), Set.copyOf(prefixes));
    }

    private static List<String> pairs(Map<String, ?> entries) {
        return entries.entrySet().stream().map(Object::toString).toList();
    }

    /** See {@link Ncclient#read}. */
    @FunctionalInterface
    interface Reader {
        List<String> read(String datastore, String xpath) throws IOException;
    }

    /** The same from a NETCONF device. */
    static Content content(Reader device) throws IOException {
        return new Content(
                device.read("running", "//search"),
                readPairs(device, "//server/address | //server/config/port"),
                readPairs(device, "//statement/name | //policy-result"),
                Set.copyOf(
                        Lists.partition(device.read("running", "//prefix/ip-prefix | //prefix/masklength-range"), 2)));
    }

    private static List<String> readPairs(Reader device, String xpath) throws IOException {
        return Lists.partition(device.read("running", xpath), 2).stream()
                .map(pair -> String.join("=", pair))
                .toList();
    }

    /** The same from the leaves that a device reports, in its order. Each entry counts, also one that has only its key. */
    static Content content(List<Notification> reported) {
        List<String> search = new ArrayList<>();
        Map<String, String> servers = new LinkedHashMap<>();
        Map<String, String> statements = new LinkedHashMap<>();
        Set<List<String>> prefixes = new HashSet<>();
        for (Notification notification : reported) {
            for (Update update : notification.getUpdateList()) {
                var elements = GnmiPaths.decode(notification.getPrefix(), update.getPath())
                        .elements();
                String leaf = elements.getLast().name();
                TypedValue value = update.getVal();
                if (leaf.equals("search")) {
                    value.getLeaflistVal().getElementList().forEach(one -> search.add(one.getStringVal()));
                }
                for (PathElement element : elements) {
                    Map<String, String> keys = element.keys();
                    switch (element.name()) {
                        case "server" ->
                            servers.merge(
                                    keys.get("address"),
                                    leaf.equals("port") ? "" + value.getUintVal() : "",
                                    String::concat);
                        case "statement" ->
                            statements.merge(
                                    keys.get("name"),
                                    leaf.equals("policy-result") ? value.getStringVal() : "",
                                    String::concat);
                        case "prefix" -> prefixes.add(List.of(keys.get("ip-prefix"), keys.get("masklength-range")));
                        default -> {}
                    }
                }
            }
        }
        return new Content(search, pairs(servers), pairs(statements), prefixes);
    }
}
