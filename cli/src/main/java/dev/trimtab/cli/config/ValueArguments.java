package dev.trimtab.cli.config;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.Schemas;
import dev.trimtab.cli.common.InputFile;
import dev.trimtab.cli.common.TargetsOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.value.ModelNode;
import dev.trimtab.cli.value.TypedValues;
import dev.trimtab.cli.value.TypedValues.Nulls;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.common.OperationDto;
import dev.trimtab.contract.targets.TargetsApi;
import dev.trimtab.document.DocumentReader;
import dev.trimtab.document.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What to write where. */
final class ValueArguments {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "PATH", description = "such as /site[site-id=a]/slice[slice-id=b]/sst")
    private ConfigPath path = ConfigPath.ROOT;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "JSON (RFC 7951), or a single value without quotes, whose type the model decides")
    private @Nullable String value;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "reads the value as JSON or YAML from a file, or from standard input when it is -")
    private @Nullable Path file;

    @Option(
            names = "--text-file",
            paramLabel = "FILE",
            description = "uses the unparsed text of a file as the value, such as a values.yaml; - is standard input")
    private @Nullable Path textFile;

    @Option(
            names = "--replace",
            description = "replaces the node with the value; by default, the value is merged into the node")
    private boolean replace;

    ValueArguments(Terminal terminal) {
        this.terminal = terminal;
    }

    /** @throws WrongInputException when there is not exactly one value, or it cannot be read */
    private Node value() throws IOException {
        if (Stream.of(value, file, textFile).filter(Objects::nonNull).count() != 1) {
            throw new WrongInputException(
                    textFile == null
                            ? "give one of VALUE and --file"
                            : "--text-file takes the place of VALUE and --file");
        }
        if (textFile != null) {
            return new Node.Scalar(1, terminal.text(textFile), false);
        }
        return value != null
                ? argument(value)
                : terminal.file(requireNonNull(file)).document();
    }

    private static Node argument(String text) {
        return DocumentReader.beginsAsJson(text)
                ? InputFile.naming("VALUE", () -> DocumentReader.DEFAULT.json(text))
                : new Node.Scalar(1, text, !Json.value(text).isTextual());
    }

    /** A leaf and a leaf-list have nothing to merge: they are put. An object that is merged deletes its members that are null. */
    Call<?, ApiChangeDto> request(ApiClient api, TargetsOption targets) throws IOException {
        boolean isMany = targets.isSelector() || path.hasWildcard();
        String target = targets.name();
        String selector = targets.selector().text();
        ModelNode at = ModelNode.root(() -> selector == null ? Schemas.of(api, target) : Schemas.ofFirst(api, selector))
                .at(replace || isMany ? path.requireNotBlank() : path);
        Node value = value();
        Nulls nulls = replace ? Nulls.DROP : isMany ? Nulls.REFUSE : Nulls.KEEP;
        JsonNode body = InputFile.naming("VALUE", () -> TypedValues.of(value, at, nulls));
        boolean merged = !replace && (body.isObject() || hasObjects(body));
        if (isMany) {
            return WriteCommands.transaction(
                    targets, new OperationDto(merged ? "update" : "replace", path.text()).withValue(body));
        }
        return merged
                ? Call.at(TargetsApi.UPDATE_DATA, target, path)
                        .query("create", "true")
                        .header("Content-Type", "application/merge-patch+json")
                        .body(body)
                : Call.at(TargetsApi.REPLACE_DATA, target, path).body(body);
    }

    private static boolean hasObjects(JsonNode body) {
        return body.isArray() && body.valueStream().anyMatch(JsonNode::isObject);
    }
}
