package dev.trimtab.cli.credentials;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code credentials set NAME SOURCE...}. No secret is an argument, which other users of the machine could see. */
@Command(
        name = "set",
        description = "Stores credentials, in place of all files that they had. Nobody can read them back.",
        footer = {"", "Example: trimtab credentials set lab ca.crt=lab-ca.pem --ask username --ask password"})
final class CredentialsSetCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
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
            description = "asks for its content, or takes the next line of standard input")
    private List<String> asked = new ArrayList<>();

    @Option(names = "--description", paramLabel = "TEXT", description = "what they are for; not secret")
    private String description = "";

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    CredentialsSetCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new ChangeOutput(terminal);
    }

    @Override
    public Integer call() throws IOException {
        // Without a new description, the one that is there stays.
        ApiRequest request = CredentialsCommand.request("PUT", name, description.isEmpty() ? "/files" : "");
        ObjectNode body = description.isEmpty()
                ? files()
                : JsonNodeFactory.instance
                        .objectNode()
                        .put("description", description)
                        .set("files", files());
        try (ApiClient api = server.connect()) {
            return output.make(api, request.body(body), options);
        }
    }

    private ObjectNode files() throws IOException {
        ObjectNode files = JsonNodeFactory.instance.objectNode();
        for (String source : sources) {
            read(source, files);
        }
        for (String file : asked) {
            add(files, file, terminal.password(file + ": "));
        }
        if (files.isEmpty()) {
            throw new WrongInputException("name at least one file, a folder with files, or --ask FILE");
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
