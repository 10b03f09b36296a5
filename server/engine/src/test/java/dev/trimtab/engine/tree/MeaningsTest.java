package dev.trimtab.engine.tree;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import dev.trimtab.testing.Scale;
import dev.trimtab.testing.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeaningsTest {
    private static final SchemaNode ROOT = LoadedModel.load(new ModelDescription(
                    new ModelId("spelled", "1.0.0"), "", List.of(new YangSource("spelled.yang", """
                    module spelled {
                      yang-version 1.1; namespace "urn:spelled"; prefix s;
                      identity known; identity NO_EXPORT { base known; } identity OTHER { base known; }
                      typedef vlan-range { type string { pattern '[0-9]+\\.\\.[0-9]+'; } }
                      typedef ipv6-address-zoned { type string; }
                      typedef ipprefix { type string; }
                      typedef mac-address { type string; }
                      typedef system-id { type string; }
                      typedef domain-name { type string; }
                      typedef bgp-std-community-type { type union { type uint32; type string { pattern '[0-9]+:[0-9]+'; } } }
                      leaf address { type ipv6-address-zoned; }
                      leaf prefix { type ipprefix; }
                      leaf mac { type mac-address; }
                      leaf system { type system-id; }
                      leaf host { type domain-name; }
                      leaf text { type string; }
                      leaf community { type union { type bgp-std-community-type; type string; type identityref { base known; } } }
                      leaf-list vlans { type union { type uint16; type vlan-range; } }
                      leaf-list addresses { type ipv6-address-zoned; ordered-by user; }
                    }""", true))))
            .root();
    private static final SchemaNode VLANS = node("vlans");
    private static final SchemaNode ADDRESSES = node("addresses");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            address   | 2001:DB8:0::1     | 2001:db8::1       | true
            address   | FE80::1%Eth0      | fe80::1%Eth0      | true
            address   | fe80::1%Eth0      | fe80::1%eth0      | false
            address   | ::ffff:192.0.2.1  | 192.0.2.1         | false
            prefix    | 2001:DB8:0::/32   | 2001:db8::/32     | true
            prefix    | 2001:db8::1/32    | 2001:db8::/32     | false
            prefix    | 10.0.0.1/8        | 10.0.0.0/8        | false
            prefix    | Customers         | customers         | false
            mac       | 00:00:5E:00:53:0A | 0000.5e00.530a    | true
            system    | 0000.0000.00AB    | 0000.0000.00ab    | true
            host      | Core.Example.ORG  | core.example.org  | true
            text      | AA:BB             | aa:bb             | false
            community | 4259840100        | 65000:100         | true
            community | spelled:NO_EXPORT | NO_EXPORT         | true
            community | spelled:OTHER     | OTHER             | true
            community | NO_EXPORT         | 65535:65281       | true
            community | ^65000:.*         | ^65000:.+         | false
            """)
    void typeDecidesWhetherTwoSpellingsMeanTheSame(String leaf, String one, String other, boolean isSame) {
        LeafType type = node(leaf).type();

        assertThat(type.meaning(type.parse(one)).equals(type.meaning(type.parse(other))))
                .isEqualTo(isSame);
        assertThat(type.normalize(type.parse(one))).as("nothing is converted").isEqualTo(type.parse(one));
    }

    @Test
    void removalSplitsOnlyTheRangeThatHasIt() {
        assertThat(Meanings.merged(VLANS, vlans("7", "8", "100..110", "200..201"), vlans("105", "201"), List.of()))
                .containsExactlyElementsOf(vlans("7", "8", "100..104", "106..110", "200"));
    }

    @Test
    void editsKeepTheirLawsForRandomSetsAndSpellings() {
        var random = new Random(Seed.VALUE);
        for (int round = 0; round < Scale.of(500, 50_000); round++) {
            SchemaNode list = round % 2 == 0 ? VLANS : ADDRESSES;
            SortedSet<Integer> present = randomSet(random);
            SortedSet<Integer> named = randomSet(random);
            Function<Set<Integer>, List<Object>> spelled = set -> spelled(list, new TreeSet<>(set), random);
            List<Object> before = spelled.apply(present);
            String seed = "seed %d, round %d: %s".formatted(Seed.VALUE, round, before);

            List<Object> added = add(list, before, spelled.apply(named));
            List<Object> removed = Meanings.merged(list, before, spelled.apply(named), List.of());

            assertMeans(list, added, spelled.apply(Sets.union(present, named)), seed);
            assertMeans(list, removed, spelled.apply(Sets.difference(present, named)), seed);
            assertThat(added).as(seed).startsWith(before.toArray());
            assertMeans(
                    list,
                    Meanings.merged(list, added, spelled.apply(Sets.difference(named, present)), List.of()),
                    before,
                    seed);
            // The device has respelled its list before the undo and the repeat.
            assertMeans(
                    list,
                    Meanings.merged(list, spelled.apply(Sets.union(present, named)), added, before),
                    before,
                    seed);
            assertMeans(
                    list,
                    Meanings.merged(list, spelled.apply(Sets.difference(present, named)), removed, before),
                    before,
                    seed);
            assertThat(add(list, added, spelled.apply(named))).as(seed).isEqualTo(added);
            assertThat(Meanings.merged(list, removed, spelled.apply(named), List.of()))
                    .as(seed)
                    .isEqualTo(removed);
        }
    }

    private static List<Object> add(SchemaNode list, List<Object> present, List<Object> named) {
        return Meanings.merged(
                list,
                present,
                present,
                Stream.concat(present.stream(), named.stream()).toList());
    }

    private static void assertMeans(SchemaNode list, List<Object> actual, List<Object> expected, String seed) {
        assertThat(numbers(list, actual)).as(seed).isEqualTo(numbers(list, expected));
    }

    /** Reads the values without the code under test. */
    private static Set<Integer> numbers(SchemaNode list, List<Object> values) {
        return values.stream()
                .map(list.type()::canonical)
                .flatMap(text -> list.equals(ADDRESSES)
                        ? Stream.of(Integer.parseInt(text.substring(text.lastIndexOf(':') + 1), 16))
                        : IntStream.rangeClosed(
                                        Integer.parseInt(text.replaceFirst("\\..*", "")),
                                        Integer.parseInt(text.replaceFirst(".*\\.", "")))
                                .boxed())
                .collect(Collectors.toSet());
    }

    private static SortedSet<Integer> randomSet(Random random) {
        return random.ints(1 + random.nextInt(20), 1, 30).boxed().collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Object> spelled(SchemaNode list, NavigableSet<Integer> numbers, Random random) {
        List<Object> values = new ArrayList<>();
        while (!numbers.isEmpty()) {
            int first = numbers.removeFirst();
            int last = first;
            while (list.equals(VLANS) && random.nextInt(3) > 0 && numbers.remove(last + 1)) {
                last++;
            }
            String address = List.of("2001:db8::%x", "2001:DB8:0::%X", "2001:0db8:0:0:0:0:0:%04x")
                    .get(random.nextInt(3))
                    .formatted(first);
            values.add(list.type()
                    .parse(list.equals(ADDRESSES) ? address : first == last ? "" + first : first + ".." + last));
        }
        return values;
    }

    private static List<Object> vlans(String... texts) {
        return Stream.of(texts).map(VLANS.type()::parse).toList();
    }

    private static SchemaNode node(String name) {
        return requireNonNull(ROOT.child(name));
    }
}
