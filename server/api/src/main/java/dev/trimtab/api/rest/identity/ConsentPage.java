package dev.trimtab.api.rest.identity;

import com.google.common.html.HtmlEscapers;
import io.javalin.http.Context;
import java.net.URI;

/**
 * Asks the user before a command gets its login, since any local program can claim to be that command. The code is only in this page,
 * which other sites can neither read nor frame. Source: RFC 8252, section 8.6.
 */
final class ConsentPage {
    private ConsentPage() {}

    /** @param command the command's loopback address, with its code */
    static void send(Context ctx, URI command) {
        String allow = HtmlEscapers.htmlEscaper().escape(command.toString());
        String cancel = allow.substring(0, allow.indexOf('?')) + "?error=cancelled";
        ctx.header("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
                .contentType("text/html;charset=utf-8")
                .result("""
                        <!doctype html>
                        <html lang="en">
                        <meta name="viewport" content="width=device-width, initial-scale=1">
                        <title>Allow this login? - Trimtab</title>
                        <style>
                          :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
                          main { max-width: 34rem; margin: 4rem auto; padding: 1rem }
                          a { display: inline-block; margin-right: 1rem; padding: .5rem 1rem; border: 1px solid; border-radius: .25rem }
                          a { color: inherit; text-decoration: none }
                          a:last-child { color: white; background: #1f5fbf; border-color: #1f5fbf }
                        </style>
                        <main>
                          <h1>Allow this login?</h1>
                          <p>A program at port %d of this computer wants to log in to Trimtab as you. It would get all your rights.</p>
                          <p>Allow it only if you have just run <code>trimtab login --browser</code>, and the address in your terminal has this port.</p>
                          <p><a href="%s">Cancel</a> <a href="%s">Allow</a></p>
                        </main>
                        </html>
                        """.formatted(command.getPort(), cancel, allow));
    }
}
