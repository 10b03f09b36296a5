package dev.trimtab.queries.past;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.archive.ArchiveRetention;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ArchiveServiceTest {
    /** May read all of the first target but sizes. */
    private static final Principal READER = new Principal("reader", Set.of(), "password");

    private static final TargetId ONE = new TargetId("one");
    private static final TargetId TWO = new TargetId("two");
    private static final Instant NOON = Instant.parse("2027-01-04T12:00:00Z");
    private static final Path SIZE = Path.parse("/box/size");
    private static final String MODEL =
            "module m { yang-version 1.1; namespace 'urn:m'; prefix m; container box { leaf size { type uint16; } } }";

    private final AtomicReference<Instant> now = new AtomicReference<>(NOON);
    private final TestServer server = new TestServer(TestModels.versions("m", Map.of("1.0.0", MODEL)));
    private final DeviceArchive archive = new DeviceArchive(server.store(), now::get);
    private final ArchiveService service = new ArchiveService(new Kernel(
            server.store(),
            server.models(),
            server.targets(),
            ArchiveServiceTest::decide,
            server.service(),
            new ReadService(server.targets(), ArchiveServiceTest::decide),
            now::get));
    private final Map<TargetId, Integer> sizes = new HashMap<>();
    private final Map<TargetId, Instant> times = new HashMap<>();

    private static PolicyDecision decide(Principal principal, Action action, TargetId target) {
        if (principal.equals(READER) && target.equals(ONE)) {
            return new PolicyDecision(
                    List.of(new PathRule(PathRule.Effect.ALLOW, Path.ROOT), new PathRule(PathRule.Effect.DENY, SIZE)));
        }
        return principal.equals(ADMIN) ? PolicyDecision.EVERYTHING : PolicyDecision.NOTHING;
    }

    @BeforeEach
    void addTargets() {
        add(ONE);
        add(TWO);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void pagesOfOneTargetAndOfAllTargetsHaveEachVersionOfARangeOnce() {
        IntStream.rangeClosed(1, 20).forEach(size -> edit(size % 2 == 0 ? TWO : ONE, size));
        var range = new ArchiveService.Range(NOON.plusSeconds(5 * 60), NOON.plusSeconds(12 * 60));

        ArchiveService.Page first = service.versions(ADMIN, range, Long.MAX_VALUE, 4);
        ArchiveService.Page rest = service.versions(ADMIN, range, first.next(), 4);
        ArchiveService.Page own = service.versions(ADMIN, ONE, range, Long.MAX_VALUE, 3);

        assertThat(sizes(first)).containsExactly("11", "10", "9", "8");
        assertThat(sizes(rest)).containsExactly("7", "6", "5");
        assertThat(rest.next()).isZero();
        assertThat(sizes(own)).containsExactly("11", "9", "7");
        assertThat(sizes(service.versions(ADMIN, ONE, range, own.next(), 3))).containsExactly("5");
        assertThat(own.versions().getFirst().authors()).containsExactly(new DeviceVersion.Author("noc", "192.0.2.50"));
    }

    @Test
    void readerSeesNeitherHiddenTargetsNorHiddenEditsNorTheirAuthors() {
        edit(ONE, 1);
        edit(TWO, 2);
        edit(ONE, 3);

        assertThat(all(READER).versions()).hasSize(2).allSatisfy(version -> {
            assertThat(version.target()).isEqualTo(ONE);
            assertThat(version.deviceEdits()).isEmpty();
            assertThat(version.authors()).isEmpty();
        });
        assertThatThrownBy(() -> service.versions(READER, TWO, ArchiveService.Range.ALL, Long.MAX_VALUE, 1))
                .hasMessageContaining("does not exist");
    }

    @Test
    void targetGetsNoVersionOfARemovedOneWithItsName() {
        edit(ONE, 1);
        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=one]")));
        add(ONE);

        assertThat(all(ADMIN).versions()).isEmpty();
        assertThat(ofOne().versions()).isEmpty();
    }

    @Test
    void retentionKeepsTheNewestVersionOfEachTarget() {
        server.commit(update(TargetId.SYSTEM, "/system/retention", "{\"transactions\":10}"));
        edit(ONE, 1);
        edit(ONE, 2);
        IntStream.rangeClosed(3, 30).forEach(size -> edit(TWO, size));
        var follower = retention();

        follower.deleteOld();
        assertThat(ofOne().versions()).hasSize(2);

        retention().renewOld(archive);
        IntStream.rangeClosed(31, 38).forEach(size -> edit(TWO, size));
        follower.deleteOld();

        assertThat(server.store().archive().firstIndex()).isEqualTo(31);
        assertThat(sizes(ofOne())).containsExactly("2");
        DeviceVersion kept = ofOne().versions().getFirst();
        assertThat(kept.time()).isEqualTo(NOON.plusSeconds(2 * 60));
        assertThat(archive.configuration(kept).json()).isEqualTo("{\"m:box\":{\"size\":2}}");
        assertThat(all(ADMIN).versions()).extracting(DeviceVersion::target).containsOnly(TWO);
    }

    private ArchiveRetention retention() {
        return new ArchiveRetention(
                server.store(),
                server.targets(),
                server.service().earlierTargets(),
                new AgeLimit(now::get, () -> Duration.between(NOON, now.get()).toNanos()));
    }

    private ArchiveService.Page all(Principal reader) {
        return service.versions(reader, ArchiveService.Range.ALL, Long.MAX_VALUE, 100);
    }

    private ArchiveService.Page ofOne() {
        return service.versions(ADMIN, ONE, ArchiveService.Range.ALL, Long.MAX_VALUE, 100);
    }

    private static List<String> sizes(ArchiveService.Page page) {
        return page.versions().stream()
                .map(version -> ((Edit.Put) version.deviceEdits().getFirst()).json())
                .toList();
    }

    private void add(TargetId target) {
        server.commit(update(
                TargetId.SYSTEM,
                "/system/targets/target[name=" + target + "]",
                "{\"model\":\"m\",\"version\":\"1.0.0\"}"));
    }

    /** A minute later, somebody sets the size at the console. */
    private void edit(TargetId target, int size) {
        Integer before = sizes.put(target, size);
        archive.add(
                target,
                new DeviceVersion.Content(
                        new DeviceVersion.Configuration("{\"m:box\":{\"size\":" + size + "}}", List.of()),
                        times.put(target, now.updateAndGet(time -> time.plusSeconds(60))),
                        new ModelId("m", "1.0.0"),
                        Revision.NONE,
                        false,
                        List.of(),
                        before == null
                                ? List.of()
                                : List.of(new Edit.Put(SIZE, Integer.toString(size), before.toString())),
                        List.of(new DeviceVersion.Author("noc", "192.0.2.50")),
                        false,
                        false,
                        "",
                        List.of()));
    }
}
