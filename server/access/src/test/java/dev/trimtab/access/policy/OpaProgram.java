package dev.trimtab.access.policy;

import java.nio.file.Path;

/** The program {@code opa}, and the policy's files. */
final class OpaProgram {
    static final Path HOME = Path.of(System.getProperty("trimtab.home", "../.."));
    static final Path POLICY = HOME.resolve("server/access/src/main/rego");
    static final Path DATA = HOME.resolve("server/access/src/main/resources/policy/data.json");
    static final Path PROGRAM = HOME.resolve(".tools/bin/opa");

    private OpaProgram() {}
}
