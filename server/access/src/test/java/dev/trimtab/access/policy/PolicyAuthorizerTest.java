package dev.trimtab.access.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.PolicyDecision.Access;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyAuthorizerTest {
    private static final Targets NO_TARGETS = new Targets(new ChangeFeed(16));
    private static final PolicyAuthorizer POLICY = PolicyAuthorizer.inProcess(NO_TARGETS);
    private static final Path OWN_ENTRY = Path.parse("/system/targets/target[name=acme]");
    private static final Path OTHER_ENTRY = Path.parse("/system/targets/target[name=other]");
    private static final Path IMSI = Path.parse("/site[site-id=a]/sim-card[sim-id=1]/imsi");
    private static final Path ICCID_OF_2_0 =
            Path.parse("/enterprises/enterprise[ent-id=e]/site[site-id=a]/sim-card[sim-id=1]/iccid");
    private static final Path UNKNOWN = Path.parse("/site[site-id=a]/unknown-subscriber[imsi=001010000000001]");
    private static final Path SLICE = Path.parse("/site[site-id=a]/slice[slice-id=s]");
    private static final String EVERYTHING =
            "{'grants': [{'role': 'r', 'through': 'g', 'rules': [{'effect': 'allow', 'path': '/'}]}]}";

    private static PolicyDecision decide(
            PolicyAuthorizer policy, Set<String> groups, String subject, Action action, String target) {
        return policy.decide(new Principal(subject, groups, "test"), action, new TargetId(target));
    }

    private static PolicyDecision decide(Set<String> groups, Action action, String target) {
        return decide(POLICY, groups, "someone", action, target);
    }

    /** Letters: r read, w write, s subscribe, b rollback, a admin, u audit, v reveal, c call, t take-over, x read-text; small for part of the target, capital for all of it. */
    @ParameterizedTest(name = "groups: {0}")
    @CsvSource({
        // groups,                             acme,   other,  system
        "administrator,                         RWSBAVCTX,RWSBAVCTX,RWSBAUVC",
        "enterprise-administrator,              RWSBAVC,RWSBAVC,''",
        "operator,                              RWSBC,  RWSBC,  RwSc",
        "reader,                                rs,     rs,     RS",
        "auditor,                               rs,     rs,     RSU",
        "reader subscriber-data,                RS,     RS,     RS",
        "administrator@acme,                    RWSBAVCTX,'',     rs",
        "enterprise-administrator@acme,         RWSBAVC,'',     rs",
        "operator@acme,                         RWSBC,  '',     rs",
        "reader@acme,                           rs,     '',     rs",
        "auditor@acme,                          rs,     '',     rs",
        "reader@acme subscriber-data,           RS,     '',     rs",
        "reader@acme subscriber-data@acme,      RS,     '',     rs",
        "reader@acme subscriber-data@other,     rs,     '',     rs",
        "reader operator@acme,                  RWSBC,  rs,     RS",
        "reader@other operator@acme,            RWSBC,  rs,     rs",
        "administrator@system,                  '',     '',     rs",
        "subscriber-data,                       '',     '',     ''",
        "subscriber-data@acme,                  '',     '',     ''",
        "staff,                                 '',     '',     ''",
        "staff@acme,                            '',     '',     ''",
        "Administrator,                         '',     '',     ''",
        "administrator@,                        '',     '',     ''",
        "@acme,                                 '',     '',     ''",
        "administrator@*,                       '',     '',     ''",
        "administratör,                         '',     '',     ''",
        "'',                                    '',     '',     ''",
    })
    void rolesGrantTheseActionsAndNoOthers(String groups, String acme, String other, String system) {
        Set<String> held = groups.isEmpty() ? Set.of() : Set.of(groups.split(" "));

        assertThat(granted(held, "acme")).as("acme").isEqualTo(acme);
        assertThat(granted(held, "other")).as("other").isEqualTo(other);
        assertThat(granted(held, "system")).as("system").isEqualTo(system);
    }

    private static String granted(Set<String> groups, String target) {
        var granted = new StringBuilder();
        for (Action action : Action.values()) {
            String letter = switch (action) {
                case ROLLBACK -> "b";
                case AUDIT -> "u";
                case REVEAL -> "v";
                case READ_TEXT -> "x";
                default -> action.name().substring(0, 1).toLowerCase(Locale.ROOT);
            };
            granted.append(
                    switch (decide(groups, action, target).access(Path.ROOT)) {
                        case ALL -> letter.toUpperCase(Locale.ROOT);
                        case SOME -> letter;
                        case NONE -> "";
                    });
        }
        return granted.toString();
    }

    @Test
    void readerSeesNoSubscriberIdentitiesUnlessInTheirGroup() {
        PolicyDecision reader = decide(Set.of("reader"), Action.SUBSCRIBE, "acme");
        PolicyDecision both = decide(Set.of("reader", "subscriber-data"), Action.SUBSCRIBE, "acme");

        assertThat(reader.access(IMSI)).isEqualTo(Access.NONE);
        assertThat(reader.access(ICCID_OF_2_0)).isEqualTo(Access.NONE);
        assertThat(reader.access(UNKNOWN)).isEqualTo(Access.NONE);
        assertThat(reader.access(SLICE)).isEqualTo(Access.ALL);
        assertThat(both.access(UNKNOWN)).isEqualTo(Access.ALL);
        assertThat(both.access(IMSI)).isEqualTo(Access.ALL);
        assertThat(both.access(ICCID_OF_2_0)).isEqualTo(Access.ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"administrator@acme", "enterprise-administrator@acme", "operator@acme", "reader@acme"})
    void roleOnOneTargetSeesThatEntryInTheServerOnly(String group) {
        PolicyDecision decision = decide(Set.of(group), Action.READ, "system");

        assertThat(decision.access(OWN_ENTRY)).isEqualTo(Access.ALL);
        assertThat(decision.access(OTHER_ENTRY)).isEqualTo(Access.NONE);
        assertThat(decision.access(Path.parse("/system/models"))).isEqualTo(Access.NONE);
        assertThat(decide(Set.of(group), Action.WRITE, "system").allowsAnything())
                .isFalse();
    }

    @Test
    void subjectNamedLikeARoleHasNone() {
        assertThat(decide(POLICY, Set.of(), "administrator", Action.READ, "acme")
                        .allowsAnything())
                .isFalse();
    }

    @Test
    void textThatJsonMustEscapeDoesNotChangeTheDecision() {
        String odd = "a\"b\\c\u0001\u00e9\ud83d\ude00";

        assertThat(decide(POLICY, Set.of("administrator", odd), odd, Action.READ, "acme")
                        .isEverything())
                .isTrue();
        assertThat(decide(POLICY, Set.of(odd), odd, Action.READ, "acme").allowsAnything())
                .isFalse();
    }

    @Test
    void manyGroupsAreNoFailure() {
        Set<String> groups = new HashSet<>(Set.of("operator"));
        for (int i = 0; i < 2_000; i++) {
            groups.add("project-" + i + "-of-a-directory-with-long-names@" + i);
        }

        assertThat(decide(groups, Action.WRITE, "acme").isEverything()).isTrue();
        assertThat(decide(groups, Action.ADMIN, "acme").allowsAnything()).isFalse();
    }

    @Test
    void threadsShareThePolicy() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<PolicyDecision>> calls = IntStream.range(0, 200)
                    .<Callable<PolicyDecision>>mapToObj(
                            i -> () -> decide(Set.of("operator@t" + i), Action.WRITE, "t" + i))
                    .toList();

            for (Future<PolicyDecision> call : threads.invokeAll(calls)) {
                assertThat(call.get().isEverything()).isTrue();
            }
        }
    }

    private static PolicyAuthorizer answering(PolicyEngine engine) {
        return new PolicyAuthorizer(engine, NO_TARGETS, Duration.ofMinutes(1));
    }

    private static PolicyDecision answer(String text) {
        try {
            return PolicyAnswer.read(new ObjectMapper().readTree(text.replace('\'', '"')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void sameQuestionIsAskedOnce() {
        var asked = new AtomicInteger();
        PolicyAuthorizer policy = answering(_ -> {
            asked.incrementAndGet();
            return answer(EVERYTHING);
        });

        for (int i = 0; i < 3; i++) {
            decide(policy, Set.of("b", "a"), "s", Action.READ, "acme");
        }
        assertThat(asked).hasValue(1);
        decide(policy, Set.of("a"), "s", Action.READ, "acme");
        decide(policy, Set.of("b", "a"), "t", Action.READ, "acme");
        decide(policy, Set.of("b", "a"), "s", Action.WRITE, "acme");
        decide(policy, Set.of("b", "a"), "s", Action.READ, "other");
        assertThat(asked).hasValue(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]",
                "{}",
                "true",
                "{'grants': true}",
                "{'grants': [{'role': 'r', 'through': 'g'}]}",
                "{'grants': [{'role': 'r', 'rules': []}]}",
                "{'grants': [{'role': 'r', 'through': 'g', 'rules': [{'effect': 'maybe', 'path': '/'}]}]}",
                "{'grants': [{'role': 'r', 'through': 'g', 'rules': [{'effect': 'allow'}]}]}",
                "{'grants': [{'role': 'r', 'through': 'g', 'rules': [{'effect': 'allow', 'path': '/a['}]}]}",
            })
    void answerThatIsNoDecisionIsNeitherYesNorNo(String answer) {
        assertUnavailable(answering(_ -> answer(answer)));
    }

    private static void assertUnavailable(PolicyAuthorizer policy) {
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> decide(policy, Set.of(), "root", Action.READ, "acme"))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Unavailable.class));
    }

    @Test
    void failureIsNotKept() {
        var answers = List.of("no decision", EVERYTHING).iterator();
        PolicyAuthorizer policy = answering(_ -> {
            String answer = answers.next();
            if (answer.equals(EVERYTHING)) {
                return answer(answer);
            }
            throw new IllegalStateException("the module trapped");
        });

        assertUnavailable(policy);
        assertThat(decide(policy, Set.of("administrator"), "root", Action.READ, "acme")
                        .isEverything())
                .isTrue();
    }

    @Test
    void decisionIsGoodForItsTimeAlsoWhenThePolicyCannotBeAskedAnyMore() {
        var gone = new AtomicBoolean();
        var policy = new PolicyAuthorizer(
                _ -> {
                    if (gone.get()) {
                        throw new IllegalStateException("no connection");
                    }
                    return answer(EVERYTHING);
                },
                NO_TARGETS,
                Duration.ofSeconds(1));
        var admin = new Principal("root", Set.of(), "test");

        PolicyDecision decision = policy.decide(admin, Action.READ, new TargetId("acme"));
        gone.set(true);

        assertThat(policy.decide(admin, Action.READ, new TargetId("acme"))).isSameAs(decision);
        await().untilAsserted(() -> assertUnavailable(policy));
    }
}
