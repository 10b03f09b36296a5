package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.Schemas;
import dev.trimtab.cli.common.Arguments;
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
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What to write where. */
final class ValueArguments extends Arguments {
    private final Terminal terminal;

    private final Supplier<ConfigPath> path =
            argument("PATH", "such as /site[site-id=a]/slice[slice-id=b]/sst", ConfigPath.class);

    private final Supplier<Optional<String>> value = optionalArgumentOf(
            "VALUE", "JSON (RFC 7951), or a single value without quotes, whose type the model decides", String.class);

    private final Supplier<Optional<Path>> file = optionOf(
            "-f, --file FILE",
            "reads the value as JSON or YAML from a file, or from standard input when it is -",
            Path.class);

    private final Supplier<Optional<Path>> textFile = optionOf(
            "--text-file FILE",
            "uses the unparsed text of a file as the value, such as a values.yaml; - is standard input",
            Path.class);

    private final Supplier<Boolean> replace =
            flag("--replace", "replaces the node with the value; by default, the value is merged into the node");

    ValueArguments(Terminal terminal) {
        this.terminal = terminal;
    }

    /** @throws WrongInputException when there is not exactly one value, or it cannot be read */
    private Node value() throws IOException {
        if (Stream.of(value.get(), file.get(), textFile.get())
                        .filter(Optional::isPresent)
                        .count()
                != 1) {
            throw new WrongInputException(
                    textFile.get().isEmpty()
                            ? "give one of VALUE and --file"
                            : "--text-file takes the place of VALUE and --file");
        }
        if (textFile.get().isPresent()) {
            return new Node.Scalar(1, terminal.text(textFile.get().orElseThrow()), false);
        }
        return value.get().isPresent()
                ? parse(value.get().orElseThrow())
                : terminal.file(file.get().orElseThrow()).document();
    }

    private static Node parse(String text) {
        return DocumentReader.beginsAsJson(text)
                ? InputFile.naming("VALUE", () -> DocumentReader.DEFAULT.json(text))
                : new Node.Scalar(1, text, !Json.value(text).isTextual());
    }

    /** A leaf and a leaf-list have nothing to merge: they are put. An object that is merged deletes its members that are null. */
    Call<?, ApiChangeDto> request(ApiClient api, TargetsOption targets) throws IOException {
        boolean isMany = targets.isSelector() || path.get().hasWildcard();
        String target = targets.name();
        String selector = targets.selector().text();
        ModelNode at = ModelNode.root(() -> selector == null ? Schemas.of(api, target) : Schemas.ofFirst(api, selector))
                .at(replace.get() || isMany ? path.get().requireNotBlank() : path.get());
        Node given = value();
        Nulls nulls = replace.get() ? Nulls.DROP : isMany ? Nulls.REFUSE : Nulls.KEEP;
        JsonNode body = InputFile.naming("VALUE", () -> TypedValues.of(given, at, nulls));
        boolean merged = !replace.get() && (body.isObject() || hasObjects(body));
        if (isMany) {
            return WriteCommands.transaction(
                    targets,
                    new OperationDto(merged ? "update" : "replace", path.get().text()).withValue(body));
        }
        return merged
                ? Call.at(TargetsApi.UPDATE_DATA, target, path.get())
                        .query("create", "true")
                        .header("Content-Type", "application/merge-patch+json")
                        .body(body)
                : Call.at(TargetsApi.REPLACE_DATA, target, path.get()).body(body);
    }

    private static boolean hasObjects(JsonNode body) {
        return body.isArray() && body.valueStream().anyMatch(JsonNode::isObject);
    }
}
