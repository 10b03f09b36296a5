package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.credentials.ConnectionTrial;
import dev.trimtab.cli.credentials.CredentialsCommands;
import dev.trimtab.cli.credentials.PinQuestions;
import dev.trimtab.cli.model.StoredModels;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.NoAnswerException;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.connections.CertificatePins;
import dev.trimtab.contract.common.OperationDto;
import dev.trimtab.contract.models.ModelDto;
import dev.trimtab.contract.models.ModelsApi;
import dev.trimtab.contract.onboarding.ConnectionOutcomeDto;
import dev.trimtab.contract.onboarding.DeviceAdviceDto;
import dev.trimtab.contract.onboarding.FittingModelDto;
import dev.trimtab.contract.onboarding.ModuleFamilyDto;
import dev.trimtab.contract.onboarding.OnboardingApi;
import dev.trimtab.contract.targets.ImportWaiverDto;
import dev.trimtab.contract.targets.TargetSettingsDto;
import dev.trimtab.contract.targets.TargetsApi;
import dev.trimtab.contract.transactions.TransactionRequestDto;
import dev.trimtab.contract.transactions.TransactionsApi;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds the target of a first import, with its credentials and its model, and removes them again if the import fails or is a dry run. For one use. */
final class NewTarget {
    private static final String VERSION = "1.0.0";
    private static final Map<String, String> DEFAULTS = Map.of("profile", "standard", "encoding", "json-ietf");

    private final ApiClient api;
    private final Terminal terminal;
    private final String name;
    private final NewTargetOptions options;
    private final ObjectNode connection;
    private final Consumer<String> report;
    /** The last comes first. */
    private final Deque<Added> added = new ArrayDeque<>();

    private boolean hasTarget;

    /** The path of the model's entry, if this has added the model. */
    private String newModel = "";

    private record Added(String what, Call<?, ?> removal) {}

    /** @param report gets a line for each thing that is found or stored */
    NewTarget(ApiClient api, Terminal terminal, String name, NewTargetOptions options, Consumer<String> report) {
        this.api = api;
        this.terminal = terminal;
        this.name = name;
        this.options = options;
        this.connection = options.connection();
        this.report = report;
    }

    void add() throws IOException, InterruptedException {
        if (options.model.get().isEmpty() || options.storesLogin()) {
            requireFreeName();
        }
        List<OperationDto> login = options.storesLogin() ? List.of(login()) : List.of();
        String model = options.model.get();
        if (!model.isEmpty()) {
            store(login);
        } else if (options.isNetconf()) {
            var _ = tried(login);
            store(login);
            String credentials = connection.path("credentials").asText();
            model = stored(options.yang.fetch(
                    api,
                    options.device(),
                    credentials,
                    connection.path("profile").textValue()));
        } else {
            model = gnmiModel(tried(login).advice());
            store(login);
        }
        String[] parts = model.split("/", 2);
        Call.of(TargetsApi.ADD_TARGET)
                .body(new TargetSettingsDto()
                        .withName(name)
                        .withModel(parts[0])
                        .withVersion(parts[1])
                        .withConnection(connection))
                .json(api);
        hasTarget = true;
        added.push(new Added("target " + name, commit(ConnectionTrial.onEntry("delete", "target", name))));
        report.accept(Plain.line("target {} added", name)
                + (options.model.get().isEmpty() ? "; it is observed, so nothing is written to the device" : ""));
    }

    /** Nobody should answer questions, or wait for a model, for a target that cannot be added. */
    private void requireFreeName() {
        if (!name.matches("[a-z0-9][a-z0-9.-]{0,62}")) {
            throw new WrongInputException(
                    "a target's name must consist of up to 63 lower-case letters, digits, dots and hyphens");
        }
        try {
            var _ = Call.of(TargetsApi.GET_TARGET, name).json(api);
        } catch (RefusedException _) {
            return;
        }
        throw RefusedException.of(
                409,
                "the target " + name + " exists already. 'trimtab import " + name
                        + "' imports it again, and 'trimtab targets " + name + "' shows its connection");
    }

