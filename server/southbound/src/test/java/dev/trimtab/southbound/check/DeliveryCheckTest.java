package dev.trimtab.southbound.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.target.ConnectionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exhaustive check of delivery to a device. See docs/contributing/delivery-check.md. */
class DeliveryCheckTest {
    @Test
    @Tag("rare")
    void everySequenceOfThreeStepsKeepsTheRules() {
        assertThat(check(3, true)).isGreaterThan(10_000);
    }

    @Test
    @Tag("rare")
    void everySequenceOfFourStepsKeepsTheRules() {
        assertThat(check(Integer.getInteger("trimtab.check.length", 4))).isGreaterThan(100_000);
    }

    /** The shortest sequences that have done harm. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ORDERED_LIST    | REPORT | false | import, colleague -rule[a], change rule[a]/action=drop, undo 2
            ORDERED_LIST    | CORRECT | false | import, colleague -rule[a], change rule[a]/action=drop, undo 2
            READABLE_SECRET | REPORT | false | change access/token=u, undo 1
            READABLE_SECRET | REPORT | false | import, colleague access/admin[.=c], change access/admin[.=u], undo 2
            LEAF_LIST       | REPORT | false | import, colleague search[.=c], service search[.=s], service search[.=s]
            CHOICE          | REPORT | false | change clock/utc/offset=u, colleague clock/city=c, change clock/city=u, undo 2
            LEAF            | REPORT | false | lost_answer, change motd=u, colleague motd=c, timer
            LEAF            | ADOPT | false | import, colleague motd=c, slow_comparison, correct
            LEAF            | REPORT | false | import, colleague motd=c, slow_comparison, correct
            LEAF_LIST       | REPORT | true  | import, change -search[.=a], colleague search[.=c], service search[.=s], service search[.=s]
            LEAF            | REPORT | true  | import, undo 1, correct
            DEFAULT         | REPORT | false | import, colleague port[a]/mtu=1400
            MANDATORY       | REPORT | false | lost_answer, change link[a]/kind=u, change link[a]/text=u, colleague link[a]/text=c, timer
            LEAF            | REPORT | false | lost_answer, change motd=u, change -motd, colleague motd=c, correct
            LEAF            | REPORT | false | lost_answer, service motd=b, service motd=b, colleague -motd, import
            CHOICE          | REPORT | false | change clock/city=u, lost_answer, undo 1, change clock/utc/offset=u, timer
            CHOICE          | REPORT | false | change clock/city=u, colleague clock/utc/offset=c, undo 1, import, undo 2
            READABLE_SECRET | REPORT | false | service access/admin[.=s], refusal, correct, failed_read, timer
            ORDERED_LIST    | CORRECT | false | change rule[a]/action=drop, failed_read, undo 1
            ORDERED_LIST    | REPORT | false | service rule[s]/action=log, change rule[a]/action=drop, colleague -rule[a], undo 2
            LIST            | REPORT | true  | import, colleague port[b]/mtu=1400, undo 1, undo 2, correct
            LEAF            | CORRECT | false | import, exchange, change motd=u, timer, exchange
            LEAF            | ADOPT | false | failed_read, exchange, change motd=u, timer
            LEAF            | CORRECT | false | import, exchange, undo 1, restart
            ORDERED_LIST    | ADOPT | false | import, colleague ^rule[b], import, undo 2
            ORDERED_LIST    | CORRECT | false | change rule[a]/action=drop, colleague ^rule[b], failed_read, undo 1
            LEAF            | REPORT | false | false_refusal, change motd=u, undo 1
            LEAF            | CORRECT | false | change motd=u, colleague motd=c, false_refusal, timer
            LEAF            | CORRECT | false | timed motd=u, cut, cancel
            LEAF_LIST       | CORRECT | false | value search[.=c], timed search[.=u], cancel
            MANDATORY       | ADOPT | false | change link[a]/kind=u, colleague -link[a], change link[a]/text=u, timer
            UNREADABLE_SECRET | REPORT | false | import, timed user[a]/password=u, cancel, change user[a]/password=u
            MANDATORY       | CORRECT | false | change link[a]/kind=u, timed -link[a], colleague link[a]/kind=c, cancel
            LEAF            | CORRECT | false | import, timed motd=u, restart, cancel, timer
            LEAF            | REPORT | false | timed motd=u, failed_read, expire
            LEAF            | CORRECT | false | service motd=b, lost_answer, service motd=b, restart
            ORDERED_LIST    | REPORT | false | import, ignored_updates, change rule[u]/action=drop ^rule[u], undo 2
            CHOICE          | REPORT | false | service clock/city=s, colleague clock/utc/offset=c, service clock/city=s
            LEAF            | REPORT | false | lost_answer, change motd=u, undo 1
            ORDERED_LIST    | REPORT | false | lost_answer, change rule[u]/action=drop ^rule[u], undo 1
            ORDERED_LIST    | REPORT | false | import, colleague -rule[a], failed_read, change rule[a]/action=drop
            ORDERED_LIST    | REPORT | false | lost_answer, change rule[a]/action=drop, colleague -rule[a], undo 1
            ORDERED_LIST    | REPORT | false | change rule[u]/action=drop ^rule[u], refusal, change rule[a]/action=drop, prior_import
            ORDERED_LIST    | REPORT | true  | import, ignored_set, change -rule[a]
            ORDERED_LIST    | REPORT | true  | import, ignored_updates, change rule[u]/action=drop ^rule[u], undo 2
            LEAF_LIST       | REPORT | false | refusal, change search[.=u], prior_import
            LEAF_LIST       | REPORT | false | value search[.=c], refusal, change -search, prior_import
            LEAF_LIST       | REPORT | false | value search[.=c], lost_answer, change -search, undo 2
            LEAF_LIST       | REPORT | false | value search[.=c], lost_answer, correct, change search[.=u]
            LEAF_LIST       | REPORT | false | ignored_updates, value search[.=c], undo 1
            LEAF_LIST       | REPORT | false | change search[.=u], colleague -search, undo 1, undo 2
            LEAF            | REPORT | false | service motd=b, ignored_set, service motd=b
            LEAF            | REPORT | false | import, colleague motd=c, ignored_set, change -motd
            LEAF            | REPORT | true  | import, undo 1, ignored_set, force
            CHOICE          | REPORT | false | ignored_set, change clock/city=u
            LIST            | CORRECT | true | import, colleague port[b]/mtu=1400, change port[b]/text=u, undo 2
            PRESENCE        | CORRECT | false | change ntp/server=u, colleague ntp/server=c, ignored_set, change -ntp
            LEAF            | ADOPT | false | change motd=u, colleague -motd, adopt, undo 2
            DEFAULT         | ADOPT | false | change port[a]/mtu=9000, colleague -port[a], failed_read, change port[a]/mtu=1500
            LEAF_LIST       | ADOPT | false | service search[.=s], import, colleague search[.=c], undo 2
            LEAF_LIST       | ADOPT | false | prior_import, colleague -search[.=a], adopt, undo 2
            LIST            | ADOPT | false | import, colleague port[b]/mtu=1400, undo 1, undo 2
            ORDERED_LIST    | ADOPT | false | import, colleague rule[c]/action=log ^rule[c], undo 1, undo 2
            ORDERED_LIST    | ADOPT | false | prior_import, undo 1, ignored_set, undo 2
            CHOICE          | CORRECT | false | lost_answer, change clock/city=u, colleague clock/utc/offset=c, undo 1
            CHOICE          | REPORT | false | change clock/city=u, colleague -clock, undo 1, undo 2
            RANGES          | REPORT | false | value vlan[.=4], undo 1
            RANGES          | REPORT | false | prior_import, colleague -vlan[.=2], failed_read, change -vlan
            RANGES          | CORRECT | false | value vlan[.=4], lost_answer, change -vlan, prior_import
            RANGES          | CORRECT | false | refusal, service vlan[.=3] vlan[.=5], prior_import, timer
            RANGES          | CORRECT | false | prior_import, value -vlan[.=2], undo 2, timer
            LEAF            | REPORT | false | lost_answer, change motd=u, colleague motd=c, false_refusal, timer
            LEAF            | REPORT | false | change motd=u, change -motd, colleague motd=c, ignored_set, correct
            LEAF            | REPORT | false | change motd=u, colleague -motd, undo 1, failed_read, undo 2
            LIST            | REPORT | false | change port[a]/text=u, colleague -port[a], lost_answer, undo 1, timer
            LIST            | REPORT | false | change port[a]/text=u, colleague -port[a], lost_answer, change -port[a]/text, timer
            LIST            | REPORT | false | import, colleague -port[a], change port[a]/text=u, change port[b]/text=u, undo 2
            CHOICE          | REPORT | false | import, colleague clock/city=c, refusal, change clock/city=u, undo 2
            CHOICE          | REPORT | false | import, colleague clock/city=c, false_refusal, change clock/city=u, undo 2
            LEAF_LIST       | REPORT | false | exchange, change search[.=u], undo 1, value search[.=c], exchange
            LEAF_LIST       | REPORT | false | change search[.=u], lost_answer, undo 1, colleague search[.=c], timer
            LEAF_LIST       | REPORT | false | service search[.=s], import, colleague -search[.=a], ignored_set, service search[.=s]
            RANGES          | REPORT | false | lost_answer, value vlan[.=4], change -vlan, failed_read, timer
            ORDERED_LIST    | REPORT | false | change rule[a]/action=drop, change rule[u]/action=drop ^rule[u], colleague ^rule[b], ignored_updates, undo 2
            ORDERED_LIST    | REPORT | false | change rule[a]/action=drop, colleague ^rule[b], failed_read, undo 1, timer
            ORDERED_LIST    | REPORT | false | change rule[u]/action=drop ^rule[u], change rule[a]/action=drop, service rule[s]/action=log, adopt, undo 2
            ORDERED_LIST    | REPORT | false | import, colleague ^rule[b], change ^rule[b], colleague -rule[a], undo 2
            ORDERED_LIST    | REPORT | false | import, colleague -rule[a], change rule[a]/action=drop, lost_answer, change rule[u]/action=drop ^rule[u]
            ORDERED_LIST    | REPORT | false | colleague ^rule[b], import, change rule[u]/action=drop ^rule[u], colleague ^rule[b], change -rule[a]
            ORDERED_LIST    | REPORT | false | change rule[a]/action=drop, change -rule[a], colleague ^rule[b], ignored_set, undo 2
            ORDERED_LIST    | REPORT | false | service rule[s]/action=log, change rule[a]/action=drop, change rule[u]/action=drop ^rule[u], undo 2, undo 4
            ORDERED_LIST    | CORRECT | false | change rule[u]/action=drop ^rule[u], lost_answer, change rule[a]/action=drop, undo 2
            ORDERED_LIST    | CORRECT | false | import, colleague -rule[a], ignored_updates, change rule[a]/action=drop, undo 2
            PRESENCE        | CORRECT | false | import, refusal, change ntp/server=u, failed_read, change -ntp/peer
            PRESENCE        | CORRECT | false | import, colleague -ntp, change ntp/server=u, colleague ntp/peer=c, undo 2
            LEAF_LIST       | CORRECT | false | import, colleague -search[.=a], failed_read, value search[.=c], restart
            MANDATORY       | CORRECT | false | change link[a]/kind=u, colleague -link[a], change link[a]/text=u, colleague link[a]/kind=c, undo 2
            CHOICE          | REPORT | false | change clock/utc/offset=u, colleague -clock, lost_answer, undo 1, change clock/city=u
            READABLE_SECRET | REPORT | false | change access/token=u, refusal, undo 1, colleague access/token=c, undo 2
            MANDATORY       | REPORT | false | lost_answer, change link[a]/kind=u, change -link[a], timer, correct
            ORDERED_LIST    | REPORT | false | refusal, change rule[u]/action=drop ^rule[u], ignored_updates, change rule[a]/action=drop, undo 2
            LEAF_LIST       | REPORT | false | lost_answer, change search[.=u], ignored_updates, value search[.=c], undo 2
            LEAF_LIST       | REPORT | false | lost_answer, value search[.=c], ignored_updates, value -search[.=c], undo 2
            LEAF_LIST       | REPORT | false | change search[.=u], colleague search[.=c], undo 1, undo 2
            LEAF_LIST       | REPORT | false | value search[.=c], change -search, colleague -search[.=a], undo 2, undo 3
            CHOICE          | CORRECT | true | import, lost_answer, change clock/utc/offset=u, colleague clock/city=c, undo 2
            LEAF_LIST       | REPORT | true | import, change -search[.=a], colleague search[.=c], service search[.=s], correct
            MANDATORY       | REPORT | false | service link[a]/kind=a link[a]/text=s, lost_answer, service link[a]/kind=a link[a]/text=s, colleague link[a]/kind=c, timer
            LIST            | CORRECT | false | import, colleague -port[a]/mtu, change -port[a], failed_read, undo 2
            LEAF_LIST       | CORRECT | false | import, colleague -search[.=a], ignored_set, service search[.=s], service search[.=s]
            MANDATORY       | ADOPT | false | change link[a]/kind=u, timed -link[a], colleague link[a]/kind=c, failed_read, cancel
            RANGES          | ADOPT | false | prior_import, undo 1, refusal, undo 2, value vlan[.=4]
            RANGES          | ADOPT | false | prior_import, import, refusal, undo 2, exchange
            ORDERED_LIST    | ADOPT | true | import, colleague ^rule[b], undo 1, undo 2
            UNREADABLE_SECRET | CORRECT | false | change user[a]/role=u, colleague -user[a], refusal, undo 1, service user[a]/role=s
            UNREADABLE_SECRET | CORRECT | false | change user[a]/password=u, colleague -user[a], false_refusal, change user[a]/role=u, undo 2
            UNREADABLE_SECRET | CORRECT | false | import, colleague -user[a], change user[a]/role=u, colleague user[a]/password=c, undo 2
            UNREADABLE_SECRET | CORRECT | false | change user[a]/password=u, undo 1, import, colleague user[a]/password=c, change user[a]/password=u
            UNREADABLE_SECRET | CORRECT | false | change user[a]/password=u, undo 1, import, colleague -user[a]/password, change user[a]/password=u
            UNREADABLE_SECRET | CORRECT | false | import, timed user[a]/password=u, failed_read, expire, change user[a]/password=u
        DEFAULT         | CORRECT | false | change port[a]/mtu=9000, colleague port[a]/mtu=1400, import, restart, undo 2
        DEFAULT         | CORRECT | true | import, colleague port[a]/mtu=1400, change port[a]/mtu=1500, exchange, undo 2, exchange
        READABLE_SECRET | CORRECT | true | import, undo 1, adopt, correct, service access/admin[.=s], colleague access/admin[.=c], service access/admin[.=s]
        CHOICE          | CORRECT | false | failed_read, service clock/city=s, lost_answer, timer
        LEAF            | REPORT | true  | import, timed -motd, cut, cancel, colleague -motd, restart
        LIST            | REPORT | false | change port[b]/text=u, failed_read, undo 1, timer
            LIST | CORRECT | true | import, refusal, colleague port[b]/mtu=1400, service port[b]/text=s, failed_read, change -port[a], correct
            PRESENCE | ADOPT | false | lost_answer, service ntp/peer=s, failed_read, service ntp/peer=s, correct
            LEAF_LIST | ADOPT | true | import, value -search[.=a], service search[.=s], colleague search[.=c], ignored_updates, correct
            LEAF_LIST | CORRECT | true | import, timed -search[.=a], expire, undo 3, service search[.=s], ignored_set, colleague search[.=c], correct
            ORDERED_LIST | CORRECT | true | import, false_refusal, change rule[u]/action=drop ^rule[u], ignored_set, colleague -rule[a], change ^rule[b], undo 3
            LEAF | CORRECT | true | import, timed motd=u, confirm, failed_read, colleague motd=c, undo 2, undo 3
            LEAF_LIST | CORRECT | true | import, undo 1, failed_read, correct, value search[.=c]
            CHOICE | CORRECT | true | import, change -clock, colleague clock/utc/offset=c, failed_read, undo 2, undo 3
            READABLE_SECRET | CORRECT | true | import, failed_read, colleague access/admin[.=c], colleague access/token=c, change access/admin[.=u], refusal, change access/token=u, undo 3
            READABLE_SECRET | ADOPT | true | import, lost_answer, change -access/token, colleague access/token=c, undo 2, change -access/token, undo 2
            MANDATORY | ADOPT | false | change link[a]/kind=u, colleague link[a]/kind=c, timed -link[a], colleague -link[a], cancel
            CHOICE | ADOPT | false | exchange, change clock/utc/offset=u, change -clock, exchange, failed_read, undo 2, undo 3
            PRESENCE | ADOPT | true | import, change -ntp, change ntp/server=u, lost_answer, undo 3, colleague ntp/peer=c, timer
            RANGES | CORRECT | true | import, change -vlan, lost_answer, colleague vlan[.=4], service vlan[.=3] vlan[.=5], service vlan[.=3] vlan[.=5]
            PRESENCE | REPORT | false | false_refusal, change ntp/server=u, colleague -ntp, lost_answer, undo 1, correct
            LIST | CORRECT | false | refusal, change port[a]/text=u, ignored_set, colleague -port[a], change -port[a]/text, undo 2
            ORDERED_LIST | ADOPT | false | import, failed_read, service rule[s]/action=log, ignored_updates, colleague -rule[b]/source, timer
            RANGES | ADOPT | false | refusal, value vlan[.=4], correct
            RANGES | CORRECT | false | failed_read, value vlan[.=4], correct
            ORDERED_LIST | CORRECT | false | change rule[u]/action=drop ^rule[u], false_refusal, change rule[a]/action=drop, failed_read, restart, change -rule[a]
            LEAF | REPORT | false | false_refusal, service motd=b, refusal, service motd=b
            LEAF_LIST | ADOPT | true | import, undo 1, false_refusal, undo 2, change -search[.=a]
            RANGES | REPORT | true | import, refusal, colleague vlan[.=4], correct, restart
            LEAF_LIST | REPORT | true | import, value -search[.=a], lost_answer, undo 2, failed_read, colleague search[.=s], restart
            RANGES | REPORT | false | prior_import, value -vlan[.=2], failed_read, colleague vlan[.=4], undo 2
            DEFAULT | ADOPT | true | import, undo 1, colleague port[a]/mtu=1400, service ttl=9, undo 2, ignored_updates, adopt
            MANDATORY | ADOPT | false | false_refusal, service link[a]/kind=a link[a]/text=s, false_refusal, service link[a]/kind=a link[a]/text=s
            RANGES | ADOPT | false | import, colleague -vlan[.=2], failed_read, service vlan[.=3] vlan[.=5], restart
            RANGES | ADOPT | true | import, lost_answer, colleague -vlan[.=2], service vlan[.=3] vlan[.=5], service vlan[.=3] vlan[.=5]
            READABLE_SECRET | ADOPT | false | failed_read, change access/admin[.=u], service access/admin[.=s]
            LIST | CORRECT | false | import, colleague -port[a], timed -port[a], restart, cancel, timer
            LIST | CORRECT | true | import, timed -port[a], lost_answer, expire, colleague -port[a], lost_answer, timer, timer
            LEAF_LIST | ADOPT | true | import, colleague -search, undo 1, undo 2, false_refusal, value -search[.=a], undo 4
            RANGES | ADOPT | true | import, colleague vlan[.=4], import, refusal, undo 2, false_refusal, timer, colleague -vlan[.=2], restart
            ORDERED_LIST | ADOPT | false | change rule[u]/action=drop ^rule[u], lost_answer, correct, change rule[a]/action=drop
            RANGES | CORRECT | false | colleague vlan[.=4], value vlan[.=4], colleague -vlan[.=2], failed_read, undo 1
            ORDERED_LIST | REPORT | false | change rule[a]/action=drop, false_refusal, undo 1, colleague -rule[a], restart
            ORDERED_LIST | REPORT | false | import, change rule[a]/action=drop, colleague -rule[a], failed_read, undo 2
            ORDERED_LIST | REPORT | false | import, change rule[u]/action=drop ^rule[u], colleague rule[c]/action=log ^rule[c], failed_read, undo 2
            LEAF_LIST | REPORT | false | service search[.=s], value search[.=c], failed_read, undo 2
            CHOICE          | ADOPT | true  | import, lost_answer, change clock/city=u, undo 2, colleague clock/city=c, timer
            UNREADABLE_SECRET | ADOPT | false | failed_read, change user[a]/password=u, lost_answer, change -user[a]/password, correct
            UNREADABLE_SECRET | CORRECT | true  | import, lost_answer, change user[a]/password=u, timer, change -user[a]/password, colleague user[a]/password=c
            UNREADABLE_SECRET | ADOPT | false | lost_answer, service user[a]/role=s, refusal, service user[a]/role=s, timer
            CHOICE          | ADOPT | false | change clock/utc/offset=u, failed_read, change clock/city=u, lost_answer, change -clock, colleague clock/city=c, correct
            MANDATORY       | REPORT | true  | import, colleague -link[a], timed link[a]/text=u, expire, failed_read, undo 3
            MANDATORY       | ADOPT | true  | import, lost_answer, correct, timer, ignored_set, colleague -link[a]/text, change -link[a]
            LEAF_LIST       | ADOPT | false | value search[.=c], colleague -search, exchange, change -search, value search[.=c], exchange
            LEAF_LIST       | ADOPT | true  | import, value -search[.=a], change search[.=u], failed_read, colleague -search, undo 2, undo 4
            READABLE_SECRET | REPORT | true  | import, undo 1, failed_read, correct, service access/admin[.=s]
        """)
    void sequenceKeepsTheRules(Shape shape, ConnectionSettings.Drift.Policy policy, boolean isExclusive, String steps) {
        assertThat(new Explorer(shape, new Setting(policy, isExclusive)).story(steps))
                .endsWith("\n");
    }

    /** Those that were found with reads as over gNMI. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DEFAULT   | ADOPT   | false | import, colleague port[a]/mtu=1400, undo 1, failed_read, undo 2
            DEFAULT   | ADOPT   | false | change port[a]/mtu=9000, colleague -port[a], failed_read, undo 1
            DEFAULT   | CORRECT | false | lost_answer, change port[a]/mtu=1500, colleague port[a]/mtu=1400, undo 1
            LEAF_LIST | ADOPT   | false | value search[.=c], import, false_refusal, undo 2, timer
            LEAF_LIST | ADOPT   | false | service search[.=s], import, refusal, undo 2, value search[.=c]
            LEAF_LIST | CORRECT | false | refusal, change search[.=u], refusal, prior_import, change -search
            LEAF_LIST | CORRECT | false | refusal, service search[.=s], refusal, prior_import, change -search[.=a]
            LEAF_LIST | CORRECT | false | value search[.=c], lost_answer, change -search, colleague search[.=s], undo 2
            LEAF_LIST | CORRECT | false | value search[.=c], service search[.=s], lost_answer, correct, change search[.=u]
            LEAF_LIST | CORRECT | false | change search[.=u], lost_answer, undo 1, colleague search[.=s], prior_import
            LEAF_LIST | CORRECT | true  | import, colleague search[.=c], refusal, restart, change -search[.=a]
            UNREADABLE_SECRET | CORRECT | true | import, change -user[a]/password, colleague -user[a], failed_read, undo 2, undo 3
            LEAF | CORRECT | true | import, colleague -motd, adopt, colleague motd=c, false_refusal, service motd=b, service motd=b
            LEAF | CORRECT | true | import, colleague -motd, change motd=u, false_refusal, colleague -motd, undo 2, change motd=u
            CHOICE | CORRECT | true | import, change -clock, change clock/city=u, failed_read, colleague clock/city=c, undo 2, undo 4
            DEFAULT | REPORT | true | import, false_refusal, change -port[a]/mtu, refusal, colleague -port[a], import, change port[a]/mtu=1500
            LEAF_LIST | CORRECT | false | lost_answer, colleague -search, change search[.=u], colleague search[.=c], false_refusal, change -search, prior_import
            ORDERED_LIST | ADOPT | true | import, refusal, service rule[s]/action=log, ignored_set, colleague ^rule[b], timer
            DEFAULT | CORRECT | true | import, colleague -port[a], change -port[a]/mtu, failed_read, undo 2
            PRESENCE | ADOPT | true | import, lost_answer, colleague -ntp, change -ntp, colleague ntp/peer=c, timer
            RANGES | ADOPT | true | import, change -vlan, service vlan[.=3] vlan[.=5], colleague vlan[.=4], ignored_set, correct
            UNREADABLE_SECRET | REPORT | true | import, colleague -user[a], change user[a]/role=u, failed_read, colleague user[a]/password=c, change -user[a], undo 3
            LIST | CORRECT | true | import, lost_answer, colleague -port[a], change port[b]/text=u, ignored_updates, change -port[a]/text, undo 3
            DEFAULT | ADOPT | true | import, colleague -port[a], failed_read, correct, ignored_updates, change port[a]/mtu=9000, undo 2
            MANDATORY | CORRECT | false | change link[a]/kind=u, failed_read, change -link[a], ignored_set, service link[a]/kind=a link[a]/text=s, service link[a]/kind=a link[a]/text=s
            CHOICE | REPORT | true | import, undo 1, refusal, force, correct, timer
            RANGES | REPORT | true | import, undo 1, force, colleague vlan[.=4], service vlan[.=3] vlan[.=5], ignored_updates, correct
            ORDERED_LIST | ADOPT | true | import, change rule[u]/action=drop ^rule[u], colleague ^rule[b], false_refusal, change -rule[a], undo 3
            UNREADABLE_SECRET | REPORT | true | import, colleague -user[a], lost_answer, change -user[a], colleague user[a]/password=c, undo 2
            ORDERED_LIST | ADOPT | true | import, colleague -rule[a], colleague rule[c]/action=log ^rule[c], lost_answer, change rule[u]/action=drop ^rule[u], colleague ^rule[b], timer
            LEAF | ADOPT | false | change motd=u, undo 1, failed_read, colleague -motd, undo 2
            LEAF_LIST | REPORT | false | failed_read, value search[.=c], correct
            LEAF_LIST | ADOPT | false | refusal, value search[.=c], colleague -search, colleague search[.=c], value -search[.=c]
            UNREADABLE_SECRET | REPORT | true | import, false_refusal, change user[a]/password=u, colleague -user[a]/password, undo 2
            ORDERED_LIST | REPORT | false | service rule[s]/action=log, change rule[a]/action=drop, refusal, undo 2, restart
            LIST | REPORT | true | import, change port[a]/text=u, false_refusal, undo 2, colleague -port[a]/mtu, undo 1
            READABLE_SECRET | REPORT | true | import, colleague access/token=c, change access/admin[.=u], exchange, undo 2, undo 1, exchange
            CHOICE | REPORT | false | service clock/city=s, refusal, colleague -clock, correct, restart
            DEFAULT | REPORT | false | change port[a]/mtu=1500, colleague -port[a], failed_read, undo 1
            ORDERED_LIST | ADOPT | true | import, exchange, undo 1, undo 2, change -rule[a], exchange
            PRESENCE | REPORT | true | import, undo 1, refusal, force, restart
            UNREADABLE_SECRET | ADOPT | true | import, undo 1, false_refusal, undo 2, change -user[a]
            CHOICE | ADOPT | true | import, colleague clock/city=c, change clock/city=u, refusal, undo 2, correct
            CHOICE | ADOPT | false | change clock/utc/offset=u, colleague -clock, undo 1, refusal, undo 2, correct
            LEAF | REPORT | false | false_refusal, service motd=b, false_refusal, service motd=b
            LEAF_LIST | REPORT | false | failed_read, change search[.=u], service search[.=s]
            LEAF_LIST | ADOPT | false | exchange, change search[.=u], service search[.=s], exchange
            PRESENCE | ADOPT | false | lost_answer, service ntp/peer=s, false_refusal, service ntp/peer=s
            READABLE_SECRET | ADOPT | false | failed_read, change access/admin[.=u], service access/admin[.=s]
            ORDERED_LIST | CORRECT | false | change rule[u]/action=drop ^rule[u], refusal, change rule[a]/action=drop, timer
            ORDERED_LIST | REPORT | false | colleague rule[c]/action=log ^rule[c], prior_import, false_refusal, change rule[u]/action=drop ^rule[u], colleague rule[c]/action=log ^rule[c], service rule[s]/action=log
            UNREADABLE_SECRET | CORRECT | true | import, colleague -user[a], change user[a]/role=u, failed_read, undo 2
            MANDATORY | ADOPT | true | import, colleague -link[a]/text, change -link[a], lost_answer, undo 2, correct
            PRESENCE | CORRECT | true | import, change -ntp, colleague ntp/server=c, undo 2, lost_answer, undo 3, correct
            UNREADABLE_SECRET | REPORT | false | change user[a]/password=u, change -user[a], refusal, colleague user[a]/password=c, change user[a]/role=u, correct
            UNREADABLE_SECRET | CORRECT | true | import, colleague -user[a], change user[a]/role=u, failed_read, undo 2, change user[a]/password=u
            DEFAULT | CORRECT | false | false_refusal, change port[a]/mtu=1500, undo 1
            UNREADABLE_SECRET | ADOPT | false | change user[a]/password=u, exchange, undo 1, exchange
            LIST | CORRECT | true | import, colleague port[a]/text=c, refusal, change port[b]/text=u, ignored_set, timer
            ORDERED_LIST    | REPORT | true  | import, colleague ^rule[b], change -rule[a], false_refusal, undo 2, correct
            DEFAULT         | ADOPT | false | import, refusal, timed -port[a]/mtu, refusal, colleague ttl=32, timer, cancel
            LEAF_LIST       | REPORT | true  | import, colleague search[.=s], change -search[.=a], service search[.=s], colleague search[.=c], correct
            LEAF            | CORRECT | true  | import, colleague motd=c, change motd=u, refusal, undo 2, timer
            LEAF_LIST       | CORRECT | true  | import, colleague -search, change -search, colleague search[.=s], exchange, undo 2, exchange
            LEAF_LIST       | ADOPT | true  | import, timed -search, lost_answer, confirm, colleague search[.=s], timer, undo 3
            LEAF_LIST       | REPORT | false | value search[.=c], colleague -search[.=a], lost_answer, service search[.=s], value -search[.=c], colleague search[.=c], timer
            ORDERED_LIST    | CORRECT | true  | import, false_refusal, colleague rule[a]/source=c, correct, failed_read, colleague ^rule[b], change -rule[a], undo 2
            ORDERED_LIST    | CORRECT | true  | import, colleague -rule[a], false_refusal, change rule[a]/action=drop, exchange, undo 2, exchange
            LEAF            | REPORT | true  | import, colleague -motd, change motd=u, exchange, undo 2, undo 1, exchange
            """)
    void sequenceKeepsTheRulesOverGnmi(
            Shape shape, ConnectionSettings.Drift.Policy policy, boolean isExclusive, String steps) {
        assertThat(new Explorer(shape, new Setting(policy, isExclusive).overGnmi()).story(steps))
                .endsWith("\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timed motd=u, restart, confirm                      | motd=u
            timed motd=u, cut, confirm                          | motd=u
            timed motd=u, reboot, confirm                       | motd=u
            timed motd=u, lost_answer, confirm, restart         | motd=u
            lost_answer, timed motd=u, restart, confirm         | motd=u
            change motd=c, timed motd=u, restart, cancel        | motd=c
            change motd=c, timed motd=u, drop, cancel, timer    | motd=c
            change motd=c, refusal, timed motd=u, cancel, timer | motd=c
            """)
    void gnmiCommitIsDecidedByItsIdInALaterSession(String steps, String kept) {
        var explorer = new Explorer(Shape.LEAF, new Setting(ConnectionSettings.Drift.Policy.REPORT, false).overGnmi());

        String story = explorer.story(steps);

        assertThat(story).endsWith("state=State[sync=in-sync, message=]]\n");
        assertThat(story.substring(story.lastIndexOf("device="))).contains(kept);
    }

    @Test
    void undoBringsBackTheRulesThatAnIgnoredUpdateHasCost() {
        assertThat(story(Shape.ORDERED_LIST, "import, ignored_updates, change rule[u]/action=drop ^rule[u], undo 2"))
                .containsSubsequence(
                        "status=differs", "/box/rule[name=a] is missing on the device; it is written whole")
                .endsWith("state=State[sync=in-sync, message=]]\n");
    }

    @Test
    void undoOfAnEditLeavesTheOrderThatAColleagueHasMadeSince() {
        assertThat(story(Shape.ORDERED_LIST, "change rule[a]/action=drop, colleague ^rule[b], undo 1"))
                .doesNotContain("gets the order")
                .contains("[/box/rule[name=b], /box/rule[name=a]], transactions=2")
                .endsWith("\n");
    }

    @Test
    void editInARuleWaitsUntilTheDeviceCanBeRead() {
        assertThat(story(Shape.ORDERED_LIST, "import, failed_read, change rule[a]/action=drop, timer"))
                .containsSubsequence("status=pending", "status=applied")
                .endsWith("\n");
    }

    @Test
    void undoOfAnUndoTakesAColleaguesValueAwayAgain() {
        var explorer =
                new Explorer(Shape.DEFAULT, new Setting(ConnectionSettings.Drift.Policy.CORRECT, false).overGnmi());

        assertThat(explorer.story("import, colleague port[a]/mtu=1400, change -port[a]/mtu, undo 2, undo 3"))
                .endsWith("\n");
    }

    @Test
    void deletedValueThatReturnsIsDriftAlsoIfAnUnansweredChangeHadIt() {
        assertThat(
                        story(
                                Shape.LIST,
                                "change port[a]/text=u, lost_answer, change port[b]/text=u, timer, change -port[a]/text, timer, colleague port[a]/text=c"))
                .endsWith("state=State[sync=drifted, message=--adopt or --correct]]\n");
    }

    @Test
    void undoDoesNotCallTheCaseThatItRestoresOverwritten() {
        String story = story(Shape.CHOICE, "colleague clock/city=c, change clock/utc/offset=u, undo 1");

        assertThat(story.substring(story.lastIndexOf("undo 1:")))
                .contains("/box/clock/city \"c\" returns")
                .doesNotContain("is missing", "overwritten");
    }

    @Test
    void cancellationCorrectsNoDrift() {
        var explorer = new Explorer(Shape.LIST, new Setting(ConnectionSettings.Drift.Policy.CORRECT, false));

        assertThat(explorer.story("change port[a]/text=u, colleague port[a]/text=c, timed port[b]/text=u, cancel"))
                .doesNotContain("AUDIT")
                .endsWith("state=State[sync=drifted, message=--adopt or --correct]]\n");
    }

    @Test
    void ruleIsNotDeletedInPart() {
        assertThat(story(Shape.ORDERED_LIST, "import, failed_read, change -rule[a]"))
                .contains("status=pending")
                .endsWith("\n");
    }

    @Test
    void retrySavesWhatAColleagueHasEditedSinceTheFirstTry() {
        assertThat(story(Shape.LEAF, "lost_answer, change motd=u, colleague motd=c, timer, undo 1"))
                .contains("/box/motd \"c\" returns")
                .endsWith("\n");
    }

    @Test
    void refusedCorrectionOfThePolicyIsNotSentWithTheNextChange() {
        var explorer = new Explorer(Shape.PRESENCE, new Setting(ConnectionSettings.Drift.Policy.CORRECT, false));

        assertThat(explorer.story("import, colleague ntp/peer=c, refusal, timer, change ntp/server=u, timer"))
                .containsSubsequence("status=refused", "change ntp/server=u:", "sync=drifted", "timer:", "AUDIT")
                .endsWith("state=State[sync=in-sync, message=]]\n");
    }

    @Test
    void smallEditBehindAnUnansweredCorrectionSaysThatItsListKeepsTheDrift() {
        assertThat(story(
                        Shape.LEAF_LIST,
                        "import, lost_answer, correct, colleague -search[.=a], value search[.=c], timer"))
                .containsSubsequence(
                        "becomes [\"c\"] on the device, which keeps the edits of others",
                        "the device keeps its own value",
                        "sync=drifted")
                .endsWith("\n");
    }

    @Test
    void cancellationKeepsAColleaguesValue() {
        assertThat(story(
                        Shape.MANDATORY,
                        "change link[a]/kind=u, timed -link[a], colleague link[a]/kind=c, lost_answer, cancel, timer"))
                .containsSubsequence("cancel:", "the device keeps its own value", "timer:", "/box/link[name=a]/kind=c")
                .endsWith("\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LEAF              | import, colleague motd=c, unasked motd=u, undo 2                          | motd=c
            LEAF              | import, colleague motd=c, unasked -motd, restart, correct                 | !motd
            LEAF              | import, lost_answer, unasked motd=u, colleague motd=c, timer, import      | motd=c
            LEAF              | import, colleague motd=c, unasked motd=u, change -motd                    | !motd
            ORDERED_LIST      | import, colleague ^rule[b], unasked rule[u]/action=drop ^rule[u], correct | rule[name=u]
            LIST              | change port[b]/text=u, colleague port[b]/mtu=1400, undo 1, undo 2         | mtu=1400
            PRESENCE          | import, change -ntp/peer, colleague ntp/peer=c, unasked -ntp, undo 3      | peer=c
            PRESENCE          | import, change -ntp/peer, colleague ntp/peer=c, unasked -ntp, correct     | !ntp
            UNREADABLE_SECRET | import, colleague user[a]/password=c, unasked user[a]/password=u, undo 2  | user
            """)
    void colleaguesWorkGoesOnlyWithConsent(Shape shape, String steps, String shown) {
        String story = story(shape, steps);

        assertThat(story).endsWith("\n");
        assertThat(story.contains("the change is held back")).as(story).isEqualTo(steps.contains("unasked"));
        assertThat(story.substring(story.lastIndexOf("device=")).contains(shown.replace("!", "")))
                .as(story)
                .isEqualTo(!shown.startsWith("!"));
    }

    @Test
    void undoOfTheImportOfOneValueLeavesThatOnTheDevice() {
        var explorer = new Explorer(Shape.LEAF_LIST, new Setting(ConnectionSettings.Drift.Policy.ADOPT, false));

        assertThat(explorer.story("service search[.=s], prior_import, undo 2"))
                .doesNotContain("it is overwritten")
                .endsWith(
                        "/box/search[.=a]=, /box/search[.=s]=} [], transactions=3, state=State[sync=in-sync, message=]]\n");
    }

    /** Returns the number of sequences. */
    static long check(int length) {
        return check(length, Boolean.getBoolean("trimtab.check.both"));
    }

