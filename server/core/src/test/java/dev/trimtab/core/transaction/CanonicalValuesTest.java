package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.OneTarget.delete;
import static dev.trimtab.core.transaction.OneTarget.replace;
import static dev.trimtab.core.transaction.OneTarget.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class CanonicalValuesTest {
    /** It does not bring the modules that it imports. */
    private static final String MODEL = """
            import ietf-inet-types { prefix inet; }
            import ietf-yang-types { prefix yang; }
            import ietf-yang-metadata { prefix md; }
            md:annotation note { type string; }
            list peer {
              key addr;
              unique mac;
              leaf addr { type inet:ip-address; }
              leaf mac { type yang:mac-address; }
              leaf name { type string; }
              list route { key to; ordered-by user; leaf to { type inet:ip-prefix; } }
            }
            leaf best { type leafref { path "/peer/addr"; } }
            leaf watched { type instance-identifier; }
            leaf-list dns { type inet:host; }
            container c {
              choice how { leaf prefix { type inet:ip-prefix; } leaf other { type string; } }
              leaf address { type inet:ipv6-address; }
              leaf time { type yang:date-and-time; }
              leaf id { type yang:uuid; }
              leaf upper { type yang:mac-address { pattern "[0-9A-F:]*"; } }
              leaf text { type string; }
            }
            """;

    private static final String BOTH = """
            {'peer':[{'addr':'2001:DB8::1','name':'old'},{'addr':'2001:db8::1','name':'new'},{'addr':'2001:DB8::2'}],
             'best':'2001:DB8::1'}""";

    @AutoClose
    private final OneTarget target = new OneTarget(MODEL);

    private String read(String path) {
        return target.annotated(path, PolicyDecision.EVERYTHING);
    }

    @Test
    void valuesAreStoredInCanonicalForm() {
        String[][] rows = {
            {"prefix", "10.0.1.1/24", "10.0.1.0/24"},
            {"prefix", "10.0.1.255/25", "10.0.1.128/25"},
            {"prefix", "10.0.1.1/32", "10.0.1.1/32"},
            {"prefix", "2001:DB8:0:1::5/48", "2001:db8::/48"},
            {"address", "2001:0DB8:0:0:1:0:0:1", "2001:db8::1:0:0:1"},
            {"address", "2001:db8::1:1:1:1:1", "2001:db8:0:1:1:1:1:1"},
            {"address", "FE80:0::1%Eth0", "fe80::1%Eth0"},
            {"address", "::FFFF:C000:201", "::ffff:192.0.2.1"},
            {"time", "2026-01-01T01:30:00.50+02:00", "2025-12-31T23:30:00.50+00:00"},
            {"time", "2016-12-31T23:59:60Z", "2016-12-31T23:59:60+00:00"},
            {"time", "2026-01-01T01:30:00-00:00", "2026-01-01T01:30:00-00:00"},
            {"time", "2026-02-31T01:30:00Z", "2026-02-31T01:30:00Z"},
            {"id", "F81D4FAE-7DEC-11D0-A765-00A0C91E6BF6", "f81d4fae-7dec-11d0-a765-00a0c91e6bf6"},
            {"upper", "AA:BB:CC:00:00:01", "AA:BB:CC:00:00:01"},
            {"text", "2001:DB8::1", "2001:DB8::1"}
        };
        for (String[] row : rows) {
            target.commit(update("/c", "{'" + row[0] + "':'" + row[1] + "'}"));

            assertThat(read("/c/" + row[0])).isEqualTo("'" + row[2] + "'");
        }
    }

    @Test
    void twoSpellingsInOneValueAreADuplicate() {
        assertThat(target.refusal(update("/", "{'peer':[{'addr':'2001:DB8:0:0::1'},{'addr':'2001:db8::1'}]}")))
                .extracting(Violation::message)
                .containsExactly("the entry comes twice: '2001:DB8:0:0::1' is the same as '2001:db8::1'");
        assertThat(target.refusal(update("/dns", "['Example.ORG','example.org']")))
                .extracting(Violation::rule)
                .containsExactly("leaf-list");
    }

    @Test
    void anySpellingNamesTheEntry() {
        target.commit(update("/peer[addr=2001:DB8::1]", "{'addr':'2001:db8:0::1','@':{'m:note':'n'}}"));
        target.commit(update("/peer[addr=2001:db8:0:0::1]/route", "[{'to':'10.0.0.1/8'}]"));
        target.commit(update("/peer[addr=2001:db8::1]/addr", "'2001:DB8::1'"));
        target.commit(update("/best", "'2001:0db8::1'"), update("/watched", "'/m:peer[addr=\\'2001:DB8::1\\']'"));

        assertThat(read("/peer[addr=2001:DB8::0:1]")).contains("'addr':'2001:db8::1'", "'to':'10.0.0.0/8'", "note");
        assertThat(read("/watched")).contains("2001:db8::1");

        target.commit(delete("/peer[addr=*]/route[to=10.1.1.1/8]"));
        assertThat(target.read()).doesNotContain("route");

        target.commit(delete("/best"), delete("/watched"), delete("/peer[addr=2001:DB8:0:0::1]"));
        assertThat(target.annotated()).isEqualTo("{}");
    }

    @Test
    void oldEntriesReplayAsWrittenAndOneTransactionMakesThemCanonical() {
        CommitResult old = target.commitAsWritten("""
                {'peer':[{'addr':'2001:DB8::1','@':{'m:note':'n'},'route':[{'to':'10.9.0.1/16'},{'to':'10.1.0.0/16'}]}],
                 'best':'2001:DB8::1','watched':'/m:peer[addr=\\'2001:DB8::1\\']','dns':['Example.ORG']}""");
        target.restart();
        assertThat(target.read()).contains("2001:DB8::1").doesNotContain("db8");

        assertThat(target.canonicalize()).singleElement().asString().startsWith("transaction " + (old.index() + 1));
        target.restart();

        assertThat(target.annotated())
                .contains("'best':'2001:db8::1'", "[{'to':'10.9.0.0/16'},{'to':'10.1.0.0/16'}]", "example.org", "note")
                .doesNotContain("DB8");
        assertThat(target.edits(old.index())).extracting(Edit::path).contains(Path.parse("/peer[addr=2001:DB8::1]"));
        assertThat(target.canonicalize()).isEmpty();
    }

    @Test
    void oldTransactionCanStillBeRolledBack() {
        CommitResult old = target.commitAsWritten("{'peer':[{'addr':'2001:DB8::1','mac':'AA:00:00:00:00:01'}]}");
        target.canonicalize();

        target.rollBack(old);

        assertThat(target.read()).isEqualTo("{}");
    }

    @Test
    void keysThatWouldCollideAreKeptAndReported() {
        target.commitAsWritten(BOTH);

        assertThat(target.canonicalize())
                .last()
                .asString()
                .contains("warning: /peer[addr=2001:DB8::1]/addr of target t");

        assertThat(read("/peer[addr=2001:DB8::1]/name")).isEqualTo("'old'");
        assertThat(read("/peer[addr=2001:db8::1]/name")).isEqualTo("'new'");
        assertThat(target.read()).contains("'best':'2001:DB8::1'", "2001:db8::2");
        assertThat(target.commit(replace("/", target.read())).targets()).isEmpty();
    }

    @Test
    void keptEntryIsDeletedInItsOwnSpellingAndNoRollbackOverwritesTheOtherOne() {
        target.commitAsWritten(BOTH);
        target.canonicalize();

        target.commit(delete("/best"));
        CommitResult deleted = target.commit(delete("/peer[addr=2001:DB8::1]"));

        assertThat(target.read()).contains("'new'").doesNotContain("'old'");
        assertThatThrownBy(() -> target.rollBack(deleted)).hasMessageContaining("has changed since");
    }

    @Test
    void valuesThatWouldBreakAConstraintAreKeptAndTheOthersConverted() {
        target.commitAsWritten("""
                {'peer':[{'addr':'192.0.2.1','mac':'AA:00:00:00:00:01'},{'addr':'192.0.2.2','mac':'aa:00:00:00:00:01'}],
                 'dns':['Example.ORG']}""");

        assertThat(target.canonicalize()).last().asString().contains("/peer[addr=192.0.2.1]/mac");

        assertThat(target.read()).contains("AA:00:00:00:00:01", "example.org");
    }

    @Test
    void ruleOfAPolicyStillCoversTheEntryWhoseKeyBecameCanonical() {
        var decision = new PolicyDecision(List.of(
                        new PathRule(PathRule.Effect.ALLOW, Path.ROOT),
                        new PathRule(PathRule.Effect.DENY, Path.parse("/peer[addr=2001:DB8::1]"))))
                .withCanonicalKeys(target.model());

        for (String spelling : List.of("2001:db8::1", "2001:DB8::1", "2001:db8:0::1")) {
            Path path = Path.parse("/peer[addr=" + spelling + "]/name");
            assertThat(decision.allows(RulePath.of(target.model().root(), path)))
                    .isFalse();
        }
        assertThat(decision.allows(Path.parse("/peer[addr=2001:db8::2]"))).isTrue();
    }
}
