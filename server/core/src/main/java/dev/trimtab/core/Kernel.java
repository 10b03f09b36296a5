package dev.trimtab.core;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import java.time.InstantSource;

/** The kernel of a leader. Every other module is built on it. */
public record Kernel(
        ConfigStore store,
        Models models,
        Targets targets,
        Authorizer authorizer,
        TransactionService transactions,
        ReadService reads,
        InstantSource clock) {}