    /** Asks for the pin first, and only then for the password. */
    private OperationDto login() throws IOException {
        String credentials = options.credentials.get();
        if (!credentials.isEmpty() && CredentialsCommands.isStored(api, credentials)) {
            throw new WrongInputException(
                    "the credentials " + credentials + " exist. Use them without --username and --fingerprint,"
                            + " or add the device to them with 'trimtab credentials set " + credentials
                            + (options.isNetconf() ? " --ssh-host'" : " --tls-host'"));
        }
        String fingerprint = options.fingerprint.get();
        var questions = new PinQuestions(api, terminal, fingerprint.isEmpty() ? List.of() : List.of(fingerprint));
        ObjectNode files = options.isNetconf()
                ? Json.object().put("known_hosts", questions.hostKey(options.host(), options.device()))
                : Json.object().put(CertificatePins.FILE, questions.certificate(options.host(), options.device()));
        String username = options.username.get().isEmpty() && terminal.isInteractive()
                ? terminal.ask("user at the device: ")
                : options.username.get();
        if (!username.isEmpty()) {
            String password = terminal.password("password: ");
            if (password.isBlank()) {
                throw new WrongInputException("the password is empty; a script gives it as a line of standard input");
            }
            files.put("username", username).put("password", password);
        } else if (options.isNetconf()) {
            throw new WrongInputException("NETCONF needs a login: give --username or --credentials");
        }
        if (credentials.isEmpty()) {
            credentials =
                    free(name.replaceFirst("^\\d", "device-$0"), other -> CredentialsCommands.isStored(api, other));
        }
        connection.put("credentials", credentials);
        return ConnectionTrial.onEntry("create", "credential", credentials)
                .withValue(Json.object().set("files", files));
    }

    private void store(List<OperationDto> login) {
        String credentials = connection.path("credentials").asText();
        for (OperationDto create : login) {
            commit(create).json(api);
            added.push(new Added(
                    "credentials " + credentials,
                    commit(ConnectionTrial.onEntry("delete", "credential", credentials))));
            report.accept(Plain.line("credentials {} added", credentials));
        }
    }

    private ConnectionOutcomeDto tried(List<OperationDto> login) {
        ConnectionOutcomeDto outcome =
                new ConnectionTrial(api, name, connection).run(login, options.isNetconf() ? "" : options.yang.family());
        if (!outcome.outcome().equals("ok")) {
            throw RefusedException.of(
                    409,
                    outcome.message()
                            .replace("set connection/tls to false", "give --no-tls")
                            .replace("its gNMI capabilities.", "its gNMI capabilities. Give --model."));
        }
        return outcome;
    }

    /** Also puts the settings that fit the device into the connection, where the person has given none. */
    private String gnmiModel(@Nullable DeviceAdviceDto device) throws IOException, InterruptedException {
        if (device == null) {
            throw RefusedException.of(409, "this server is too old to find a device's model; give --model");
        }
        device.connection().forEachEntry(connection::putIfAbsent);
        if (!connection.has("encoding")) {
            throw RefusedException.of(409, "the device offers none of the encodings JSON_IETF, JSON and PROTO");
        }
        report.accept(Plain.line(
                "profile {}, encoding {}",
                connection.path("profile").asText(),
                connection.path("encoding").asText()));
        ModuleFamilyDto family = device.family();
        if (family != null) {
            report.accept(Plain.line("modules: {}. {}", family.name(), family.cost())
                    + (family.others().contains("openconfig") ? " For OpenConfig, give --openconfig." : ""));
        }
        FittingModelDto fitting = device.model();
        if (fitting == null || options.yang.wantsNew()) {
            return stored(options.yang.build(api, device));
        }
        report.accept(Plain.line("model {}/{} fits", fitting.name(), fitting.version()));
        fitting.warnings().forEach(warning -> terminal.warn(Plain.of(warning)));
        return fitting.name() + "/" + fitting.version();
    }