    private static long check(int length, boolean isBoth) {
        Pattern wanted = Pattern.compile(System.getProperty("trimtab.check.only", ""));
        List<String> stories = new ArrayList<>();
        long sequences = 0;
        long executed = 0;
        for (Shape shape : Shape.values()) {
            for (Setting netconf : Setting.ALL) {
                for (Setting setting : List.of(netconf, netconf.overGnmi())) {
                    if (wanted.matcher(shape + " " + setting).find()) {
                        var explorer = new Explorer(shape, setting);
                        explorer.explore(isBoth || hasFullLength(shape, setting) ? length : length - 1);
                        System.err.printf("%s %s: %d sequences%n", shape, setting, explorer.sequences);
                        List<String> found = explorer.findings.values().stream()
                                .map(explorer::story)
                                .toList();
                        found.forEach(System.err::println);
                        stories.addAll(found);
                        sequences += explorer.sequences;
                        executed += explorer.executed;
                    }
                }
            }
        }
        System.err.printf("%d sequences of up to %d steps; %d steps were executed%n", sequences, length, executed);
        assertThat(stories.stream().map(story -> story.lines().findFirst().orElseThrow()))
                .as("the log has each step")
                .isEmpty();
        return sequences;
    }

    /** The two kinds of reads share the longest sequences, so that each shape has them with both, under different policies. */
    @SuppressWarnings("EnumOrdinal") // any even split will do
    private static boolean hasFullLength(Shape shape, Setting setting) {
        return setting.readsExactly() == ((shape.ordinal() + setting.policy().ordinal()) % 2 == 0);
    }

    private static String story(Shape shape, String steps) {
        return new Explorer(shape, new Setting(ConnectionSettings.Drift.Policy.REPORT, false)).story(steps);
    }
}
