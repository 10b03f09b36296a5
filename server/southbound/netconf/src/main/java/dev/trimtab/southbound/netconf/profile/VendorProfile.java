package dev.trimtab.southbound.netconf.profile;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.core.vendor.NetconfFacts;
import dev.trimtab.core.vendor.NetconfFacts.Habit;
import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.Profile;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Implements the device quirks that a vendor's file lists.
 *
 * @param usesOwnXml whether this session's data is outside the modules' namespaces
 */
record VendorProfile(String name, NetconfFacts facts, boolean usesOwnXml) implements Profile {
    private static final Duration AFTER_HELLO = Duration.ofMillis(100);
    private static final String IETF_NETCONF = """
        module ietf-netconf {
          namespace "urn:ietf:params:xml:ns:netconf:base:1.0";
          prefix nc;
          description "The parts of RFC 6241's module to which other modules refer.";
          revision 2011-06-01;
          typedef session-id-type { type uint32 { range "1..max"; } }
          typedef session-id-or-zero-type { type uint32; }
          typedef edit-operation-type { type enumeration { enum merge; enum replace; enum create; enum delete; enum remove; } }
          rpc get { input { anyxml filter; } }
          rpc get-config { input { anyxml filter; } }
          rpc copy-config { input { container target; } }
        }
        """;

    private boolean has(Habit habit) {
        return facts.habits().contains(habit);
    }

    @Override
    public Profile begin(NetconfSession session) throws IOException {
        if (has(Habit.MISSES_EARLY_REQUESTS)) {
            Uninterruptibles.sleepUninterruptibly(AFTER_HELLO); // NETCONF does not acknowledge a hello
        }
        return has(Habit.HAS_OWN_XML) ? new VendorProfile(name, facts, OwnXml.isUsedBy(session)) : this;
    }

    @Override
    public boolean locksBoth() {
        return !has(Habit.LOCKS_ONE);
    }

    @Override
    public boolean validatesBeforeCommit() {
        return !has(Habit.FORGETS_VALIDATED_EDITS);
    }

    @Override
    public Optional<String> unsafeValidation() {
        return has(Habit.ANY_COMMIT_CONFIRMS)
                ? Optional.of(
                        "the device has not validated it. There a validation confirms a colleague's 'commit confirmed', and so will this commit")
                : Optional.empty();
    }

    @Override
    public Optional<String> unsafeCancel(NetconfSession session) {
        if (has(Habit.ANY_COMMIT_CONFIRMS)) {
            return Optional.of("the device cannot cancel one, and any later commit would confirm it");
        }

        return has(Habit.KEEPS_UNCONFIRMED_COMMITS) && !(session.isBase11() && session.has("confirmed-commit:1.1"))
                ? Optional.of("the device has no cancel-commit, and may not undo one when its session ends")
                : Optional.empty();
    }

    @Override
    public boolean ignoresTimer() {
        return has(Habit.IGNORES_TIMER);
    }

    @Override
    public boolean interleaves(NetconfSession session) {
        return !has(Habit.DOES_NOT_INTERLEAVE) && Profile.super.interleaves(session);
    }

    @Override
    public boolean startsTimerAtRefusal() {
        return has(Habit.STARTS_TIMER_AT_REFUSAL);
    }

    @Override
    public boolean needsSave(NetconfSession session) {
        return !facts.save().isEmpty() || Profile.super.needsSave(session);
    }

    @Override
    public boolean savesByItself() {
        return has(Habit.SAVES_BY_ITSELF);
    }

    @Override
    public void save(NetconfSession session) throws IOException, RpcException {
        if (facts.save().isEmpty()) {
            Profile.super.save(session);
        } else if (facts.saved().isEmpty()) {
            session.run(facts.save());
        } else {
            XmlElement reply = session.call(facts.save());
            String result = reply.textAt("result");
            if (reply.all("ok").isEmpty() && !result.matches(facts.saved())) {
                throw RpcException.notUnderstood("the save has the result '" + result + "'");
            }
        }
    }

    @Override
    public Optional<String> text(NetconfSession session) throws IOException, RpcException {
        if (facts.text().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(session.read(facts.text())
                .everything()
                .filter(one ->
                        one.name().equals(facts.textElement()) && !one.text().isBlank())
                .findFirst()
                .orElseThrow(() -> RpcException.notUnderstood("no text in an element " + facts.textElement()))
                .text());
    }

    @Override
    public Optional<String> standIn(String module) {
        return has(Habit.CANNOT_GIVE_IETF_NETCONF) && module.equals("ietf-netconf")
                ? Optional.of(IETF_NETCONF)
                : Optional.empty();
    }

    @Override
    public EditStyle style(EditStyle usual) {
        if (has(Habit.LACKS_REMOVE)) {
            return new EditStyle(EditStyle.Removal.DELETE_EMPTY, EditStyle.Hidden.NOWHERE, usual.move());
        }
        if (has(Habit.MERGES_TOP_NODES)) {
            EditStyle.Move move = usual.move() == EditStyle.Move.TWO_EDITS
                    ? EditStyle.Move.TWO_EDITS_BELOW_TOP
                    : EditStyle.Move.ONE_EDIT;
            return new EditStyle(usual.removal(), EditStyle.Hidden.NOWHERE, move);
        }
        return has(Habit.EDITS_LIKE_LIBYANG)
                ? new EditStyle(
                        usual.removal(),
                        usual.hidden() == EditStyle.Hidden.NOWHERE ? usual.hidden() : EditStyle.Hidden.EVERYWHERE,
                        EditStyle.Move.INSERT,
                        true)
                : usual;
    }

    @Override
    public Optional<String> keyFault(String key) {
        if (!has(Habit.MANGLES_KEYS)) {
            return Optional.empty();
        }
        if (!key.equals(key.strip())) {
            return Optional.of(name + " strips blanks from a key, and would change another entry");
        }
        return key.contains("'") && key.contains("\"")
                ? Optional.of("a key with both kinds of quotes crashes " + name)
                : Optional.empty();
    }

    @Override
    public Set<String> hashedLeaves() {
        return facts.hashedLeaves();
    }

    @Override
    public String request(String operation) {
        return usesOwnXml ? OwnXml.request(operation) : operation;
    }

    @Override
    public String repair(String operation, String reply) {
        return has(Habit.ANSWERS_FOR_EACH_ENGINE) ? OwnXml.repair(operation, reply) : reply;
    }

    @Override
    public XmlElement data(XmlElement data) {
        return has(Habit.HAS_OWN_XML) ? OwnXml.data(data) : data;
    }

    @Override
    public Optional<String> nextPage(XmlReader.Message reply) {
        return Optional.ofNullable(reply.attributes().get("set-id"))
                .filter(_ -> !facts.nextPage().isEmpty())
                .map(id -> XmlText.element(
                        "get-next",
                        XmlText.attribute("xmlns", facts.nextPage()) + XmlText.attribute("set-id", id),
                        ""));
    }
}
