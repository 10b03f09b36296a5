package dev.trimtab.cli.feature.services;

import dev.trimtab.cli.local.Program;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code services test FOLDER}. */
@Command(
        name = "test",
        description = {
            "Runs a service's template against the files in its folder tests; needs no server.",
            "The exit code is 1 if a test fails, and 2 if a file is wrong."
        })
final class ServicesTestCommand implements Callable<Integer> {
    private static final Program PROGRAM = new Program("dev.trimtab.app.ServiceTestMain");

    @Parameters(paramLabel = "FOLDER", description = "with the YANG files, template.yaml and tests/*.yaml")
    private String folder = "";

    @Option(
            names = "--with",
            paramLabel = "FOLDER",
            description = "a further model (YANG files and model.json), or a further service")
    private List<String> others = List.of();

    @Option(names = "--print", description = "prints each test's actual output as its 'expect', in place of comparing")
    private boolean prints;

    @Override
    public Integer call() throws Exception {
        PROGRAM.run(Stream.concat(Stream.of(prints ? "print" : "compare", folder), others.stream())
                .toList());
        return 0;
    }
}
