package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/** The text of a zone. Its serial number is a hash of its records, or counts its changes. Source: ADR 57. */
final class ZoneFile {
    static final String SUFFIX = ".zone";

    private static final Pattern SERIAL = Pattern.compile("(?m)^@ IN SOA \\S+ \\S+ (\\d{1,10}) ");
    private static final long SERIAL_MAX = 0xffff_ffffL;

    private ZoneFile() {}

    /** All of a zone but its serial number. */
    static JsonNode part(String zone, String server, String contact, Set<String> records, boolean counts) {
        return Members.object()
                .put(
                        "before",
                        "; " + Output.NOTICE + "$ORIGIN " + zone + ".\n$TTL 300\n@ IN SOA " + server + ". " + contact
                                + ". ")
                .put(
                        "after",
                        " 3600 600 1209600 300\n@ IN NS " + server + ".\n"
                                + records.stream().map(line -> line + "\n").collect(Collectors.joining()))
                .put("counts", counts);
    }

    /** @param present empty if there is no such file */
    static String text(JsonNode part, String present) {
        String before = part.path("before").asText();
        String after = part.path("after").asText();
        if (!part.path("counts").asBoolean()) {
            var hash = new CRC32();
            hash.update((before + after).getBytes(StandardCharsets.UTF_8));
            return before + Math.max(1, hash.getValue()) + after;
        }
        Matcher found = SERIAL.matcher(present);
        long serial = found.find() ? Long.parseLong(found.group(1)) : 0;
        return present.equals(before + serial + after) ? present : before + (serial % SERIAL_MAX + 1) + after;
    }
}
