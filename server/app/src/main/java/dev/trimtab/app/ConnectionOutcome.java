package dev.trimtab.app;

import dev.trimtab.contract.credentials.ConnectionOutcomeDto;
import java.util.List;

/** How a test of a connection went. The message is a sentence without its full stop. */
record ConnectionOutcome(String outcome, String message, List<String> modules) {
    private ConnectionOutcome(String outcome, String message) {
        this(outcome, message, List.of());
    }

    /** The system has given an answer of its protocol. */
    static ConnectionOutcome ok(String message) {
        return new ConnectionOutcome("ok", message);
    }

    /** Something answers, but that proves too little. */
    static ConnectionOutcome unclear(String message) {
        return new ConnectionOutcome("unclear", message);
    }

    static ConnectionOutcome failed(String message) {
        return new ConnectionOutcome("failed", message);
    }

    /** Nothing was sent. */
    static ConnectionOutcome notTried(String message) {
        return new ConnectionOutcome("not-tried", message);
    }

    ConnectionOutcome and(String sentence) {
        return new ConnectionOutcome(outcome, message + ". " + sentence, modules);
    }

    ConnectionOutcome withModules(List<String> announced) {
        return new ConnectionOutcome(outcome, message, announced);
    }

    ConnectionOutcomeDto dto() {
        return new ConnectionOutcomeDto(outcome, message + ".", modules.isEmpty() ? null : modules);
    }
}