    /** Returns {@code NAME/VERSION} of an equal model, or else adds it. */
    private String stored(ObjectNode entry) {
        var models = new StoredModels(api);
        Optional<String> equal = models.equalTo(entry).map(one -> one.name() + "/" + one.version());
        if (equal.isPresent()) {
            report.accept(Plain.line("model {} has these modules already", equal.get()));
            return equal.get();
        }
        List<String> taken = models.all().stream().map(ModelDto::name).toList();
        String model = free(name.replace('.', '-').replaceFirst("^\\d", "device-$0"), taken::contains);
        List<String> warnings = models.add(model, VERSION, entry);

        newModel = "/system/models/model[name=" + model + "][version=" + VERSION + "]";
        added.push(new Added("model " + model + "/" + VERSION, Call.of(ModelsApi.REMOVE_MODEL, model, VERSION)));
        List<String> ofSecrets =
                warnings.stream().filter(one -> one.contains(" taken for ")).toList();
        report.accept(Plain.line("model {}/{} added", model, VERSION)
                + (warnings.size() == ofSecrets.size()
                        ? ""
                        : Plain.line("; 'trimtab models show {}' lists the faults of its YANG", model)));
        ofSecrets.forEach(one -> report.accept(Plain.line("{}", one)));
        return model + "/" + VERSION;
    }

    /** The device is the judge of the YANG that was built for it. A stored model keeps its rules. */
    void waive(List<ImportWaiverDto> waivers) {
        if (newModel.isEmpty() || waivers.isEmpty()) {
            return;
        }
        ObjectNode entry = Json.object();
        waivers.forEach(one -> entry.withArrayProperty("waiver")
                .addObject()
                .put("rule", one.rule())
                .put("reason", one.reason()));
        commit(new OperationDto("update", newModel).withTarget("system").withValue(entry))
                .json(api);
        waivers.forEach(one ->
                report.accept(Plain.line("waived, since the device breaks it wherever it applies: {}", one.rule())));
    }

    /** Removes all that {@link #add} has stored. People are told so, and after a failure what the device suggests. */
    void takeBack(boolean forPeople, boolean hasWorked) {
        if (forPeople
                && !hasWorked
                && hasTarget
                && !options.isNetconf()
                && !options.model.get().isEmpty()) {
            suggest();
        }
        for (Added one : added) {
            try {
                one.removal().json(api);
                if (forPeople) {
                    terminal.err().println(Plain.line("{} removed again", one.what()));
                }
            } catch (RefusedException | NoAnswerException e) {
                terminal.warn(Plain.line("{} could not be removed: {}", one.what(), e.getMessage()));
                return; // it needs the others
            }
        }
    }

    private void suggest() {
        JsonNode suggested;
        try {
            suggested = Call.of(OnboardingApi.TEST_CONNECTION, name)
                    .query("protocol", "gnmi")
                    .rawBody(Json.object().set("operations", Json.object().arrayNode()))
                    .json(api)
                    .at("/advice/connection");
        } catch (RefusedException | NoAnswerException _) {
            return; // only administrators may ask, and the import's own failure matters more
        }
        List<String> others = suggested
                .propertyStream()
                .filter(one -> !one.getValue()
                        .asText()
                        .equals(connection.path(one.getKey()).asText(DEFAULTS.get(one.getKey()))))
                .map(one -> (one.getKey().equals("profile") ? "--profile " : "--set " + one.getKey() + "=")
                        + one.getValue().asText())
                .toList();
        if (!others.isEmpty()) {
            terminal.err().println(Plain.line("the device's Capabilities suggest {}", String.join(" ", others)));
        }
    }

    private static Call<?, ?> commit(OperationDto operation) {
        return Call.of(TransactionsApi.COMMIT_TRANSACTION)
                .body(new TransactionRequestDto().withOperations(List.of(operation)));
    }

    private static String free(String wanted, Predicate<String> isTaken) {
        String stem = wanted.substring(0, Math.min(wanted.length(), 58));
        String free = stem;
        for (int number = 2; isTaken.test(free); number++) {
            free = stem + "-" + number;
        }
        return free;
    }
}
