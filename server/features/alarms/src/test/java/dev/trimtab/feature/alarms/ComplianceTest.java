package dev.trimtab.feature.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.cluster.status.Disk;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.feature.alarms.compliance.ComplianceAlarms;
import dev.trimtab.feature.alarms.compliance.ComplianceRule;
import dev.trimtab.feature.alarms.compliance.ComplianceWarnings;
import dev.trimtab.feature.alarms.compliance.Violations;
import dev.trimtab.feature.alarms.list.Selection;
import dev.trimtab.feature.alarms.source.SubscriptionAlarms;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compliance rules, on a server in memory. */
class ComplianceTest {
    private static final String SYSTEM = "/system/v1.0.x/system/system";
    private static final String RULE = SYSTEM + "/alarms/compliance-rule/qci";
    private static final String LABEL = SYSTEM + "/targets/target/acme/label/checked";
    private static final String CLASS = "/aether/v2.1.x/acme/traffic-class/";
    private static final String REPORT = "/api/v1/compliance-rules/qci/violations";

    private RestFixture rest;

    @BeforeEach
    void serve(@TempDir Path folder) {
        rest = new RestFixture(folder, List.of(AlarmsApiTest.alarms(() -> new Disk(100L << 30, 50L << 30))));
        rest.put(LABEL, "{'value': 'yes'}");
        rest.put(CLASS + "video", "{'qci': 2}");
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private Answer save(String selector, String filter) {
        return rest.put(
                RULE, "{'selector': '%s', 'path': '/traffic-class', 'filter': '%s'}".formatted(selector, filter));
    }

    private List<String> since() {
        return rest.get(REPORT).json().findValuesAsText("since");
    }

    private boolean isRaised() {
        return rest.get("/api/v1/alarms").json().findValuesAsText("type").contains("not-compliant");
    }

    @Test
    void violationsFollowConfigurationAndLabelsAndRefuseNothing() {
        assertThat(save("checked", "qci != 9").status()).isEqualTo(201);
        await().until(() -> since().size() == 1 && isRaised());
        String first = since().getFirst();

        assertThat(rest.put(CLASS + "voice", "{'qci': 3}").status()).isEqualTo(201);
        await().until(() -> since().size() == 2);
        assertThat(since()).startsWith(first);
        assertThat(rest.get("/api/v1/compliance-rules")
                        .json()
                        .at("/rules/0/violations")
                        .asInt())
                .isEqualTo(2);
        assertThat(rest.sendAs(RestFixture.basic("reader"), "GET", REPORT, "").status())
                .isEqualTo(404);

        rest.delete(LABEL);
        await().until(() ->
                !isRaised() && rest.store.records("alarms/compliance/").isEmpty());
        assertThat(rest.get(REPORT).json().path("rows")).isEmpty();
    }

    @Test
    void dryRunWarnsOfNewViolationsThoseWhoMayReadTheRule() {
        save("checked", "qci != 9");

        assertThat(rest.put(CLASS + "voice?dry-run", "{'qci': 3}")
                        .json()
                        .path("warnings")
                        .toString())
                .isEqualTo(
                        "[\"this would break the compliance rule qci at /traffic-class[traffic-class-id=voice] of acme\"]");
        assertThat(rest.put(CLASS + "voice?dry-run", "{'qci': 9}").text()).doesNotContain("compliance");
        assertThat(rest.put(CLASS + "video?dry-run", "{'qci': 3}").text())
                .as("violated before")
                .doesNotContain("compliance");
        var rule = List.of(new ComplianceRule(
                "qci", new Selection("", Set.of("acme")), "/traffic-class", "qci != 9", "", false, false));
        Kernel kernel = rest.platform.kernel();
        var before = kernel.targets().require(new TargetId("acme")).snapshot();
        rest.put(CLASS + "voice", "{'qci': 3}");
        var change = List.of(new SnapshotChange(
                before, kernel.targets().require(before.target()).snapshot()));
        var admin = new Principal("admin", Set.of("administrator"), "test");
        var warnings = new ComplianceWarnings(kernel.reads(), () -> rule, InstantSource.fixed(Instant.EPOCH));
        assertThat(warnings.breaches(admin, change)).hasSize(1);
        assertThat(warnings.breaches(new Principal("reader", Set.of("reader"), "test"), change))
                .isEmpty();
        var minutes = new AtomicInteger();
        assertThat(new ComplianceWarnings(
                                kernel.reads(),
                                () -> rule,
                                () -> Instant.ofEpochSecond(60L * minutes.incrementAndGet()))
                        .breaches(admin, change))
                .containsExactly("there was no time to check all targets against the compliance rules qci");
    }

    @Test
    void ruleThatCannotWorkIsRefused() {
        assertThat(save("checked", "qcx != 9").text()).contains("names nothing");
        assertThat(save("absent", "qci != 9").text()).contains("matches no target");
        assertThat(rest.get(REPORT).status()).isEqualTo(404);
    }

    @Test
    void ruleWithUncheckedTargetsIsAnAlarmThatARestartKeeps() {
        save("checked", "qci != 2");
        Kernel kernel = rest.platform.kernel();
        var system = kernel.targets().require(TargetId.SYSTEM).snapshot();
        AlarmSettings settings =
                AlarmSettings.section(kernel.targets()).in(system.root()).in(new TargetLabels(system));
        var gap = new AtomicReference<>("partly imported");
        var rules = new ComplianceAlarms(
                kernel,
                (stored, _, _) -> AnswerSource.Data.of(stored, String.valueOf(gap.get())),
                settings::compliance,
                new Violations(rest.store));
        var alarms = new SettingsAlarms(kernel.targets(), kernel.models(), () -> settings, rules);
        Seen atStart = Seen.by(alarms);

        assertThat(Seen.by(rules).raised()).isEmpty();
        Finding finding = Seen.by(alarms).raised().getFirst();
        assertThat(finding.text()).contains("qci", "cannot be checked");
        assertThat(finding.delay()).isPositive();
        assertThat(atStart.keeps(finding.id())).isTrue();

        gap.set("");
        Seen.by(rules);
        assertThat(Seen.by(alarms).raised()).isEmpty();
        assertThat(Seen.by(alarms).keeps(finding.id())).isFalse();
    }

    @Test
    void alarmOfASubscriptionStaysWhileItsOutcomeIsUnknown() {
        String connection = SYSTEM + "/targets/target/acme/connection";
        var alarms = new SubscriptionAlarms(
                rest.platform.kernel().targets(),
                _ -> false,
                _ -> java.util.stream.Stream.of(dev.trimtab.model.Path.ROOT));
        AlarmId id = alarms.types().getFirst().at(Resource.of(new TargetId("acme")));

        rest.put(connection, "{'address': '127.0.0.1'}");
        assertThat(Seen.by(alarms).keeps(id)).isTrue();

        rest.patch(connection, "{'telemetry': false}");
        assertThat(Seen.by(alarms).keeps(id)).isFalse();
    }

    /** One check of a source, without the delays of the alarm list. */
    private record Seen(List<Finding> raised, List<Predicate<AlarmId>> kept) implements Findings {
        static Seen by(AlarmSource source) {
            var seen = new Seen(new ArrayList<>(), new ArrayList<>());
            assertThatNoException().isThrownBy(() -> source.check(seen));
            return seen;
        }

        boolean keeps(AlarmId id) {
            return kept.stream().anyMatch(one -> one.test(id));
        }

        @Override
        public void raise(Finding finding) {
            raised.add(finding);
        }

        @Override
        public void explain(AlarmId cause, AlarmId effects) {}

        @Override
        public void keep(Predicate<AlarmId> unknown) {
            kept.add(unknown);
        }

        @Override
        public void keepBriefly(Predicate<AlarmId> unknown) {}

        @Override
        public boolean isRaised(AlarmId id) {
            return false;
        }
    }
}
