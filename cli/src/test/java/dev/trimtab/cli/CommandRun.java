package dev.trimtab.cli;

import dev.trimtab.cli.common.Terminal;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Help.Ansi;

/**
 * What one command line led to.
 *
 * @param out standard output
 * @param err standard error
 */
public record CommandRun(int code, String out, String err) {

    /** Where command lines are run: with a session file of their own. */
    public record Place(Path session, String input, Ansi ansi, String editor) {
        public Place(Path folder) {
            this(folder.resolve("session.json"), "", Ansi.OFF, "false");
        }

        public Place withInput(String text) {
            return new Place(session, text, ansi, editor);
        }

        public Place withColours() {
            return new Place(session, input, Ansi.ON, editor);
        }

        /** With a command that changes the file whose name comes after it. */
        public Place withEditor(String command) {
            return new Place(session, input, ansi, command);
        }

        public CommandRun run(String... words) {
            var out = new StringWriter();
            var err = new StringWriter();
            var terminal = new Terminal(
                    new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                    new PrintWriter(out),
                    new PrintWriter(err),
                    ansi,
                    Map.of("TRIMTAB_SESSION", session.toString(), "EDITOR", editor));
            int code = Main.run(terminal, words);
            return new CommandRun(code, out.toString(), err.toString());
        }
    }
}
