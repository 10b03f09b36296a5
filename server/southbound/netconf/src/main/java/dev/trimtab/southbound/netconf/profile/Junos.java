package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.Profile;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Juniper's Junos. Read in ncclient, clixon-controller and their bug reports; not seen.
 *
 * @param isNative whether the device lacks {@code rfc-compliant} or {@code yang-compliant}, so that its data is outside the modules' namespaces
 */
record Junos(boolean isNative) implements Profile {
    private static final String NATIVE = "http://xml.juniper.net/xnm/1.1/xnm";
    private static final String ANNOTATIONS = "http://xml.juniper.net/junos/";
    private static final Pattern MODULE_NAMESPACE =
            Pattern.compile("(<[\\w.-]+) xmlns=\"http://yang\\.juniper\\.net/[\\w-]+/conf/[^\"]*\"");
    private static final Pattern CHOICE_KEYS =
            Pattern.compile("<choice-ident>([\\w-]+)</choice-ident><choice-value(?:/>|>([^<]*)</choice-value>)");
    private static final Pattern RESULTS = Pattern.compile("</?(commit-results|routing-engine)( [^<>]*)?>");

    @Override
    public String name() {
        return "junos";
    }

    @Override
    public boolean savesByItself() {
        return true;
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.startsWith("http://xml.juniper.net/netconf/junos/");
    }

    @Override
    public Profile begin(NetconfSession session) throws IOException {
        try {
            XmlElement reply = session.call(
                    "<get-config><source><running/></source><filter type=\"subtree\"><configuration><version/></configuration></filter></get-config>");
            return new Junos(reply.everything().anyMatch(one -> one.namespace().equals(NATIVE)));
        } catch (RpcException _) {
            return this;
        }
    }

    /** Junos always announces {@code :interleave}, but answers on such a session only if its configuration allows that too. */
    @Override
    public boolean interleaves(NetconfSession session) {
        return false;
    }

    /** The lock on the candidate covers the whole configuration. */
    @Override
    public boolean locksBoth() {
        return false;
    }

    @Override
    public Optional<String> unsafeCancel(NetconfSession session) {
        return Optional.of("Junos cannot cancel one, and any later commit would confirm it");
    }

    @Override
    public Optional<String> unsafeValidation() {
        return Optional.of(
                "the device has not validated it. On Junos a validation confirms a colleague's 'commit confirmed', and so will this commit");
    }

    /** Junos has no {@code remove}, and a value in the deletion of a leaf is a syntax error. */
    @Override
    public EditStyle style(EditStyle usual) {
        return new EditStyle(EditStyle.Removal.DELETE_EMPTY, EditStyle.Hidden.NOWHERE, usual.move());
    }

    @Override
    public Set<String> hashedLeaves() {
        return Set.of("authentication-key", "secret", "ascii-text", "simple-password", "plain-text-password-value");
    }

    @Override
    public String request(String operation) {
        return isNative
                ? CHOICE_KEYS
                        .matcher(MODULE_NAMESPACE.matcher(operation).replaceAll("$1"))
                        .replaceAll("<$1>$2</$1>")
                : operation;
    }

    /** Commit and validate answer for each routing engine, in elements that some releases do not close, and not always with {@code ok}. */
    @Override
    public String repair(String operation, String reply) {
        boolean isCommit = operation.startsWith("<commit");
        if (!isCommit && !operation.startsWith("<validate")) {
            return reply;
        }
        String flat = RESULTS.matcher(reply).replaceAll("");
        return flat.contains("<xnm:error")
                ? flat
                : flat.replace(isCommit ? "<commit-success/>" : "<commit-check-success/>", "<ok/>");
    }

    /** Nodes without a namespace are found by their names. Comments on statements are no data. */
    @Override
    public XmlElement data(XmlElement data) {
        return data.with(
                data.namespace().equals(NATIVE) ? "" : data.namespace(),
                data.children().stream()
                        .filter(child -> !(child.name().equals("comment")
                                && child.namespace().startsWith(ANNOTATIONS)))
                        .map(this::data)
                        .toList());
    }
}
