package dev.trimtab.cli.credentials;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.DeviceAddress;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.credentials.CredentialsApi;
import dev.trimtab.contract.credentials.HostKeyDto;
import dev.trimtab.contract.credentials.HostKeyRequestDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code credentials set NAME SOURCE...}. No secret is an argument, which other users of the machine could see. */
@Command(
        name = "set",
        description =
                "Stores credentials, and replaces their earlier files. Host keys are kept, unless you give a known_hosts.",
        footer = {"", "Example: trimtab credentials set lab ca.crt=lab-ca.pem --ask username --ask password"})
final class CredentialsSetCommand implements Callable<Integer> {
    private static final String KNOWN_HOSTS = "known_hosts";

    private final Terminal terminal;

    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "NAME", description = "such as lab")
    private String name = "";

    @Parameters(
            index = "1..*",
            paramLabel = "SOURCE",
            description = "a file, a folder of files, or FILE=PATH to give a file another name")
    private List<String> sources = new ArrayList<>();

    @Option(
            names = "--ask",
            paramLabel = "FILE",
            description = "asks for the content of this file, or reads it from the next line of standard input")
    private List<String> asked = new ArrayList<>();

    @Option(
            names = "--ssh-host",
            paramLabel = "HOST[:PORT]",
            description =
                    "shows the host key of a NETCONF device, and pins it in place of that host's earlier key if you accept it. Also via-PROXY@HOST, or the fingerprint of a device that calls home")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--fingerprint",
            paramLabel = "SHA256:...",
            description = "accepts only the host key with this fingerprint, and does not ask")
    private List<String> fingerprints = new ArrayList<>();

    @Option(
            names = "--forget-host",
            paramLabel = "HOST[:PORT]",
            description =
                    "drops the keys of this host, so that its next login fails; an open session stays. Also via-PROXY@HOST, or a fingerprint")
    private List<String> forgotten = new ArrayList<>();

    @Option(names = "--description", paramLabel = "TEXT", description = "what they are for; not secret")
    private String description = "";

    private final ChangeOptions options = new ChangeOptions();

    private final ChangeOutput output;

    CredentialsSetCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new ChangeOutput(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        // Without a new description, the one that is there stays.
        ConfigPath path = CredentialsCommands.path(name, description.isEmpty() ? "/files" : "");
        if (hosts.isEmpty() && !fingerprints.isEmpty()) {
            throw new WrongInputException("--fingerprint needs --ssh-host");
        }
        ObjectNode files = files();
        ObjectNode body = description.isEmpty()
                ? files
                : Json.object().put("description", description).set("files", files);
        try (ApiClient api = server.connect()) {
            var stored = new StoredHostKeys(api, name);
            String before = stored.read();
            String keys = editKeys(api, before, files);
            files.remove(KNOWN_HOSTS);
            if (!keys.isEmpty()) {
                files.put(KNOWN_HOSTS, keys);
            }
            int exit = output.make(
                    api,
                    Call.at(TargetsApi.REPLACE_DATA, "system", path).body(body).request(),
                    options);
            // The next command of a script builds on these keys.
            if (exit == 0 && !options.dryRun() && !keys.equals(before) && !stored.await(keys)) {
                terminal.err()
                        .println(
                                "the server does not show these host keys yet; until it does, another 'credentials set' loses them");
            }
            return exit;
        }
    }

    private String editKeys(ApiClient api, String stored, ObjectNode files) throws IOException {
        var edit = new HostKeyEdit(stored);
        if (files.has(KNOWN_HOSTS)) {
            edit.replaceAll(files.path(KNOWN_HOSTS).asText());
        }
        forgotten.forEach(edit::forget);
        for (String host : hosts) {
            edit.pin(acceptedKey(api, host));
        }
        edit.summary().forEach(terminal.err()::println);
        if (!forgotten.isEmpty()) {
            terminal.err().println("an open session to such a host stays; to end it, remove its target");
        }
        return edit.file();
    }

    /** The line of known_hosts. */
    private String acceptedKey(ApiClient api, String host) throws IOException {
        DeviceAddress device = DeviceAddress.parse(host);
        HostKeyDto key = Call.of(CredentialsApi.FETCH_HOST_KEY)
                .body(new HostKeyRequestDto(device.host(), device.port(), device.proxy()))
                .send(api);
        String shown = Plain.line("{} shows the host key {} {}", host, key.type(), key.fingerprint());
        boolean isAccepted = fingerprints.isEmpty()
                ? host.equals(key.fingerprint()) || terminal.agrees(shown + ". Is it the device's?")
                : fingerprints.contains(key.fingerprint());
        if (!isAccepted) {
            throw new WrongInputException(shown + ", which was not accepted; nothing was stored");
        }
        return key.knownHosts();
    }

    private ObjectNode files() throws IOException {
        ObjectNode files = Json.object();
        for (String source : sources) {
            read(source, files);
        }
        for (String file : asked) {
            add(files, file, terminal.password(file + ": "));
        }
        if (files.isEmpty()) {
            throw new WrongInputException("name at least one file, a folder with files, or --ask FILE"
                    + (hosts.isEmpty() && forgotten.isEmpty() ? "" : "; to change host keys, enter the login again"));
        }
        return files;
    }

    private void read(String source, ObjectNode files) throws IOException {
        String[] parts = source.split("=", 2);
        Path path = Path.of(parts[parts.length - 1]);
        if (parts.length == 2) {
            if (!Files.exists(path)) { // it may be the secret itself, so it is not repeated
                throw new WrongInputException("there is no file at the path after " + parts[0]
                        + "=; to type the content, use --ask " + parts[0]);
            }
            add(files, parts[0], terminal.text(path));
            return;
        }
        try (Stream<Path> inside = Files.isDirectory(path)
                ? Files.list(path).filter(CredentialsSetCommand::isVisibleFile)
                : Stream.of(path)) {
            for (Path file : inside.sorted().toList()) {
                add(files, String.valueOf(file.getFileName()), terminal.text(file));
            }
        }
    }

    private static boolean isVisibleFile(Path file) {
        return Files.isRegularFile(file) && !String.valueOf(file.getFileName()).startsWith(".");
    }

    private static void add(ObjectNode files, String file, String text) {
        if (files.has(file) || text.isBlank()) {
            throw new WrongInputException("the file " + file + (files.has(file) ? " is given twice" : " is empty"));
        }
        files.put(file, text);
    }
}
