package dev.trimtab.southbound.check;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the device begins with at one shape of the model, and the edits that are tried there, in the words of {@link Values#edited}.
 * Each has a service's values, a user's edits and a colleague's.
 */
public enum Shape {
    LEAF("motd=a", "motd=b", List.of("motd=u", "-motd"), List.of("motd=c", "-motd")),
    DEFAULT(
            "port[a]/text=a",
            "ttl=9",
            List.of("port[a]/mtu=9000", "port[a]/mtu=1500", "-port[a]/mtu"),
            List.of("port[a]/mtu=1400", "ttl=32", "-port[a]/mtu", "-port[a]")),
    MANDATORY(
            "link[a]/kind=a link[a]/text=a",
            "link[a]/kind=a link[a]/text=s",
            List.of("link[a]/kind=u", "link[a]/text=u", "-link[a]"),
            List.of("link[a]/kind=c", "link[a]/text=c", "-link[a]/text", "-link[a]")),
    CHOICE(
            "clock/utc/offset=a",
            "clock/city=s",
            List.of("clock/city=u", "clock/utc/offset=u", "-clock"),
            List.of("clock/city=c", "clock/utc/offset=c", "-clock")),
    PRESENCE(
            "ntp/server=a ntp/peer=a",
            "ntp/peer=s",
            List.of("ntp/server=u", "-ntp/peer", "-ntp"),
            List.of("ntp/server=c", "ntp/peer=c", "-ntp/peer", "-ntp")),
    LEAF_LIST(
            "search[.=a]",
            "search[.=s]",
            List.of("search[.=u]", "-search[.=a]", "-search"),
            List.of("search[.=c]", "search[.=s]", "-search[.=a]", "-search")),
    /** The device shows neighbouring values as a range. */
    RANGES(
            "vlan[.=1] vlan[.=2] vlan[.=3]",
            "vlan[.=3] vlan[.=5]",
            List.of("-vlan"),
            List.of("vlan[.=4]", "-vlan[.=2]")),
    LIST(
            "port[a]/text=a port[a]/mtu=9000",
            "port[b]/text=s",
            List.of("port[a]/text=u", "port[b]/text=u", "-port[a]/text", "-port[a]"),
            List.of("port[a]/text=c", "port[b]/mtu=1400", "-port[a]/mtu", "-port[a]")),
    ORDERED_LIST(
            "rule[a]/source=a rule[a]/action=pass rule[b]/source=b rule[b]/action=pass",
            "rule[s]/action=log",
            List.of("rule[a]/action=drop", "rule[u]/action=drop ^rule[u]", "^rule[b]", "-rule[a]"),
            List.of("rule[a]/source=c", "rule[c]/action=log ^rule[c]", "^rule[b]", "-rule[b]/source", "-rule[a]")),
    READABLE_SECRET(
            "access/token=a access/admin[.=a]",
            "access/admin[.=s]",
            List.of("access/token=u", "access/admin[.=u]", "-access/token"),
            List.of("access/token=c", "access/admin[.=c]", "-access/token")),
    UNREADABLE_SECRET(
            "user[a]/role=a user[a]/password=a",
            "user[a]/role=s",
            List.of("user[a]/password=u", "user[a]/role=u", "-user[a]/password", "-user[a]"),
            List.of("user[a]/password=c", "-user[a]/password", "-user[a]"));

    /** Values that no step touches. Without them, each small loss would be most of the device. */
    private static final String BALLAST = "host=h owner=o place=p ";

    private final String device;
    private final String service;
    private final ImmutableList<String> edits;
    private final ImmutableList<String> ofColleague;

    Shape(String device, String service, List<String> edits, List<String> ofColleague) {
        this.device = device;
        this.service = service;
        this.edits = ImmutableList.copyOf(edits);
        this.ofColleague = ImmutableList.copyOf(ofColleague);
    }

    public Values device() {
        return Values.of(BALLAST + device).hashed();
    }

    /** All steps of a sequence that has at most so many transactions. */
    public List<Step> steps(int transactions) {
        List<Step> steps = new ArrayList<>();
        edits.forEach(edit -> steps.add(new Step(Step.Kind.CHANGE, edit)));
        edits.forEach(edit -> steps.add(new Step(Step.Kind.UNASKED, edit)));
        edits.forEach(edit -> steps.add(new Step(Step.Kind.TIMED, edit)));
        ofColleague.forEach(edit -> steps.add(new Step(Step.Kind.COLLEAGUE, edit)));
        ofValues().forEach(edit -> steps.add(new Step(Step.Kind.VALUE, edit)));
        steps.add(new Step(Step.Kind.SERVICE, service));
        IntStream.rangeClosed(1, transactions)
                .forEach(number -> steps.add(new Step(Step.Kind.UNDO, Integer.toString(number))));
        Stream.of(Step.Kind.values()).filter(this::hasPlain).forEach(kind -> steps.add(new Step(kind, "")));
        return steps;
    }

    private List<String> ofValues() {
        return switch (this) {
            case LEAF_LIST -> List.of("search[.=c]", "-search[.=a]", "-search[.=c]");
            case RANGES -> List.of("vlan[.=4]", "-vlan[.=2]");
            default -> List.of();
        };
    }

    /** Whether a step without an argument is tried. A secret that a device has ignored cannot be told from one that it has hashed. */
    private boolean hasPlain(Step.Kind kind) {
        return switch (kind) {
            case PRIOR_IMPORT -> this == LEAF_LIST || this == RANGES || this == ORDERED_LIST;
            case IGNORED_SET, IGNORED_UPDATES -> this != READABLE_SECRET && this != UNREADABLE_SECRET;
            default -> kind.compareTo(Step.Kind.IMPORT) >= 0;
        };
    }
}
