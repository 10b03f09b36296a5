package dev.trimtab.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.OperationDto;
import dev.trimtab.contract.models.ModelDto;
import dev.trimtab.contract.models.ModelListDto;
import dev.trimtab.contract.models.ModelsApi;
import dev.trimtab.contract.transactions.TransactionRequestDto;
import dev.trimtab.contract.transactions.TransactionsApi;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code models secrets MODEL}. */
final class ModelSecrets {

    static final String SECRET = "a node that is secret, such as /snmp/community/name or /.../pin";
    static final String PUBLIC = "a node that is not secret, although the defaults mark it as secret";

    private ModelSecrets() {}

    static void declare(Declaration secrets) {
        var name = secrets.argument("MODEL", "the model's name");
        var version = secrets.optionalArgument(
                "VERSION",
                "a version such as 2.1.0. The default is all versions, because the history contains values of earlier ones",
                "");
        var secret = secrets.repeatedOption("--secret PATH", SECRET);
        var open = secrets.repeatedOption("--public PATH", PUBLIC + ". This also undoes an earlier --secret");
        var declines = secrets.flag(
                "--no-defaults",
                "leaves readable what is only recognised as a secret by its name or its value, and turns the archive off unless a --secret is set");
        secrets.changes(api -> {
            if (!Collections.disjoint(secret.get(), open.get())) {
                throw new WrongInputException("a path cannot be both --secret and --public");
            }
            List<OperationDto> operations = added(api, name.get(), version.get()).stream()
                    .flatMap(model -> change(api, model, secret.get(), open.get(), declines.get()))
                    .toList();
            return Call.of(TransactionsApi.COMMIT_TRANSACTION)
                    .body(new TransactionRequestDto().withOperations(operations));
        });
    }

    /** @param version empty for all */
    static List<ModelDto> added(ApiClient api, String name, String version) {
        ModelListDto all = Call.of(ModelsApi.LIST_MODELS).send(api);
        if (!all.loadingOrEmpty().isEmpty()) {
            throw new WrongInputException(
                    "models are still being loaded; try again when 'trimtab models' lists them all");
        }
        List<ModelDto> models = all.models().stream()
                .filter(model -> model.name().equals(name)
                        && (version.isEmpty() || model.version().equals(version)))
                .filter(model ->
                        !model.stateOr(Json.object()).path("origin").asText().equals("built-in"))
                .toList();
        if (models.isEmpty()) {
            throw new WrongInputException("there is no added model '" + (name + " " + version).strip() + "'");
        }
        return models;
    }

    private static Stream<OperationDto> change(
            ApiClient api, ModelDto model, List<String> secret, List<String> open, boolean declines) {
        Set<String> secretPaths = paths(api, model, "secret-path");
        Set<String> publicPaths = paths(api, model, "public-path");
        secretPaths.addAll(secret);
        secret.forEach(publicPaths::remove);
        open.stream().filter(path -> !secretPaths.contains(path)).forEach(publicPaths::add);
        open.forEach(secretPaths::remove);
        String entry = ModelUpdate.entry(model);
        return Stream.of(
                new OperationDto("update", entry)
                        .withTarget("system")
                        .withValue(Json.object().put("default-secrets", !declines)),
                replace(entry + "/secret-path", secretPaths),
                replace(entry + "/public-path", publicPaths));
    }

    private static OperationDto replace(String list, Set<String> paths) {
        ArrayNode values = Json.object().arrayNode();
        paths.forEach(values::add);
        return paths.isEmpty()
                ? new OperationDto("delete", list).withTarget("system")
                : new OperationDto("replace", list).withTarget("system").withValue(values);
    }

    private static Set<String> paths(ApiClient api, ModelDto model, String setting) {
        return ModelUpdate.setting(api, model, setting)
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
