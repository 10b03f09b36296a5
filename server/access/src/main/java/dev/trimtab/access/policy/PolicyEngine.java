package dev.trimtab.access.policy;

import dev.trimtab.core.authz.PolicyDecision;

/** Evaluates the Rego policy. Thread-safe. */
interface PolicyEngine {
    /**
     * The policy's decision.
     *
     * @param question the input document, JSON in ASCII; the head of {@code authz.rego} describes both
     * @throws RuntimeException when there is no answer; the caller must not take that for a no
     */
    PolicyDecision decide(String question);
}
