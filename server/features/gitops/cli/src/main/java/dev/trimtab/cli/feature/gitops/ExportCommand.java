package dev.trimtab.cli.feature.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Failures;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.config.SavedPlan;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.document.ConfigFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code export DIR}. */
@Command(
        name = "export",
        description =
                "Writes configurations as YAML: a folder for each target, a file for each entry of an outermost list.",
        footer = {
            "",
            "Secrets are sealed. In the folder of an exported target, files of entries that are gone are deleted."
        })
final class ExportCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "DIR", description = "the folder; it is made if it is missing")
    private Path folder = Path.of("");

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "only this target; may be repeated")
    private List<String> targets = List.of();

    ExportCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        FolderListing listing = Files.exists(folder) ? FolderListing.of(folder, targets) : FolderListing.empty();
        ObjectNode old = listing.texts();
        ObjectNode body = listing.body();
        targets.forEach(body.putArray("targets")::add);
        JsonNode export;
        try (ApiClient api = server.connect()) {
            export = api.send(
                            new ApiRequest("POST", "/api/v1/export").body(body).longerBy(SavedPlan.LARGE))
                    .body();
        }
        Set<String> exported =
                export.path("targets").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        Set<String> gone =
                export.path("gone").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        int changed = new ConfigFolder(folder).write(export.path("files"), gone, old);
        old.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> exported.contains(ConfigFiles.target(name))
                        && !export.path("files").has(name)
                        && !ConfigFiles.isReferable(name)
                        && !gone.contains(name))
                .forEach(name -> terminal.warn(name + " is the file of no entry that you see; it is left as it is"));
        export.path("masked")
                .forEach(target -> terminal.warn("you may not reveal the secrets of " + Plain.of(target)
                        + ": they stay as the files had them, or are written as (secret)"));
        export.path("partial")
                .forEach(target -> terminal.warn("the export of " + Plain.of(target)
                        + " is partial: what you may not read stays as the files had it, and is missing in new files."
                        + " Following them, or 'plan --prune', would delete it"));
        export.path("skipped")
                .forEach(fault -> terminal.warn(Failures.fault(fault)
                        + "; it is left as it is, because it may have values that you do not see"));
        if (targets.isEmpty()) {
            old.propertyStream()
                    .map(file -> ConfigFiles.target(file.getKey()))
                    .distinct()
                    .filter(target -> !exported.contains(target))
                    .forEach(target -> terminal.warn(
                            "the folder " + target + " is of no target that you see; it is left as it is"));
        }
        terminal.out()
                .println(folder + " has " + export.path("files").size() + " files of " + exported.size()
                        + (exported.size() == 1 ? " target; " : " targets; ") + changed + " changed");
        return ExitCode.OK;
    }
}
