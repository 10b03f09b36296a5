package dev.trimtab.app;

import dev.trimtab.contract.credentials.ConnectionOutcomeDto;

/** How a test of a connection went. The message is a sentence without its full stop. */
record ConnectionOutcome(String outcome, String message) {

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
        return new ConnectionOutcome(outcome, message + ". " + sentence);
    }

    ConnectionOutcomeDto dto() {
        return new ConnectionOutcomeDto(outcome, message + ".");
    }
}
