package dev.trimtab.cli.common;

import dev.trimtab.cli.client.Call;
import picocli.CommandLine.Option;

/** {@code --request-approval}, for a command without {@link ChangeOptions}. */
public final class ApprovalOption {
    @Option(
            names = "--request-approval",
            description = "requests an approval if a second person must agree; see 'requests'")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }

    public <B, A> Call<B, A> addTo(Call<B, A> call) {
        return isGiven ? call.header("Prefer", "request-approval") : call;
    }
}
