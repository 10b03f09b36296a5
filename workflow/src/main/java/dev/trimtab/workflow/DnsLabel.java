package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Function;
import net.thisptr.jackson.jq.PathOutput;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.Version;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.path.Path;

/**
 * The function {@code dnslabel}: a list of texts as one name that Kubernetes accepts. It ends with a hash of the list, so that lists that
 * read alike get different names.
 */
final class DnsLabel implements Function {
    private static final int READABLE_CHARS = 50;
    private static final int HASH_CHARS = 12;

    @Override
    public void apply(
            Scope scope, List<Expression> arguments, JsonNode in, Path path, PathOutput output, Version version)
            throws JsonQueryException {
        if (!in.isArray() || !in.valueStream().allMatch(JsonNode::isTextual)) {
            throw new JsonQueryException("dnslabel takes a list of texts");
        }
        String joined = in.valueStream().map(JsonNode::asText).collect(Collectors.joining("-"));
        String readable = joined.substring(0, Math.min(joined.length(), READABLE_CHARS));
        String hash = Hashing.sha256()
                .hashString(in.toString(), StandardCharsets.UTF_8)
                .toString()
                .substring(0, HASH_CHARS);
        String label = (readable + "-" + hash)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceFirst("^-", "");
        output.emit(TextNode.valueOf(label), null);
    }
}
