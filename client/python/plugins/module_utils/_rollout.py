"""The options `verify` and `start_at` of the module `config`, with which a rollout makes the change."""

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


def schedule(params: Json) -> Json:
    """The query parameters of a start time; none without the option."""
    if params["start_at"] is not None and (params["propose"] or params["undo_if_refused"]):
        raise TaskError("start_at cannot be used with propose or undo_if_refused")
    if params["start_at"] is not None and params["drift"] == "correct":
        raise TaskError("drift: correct writes to the backend now, so it cannot be used with start_at")
    return given(params, "start_at", "start_within")


def follow(module: Module, rollout_id: str) -> None:
    """Names the rollout in the result. If the task waits for the verdict, it fails unless the change stays."""
    was_changed = module.result["changed"]
    module.result |= {"rollout": rollout_id, "changed": True}
    waits = module.params["wait_for_verdict"]
    if not (module.params["start_at"] is None if waits is None else waits):
        return
    rollout = module.api.get("rollouts", rollout_id).body
    while rollout["status"] in ("scheduled", "running", "going-back") and not _waits_for_person(rollout):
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
        what = (
            "the verification has not ended" if module.params["start_at"] is None else "the rollout has not completed"
        )
        raise TaskError(f"{what} ({_obstacle(rollout) or why}); see: trimtab rollouts show {rollout_id}")
    lost = [one for one in verification.get("differences", []) if one["verdict"] in ("lost", "unknown")]
    places = summary([f"{one['target']} {one['path']}: {one['what']}: {one['after']}" for one in lost])
    if unconfirmed := verification.get("unconfirmedUndo"):
        module.result["changed"] = True
        why = places or rollout.get("message")
        raise TaskError(f"the change has failed, and its undo is not confirmed at {summary(unconfirmed)}: {why}")
    outcome = verification.get("outcome", "it was not applied" if transactions else "nothing was committed")
    raise TaskError(f"the change is undone ({outcome}): {places or rollout.get('message')}")


def _waits_for_person(rollout: Json) -> bool:
    return bool(_obstacle(rollout)) or str(rollout.get("waiting", {}).get("for", "")).startswith("the approval")


def _obstacle(rollout: Json) -> str:
    """Why a scheduled rollout does not start."""
    return str(rollout.get("schedule", {}).get("obstacle", ""))
