"""The option `verify` of the module `config`: the server undoes a change that breaks something."""

from __future__ import annotations

import time

from ._module import Json, Module, TaskError, given, summary

POLL_SECONDS = 1


def member(params: Json) -> Json:
    """The member of a transaction's body; none without the option."""
    options = params["verify"]
    if options is None:
        return {}
    if params["propose"] or params["undo_if_refused"]:
        raise TaskError("verify decides by itself, so it cannot be used with propose or undo_if_refused")
    return {"verify": {name.replace("_", "-"): value for name, value in given(options, *options).items()}}


def follow(module: Module, rollout_id: str) -> None:
    """Waits for the outcome, and fails unless the change stays."""
    was_changed = module.result["changed"]
    rollout = module.api.get("rollouts", rollout_id).body
    while rollout["status"] in ("running", "going-back") and not _waits_for_person(rollout):
        time.sleep(POLL_SECONDS)
        rollout = module.api.get("rollouts", rollout_id).body
    verification = rollout.get("verification", {})
    transactions = rollout.get("transactions", [])
    module.result |= given(rollout, "verification") | ({"transaction": transactions[0]} if transactions else {})
    module.result["changed"] = was_changed or (bool(transactions) and rollout["status"] != "rolled-back")
    if rollout["status"] == "completed":
        return
    if rollout["status"] != "rolled-back":
        why = rollout.get("pause", {}).get("reason") or rollout.get("message") or rollout.get("waiting", {}).get("for")
        raise TaskError(f"the verification has not ended ({why}); see: trimtab rollouts show {rollout_id}")
    lost = [one for one in verification.get("differences", []) if one["verdict"] in ("lost", "unknown")]
    places = summary([f"{one['target']} {one['path']}: {one['what']}: {one['after']}" for one in lost])
    if unconfirmed := verification.get("unconfirmedUndo"):
        module.result["changed"] = True
        why = places or rollout.get("message")
        raise TaskError(f"the change has failed, and its undo is not confirmed at {summary(unconfirmed)}: {why}")
    outcome = verification.get("outcome", "nothing was committed")
    raise TaskError(f"the change is undone ({outcome}): {places or rollout.get('message')}")


def _waits_for_person(rollout: Json) -> bool:
    return str(rollout.get("waiting", {}).get("for", "")).startswith("the approval")
