package dev.trimtab.engine.schema;

import dev.trimtab.engine.type.LeafType;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;

/** The passwords, keys and communities in the modules of standards and vendors. They go by names and types, since groupings put them in many places. */
final class DefaultSecrets {

    /** Names that mean a secret in all of these modules. */
    private static final String COMMON = "([^/]*[-_])?(password|passphrase|secret|psk)(-hashed)?"
            + "|(secret|shared|pre-?shared|private|auth|authentication|encryption|privacy)-key(-hashed)?";

    private static final String NONE = "";

    private static final List<Family> FAMILIES = List.of(
            Family.of(
                    "openconfig-",
                    "routing-password|crypt-password-type",
                    "ha-key|key-clear-text|ntp-key/(config|state)/key-value",
                    NONE),
            Family.of(
                    "ietf-",
                    "crypt-hash",
                    "community/(text|binary)-name|keystring|hexadecimal-string|ospfv[23]-key|keys/value"
                            + "|(authentication|keying-material|integrity|encryption|md5|sha|des|aes|level-[12]|hello-authentication)/key",
                    NONE),
            Family.of(
                    "Cisco-IOS-XE-",
                    NONE,
                    "(password|secret|key|key-string|key-pwd|shared-secret|[^/]*shared-key|server-key|api-?key|key-host|key-address|(local|remote)-option)"
                            + "/(key|clear|encrypted|text|word|string|hex|pwd|zero|six|key-value)"
                            + "|(area|domain)-password/name|authentication-key/(md5|md5-cfg|sha[12]|[ch]mac-[^/]*)"
                            + "|(key|ak)-[0467]|key-string|unc-pwd|passwd|(old|new)pass|password-(string|text)|md5/hex-string|auth/md5|host/key"
                            + "|(aaa|api|clear|mpsk|psk|trust|unencryt|wep)-key|(clear|auth)-token|community-string|snmp-community",
                    "snmp-server/community(-config)?/name|community-map-list/name|community-or-user"
                            + "|authentication-password/name|key-address-host/key"),
            Family.of(
                    "Cisco-IOS-XR-",
                    "(Proprietary|Md5|Type\\d+)-password",
                    "password/encrypted|encryption-aes|secret-text|key-id/key-string",
                    "[^/]*(default|encrypted|user)-community(-map)?/community-name|community-string|secret/secret-name"),
            Family.of(
                    "junos-",
                    "unreadable",
                    "plain-text-password-value|ascii-text|[^/]*key/hexadecimal|rmon/event/community|snmp-community",
                    "snmp/(community|trap-group)/name"),
            Family.of("nokia-", "(encrypted|hashed)-leaf.*", "notify-community|passkey|md5-authentication-key", NONE),
            Family.of(
                    "srl_nokia-",
                    "(routing|user|macsec)-password",
                    "community-entry/community|server-profile/key",
                    NONE),
            Family.of(
                    "huawei-",
                    "(one-input-)?password(-extend)?|(msdp|ssl)-password-type|key-hex-string",
                    "secret-value",
                    NONE),
            Family.of(
                    "sonic-",
                    NONE,
                    "passkey|(primary|fallback)_cak|SNMP_USER_\\w+_PASSWORD|NTP_KEY_LIST/value",
                    "SNMP_COMMUNITY_LIST/name"));

    /**
     * The modules whose names begin with {@code prefix}.
     *
     * @param types names of typedefs
     * @param leaves ends of the paths of leaves that are no keys, up to three names
     * @param keys the same of keys
     */
    private record Family(String prefix, Pattern types, Pattern leaves, Pattern keys) {

        static Family of(String prefix, String types, String leaves, String keys) {
            return new Family(prefix, Pattern.compile(types), ending(COMMON + "|" + leaves), ending(keys));
        }

        private static Pattern ending(String names) {
            return Pattern.compile("/(" + names + ")$");
        }

        boolean has(SchemaNode leaf) {
            return leaf.module().startsWith(prefix)
                    && (hasType(leaf.type())
                            || (isText(leaf.type())
                                    && (leaf.isKey() ? keys : leaves)
                                            .matcher(end(leaf, 3))
                                            .find()));
        }

        private boolean hasType(LeafType type) {
            for (TypeDefinition<?> step = type.definition(); step != null; step = step.getBaseType()) {
                if (isText(type)
                        && types.matcher(step.getQName().getLocalName()).matches()) {
                    return true;
                }
            }
            return type.members().stream().anyMatch(this::hasType);
        }
    }

    private DefaultSecrets() {}

    static boolean has(SchemaNode leaf) {
        return FAMILIES.stream().anyMatch(family -> family.has(leaf));
    }

    /** A number, a flag or a reference with such a name only selects a secret. */
    private static boolean isText(LeafType type) {
        return type.base() == LeafType.Base.STRING
                || type.base() == LeafType.Base.BINARY
                || type.members().stream().anyMatch(DefaultSecrets::isText);
    }

    private static String end(@Nullable SchemaNode node, int names) {
        return node == null || names == 0 ? "" : end(node.parent(), names - 1) + "/" + node.name();
    }
}
