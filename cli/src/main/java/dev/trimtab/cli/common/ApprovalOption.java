package dev.trimtab.cli.common;

import dev.trimtab.client.ApiRequest;
import picocli.CommandLine.Option;

/** {@code --request-approval}, for a command without {@link ChangeOptions}. */
public final class ApprovalOption {
    @Option(
            names = "--request-approval",
            description = "if that needs a second person, asks for the approval; see 'approvals'")
    private boolean isGiven;

    public ApiRequest addTo(ApiRequest request) {
        return isGiven ? request.header("Prefer", "request-approval") : request;
    }
}
