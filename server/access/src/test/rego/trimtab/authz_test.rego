package trimtab.authz_test

import data.trimtab.authz

everything := {{"effect": "allow", "path": "/"}}

nothing := set()

actions := {"read", "write", "subscribe", "rollback", "admin"}

# The rules of all grants together.
ask(groups, action, target) := rules(grants) if {
	grants := authz.decision.grants with input as question(groups, action, target)
}

question(groups, action, target) := {
	"principal": {"subject": "someone", "groups": groups},
	"action": action,
	"target": target,
}

rules(grants) := {rule | some grant in grants; some rule in grant.rules}

denied(given) := {rule.path | some rule in given; rule.effect == "deny"}

identities := {
	"/site/sim-card/imsi", "/site/sim-card/iccid", "/site/unknown-subscriber",
	"/site/device/usage/imsi", "/site/usage/card-without-device/imsi",
	"/enterprises/enterprise/site/sim-card/imsi", "/enterprises/enterprise/site/sim-card/iccid",
}

test_administrator_may_do_everything_everywhere if {
	every action in actions {
		ask(["administrator"], action, "acme") == everything
		ask(["administrator"], action, "system") == everything
	}
}

test_operator_may_do_everything_but_administer_a_target if {
	every action in actions - {"admin"} {
		ask(["operator"], action, "acme") == everything
	}
	ask(["operator"], "admin", "acme") == nothing
}

test_operator_reads_the_server_itself_and_steers_workflows if {
	every action in {"read", "subscribe"} {
		ask(["operator"], action, "system") == everything
	}
	ask(["operator"], "write", "system") == {{"effect": "allow", "path": "/system/workflows/workflow/instances"}}
	every action in {"rollback", "admin"} {
		ask(["operator"], action, "system") == nothing
	}
}

test_reader_reads if {
	{"effect": "allow", "path": "/"} in ask(["reader"], "read", "acme")
	{"effect": "allow", "path": "/"} in ask(["reader"], "subscribe", "acme")
	ask(["reader"], "read", "system") == everything
	every action in {"write", "rollback", "admin"} {
		ask(["reader"], action, "acme") == nothing
		ask(["reader"], action, "system") == nothing
	}
}

test_reader_does_not_see_subscriber_identities if {
	denied(ask(["reader"], "read", "acme")) == identities
	denied(ask(["auditor"], "subscribe", "acme")) == identities
}

test_only_administrators_and_auditors_see_the_audit_record if {
	every role in {"administrator", "auditor"} {
		ask([role], "audit", "system") == everything
		ask([concat("@", [role, "acme"])], "audit", "system") == nothing
	}
	every role in {"operator", "reader", "enterprise-administrator"} {
		ask([role], "audit", "system") == nothing
	}
}

test_enterprise_administrator_has_nothing_to_do_with_the_server if {
	every action in actions {
		ask(["enterprise-administrator@acme"], action, "acme") == everything
		ask(["enterprise-administrator@acme"], action, "umbrella") == nothing
		ask(["enterprise-administrator"], action, "system") == nothing
	}
}

test_reader_of_subscriber_data_sees_subscriber_identities if {
	ask(["reader", "subscriber-data"], "read", "acme") == everything
	ask(["reader@acme", "subscriber-data@acme"], "read", "acme") == everything
}

test_subscriber_data_of_another_target_lifts_nothing if {
	denied(ask(["reader", "subscriber-data@other"], "read", "acme")) == identities
}

test_subscriber_data_alone_grants_nothing if {
	every action in actions {
		ask(["subscriber-data"], action, "acme") == nothing
		ask(["subscriber-data"], action, "system") == nothing
	}
}

test_scoped_role_counts_on_its_own_target_only if {
	ask(["operator@acme"], "write", "acme") == everything
	every action in actions {
		ask(["operator@acme"], action, "other") == nothing
		ask(["administrator@acme"], action, "other") == nothing
	}
	ask(["administrator@acme"], "admin", "acme") == everything
	ask(["operator@acme"], "admin", "acme") == nothing
	ask(["reader@acme"], "write", "acme") == nothing
}

test_scoped_role_sees_its_own_entry_in_the_server if {
	own := {{"effect": "allow", "path": "/system/targets/target[name=acme]"}}
	every role in {"administrator", "operator", "reader"} {
		group := concat("@", [role, "acme"])
		ask([group], "read", "system") == own
		ask([group], "subscribe", "system") == own
		every action in {"write", "rollback", "admin"} {
			ask([group], action, "system") == nothing
		}
	}
}

test_scoped_role_on_the_server_is_no_way_in if {
	ask(["administrator@system"], "write", "system") == nothing
	ask(["administrator@system"], "read", "system") == {{"effect": "allow", "path": "/system/targets/target[name=system]"}}
}

test_several_scopes_show_their_entries if {
	ask(["reader@b", "operator@a"], "read", "system") == {
		{"effect": "allow", "path": "/system/targets/target[name=a]"},
		{"effect": "allow", "path": "/system/targets/target[name=b]"},
	}
}

test_each_role_is_a_grant_of_its_own if {
	grants := authz.decision.grants with input as question(["reader", "operator@acme"], "read", "acme")
	{grant.role: grant.through | some grant in grants} == {
		"reader": "group reader",
		"operator": "group operator@acme",
	}
	some grant in grants
	grant.role == "operator"
	{rule | some rule in grant.rules} == everything
}

test_a_group_that_is_no_role_grants_nothing if {
	every groups in [[], ["staff"], ["staff@acme"], ["@acme"], ["operator@"], ["operator@acme@acme"], ["Operator"], [""]] {
		every action in actions {
			ask(groups, action, "acme") == nothing
			ask(groups, action, "system") == nothing
		}
	}
}

test_a_target_name_in_a_group_cannot_carry_path_syntax if {
	ask(["operator@a]/../"], "read", "system") == nothing
	ask(["operator@*"], "read", "system") == nothing
	ask(["operator@a\n"], "read", "system") == nothing
	ask(["operator@*"], "read", "acme") == nothing
}

test_an_unknown_action_is_denied if {
	ask(["administrator"], "destroy", "acme") == nothing
}

test_an_input_with_parts_missing_is_denied if {
	none := {"grants": []}
	authz.decision == none with input as {}
	authz.decision == none with input as {"principal": {"groups": ["administrator"]}}
	authz.decision == none with input as {"principal": {"groups": ["administrator"]}, "action": "read"}
	authz.decision == none with input as {"action": "read", "target": "acme"}
}

test_no_roles_deny if {
	ask(["administrator"], "read", "acme") == nothing with data.trimtab.roles as {}
}

# What an administrator of the server has configured.
planner := {"planner": [{
	"actions": ["read", "write"],
	"allow": ["/site[site-id=berlin]"],
	"deny": [{"path": "/site/sim-card"}],
}]}

configured(groups, bindings, roles, action, target) := rules(grants) if {
	grants := authz.decision.grants with input as object.union(
		question(groups, action, target),
		{"bindings": bindings, "roles": roles},
	)
}

test_binding_gives_a_configured_role if {
	everywhere := [{"name": "b", "role": "planner"}]
	berlin := {
		{"effect": "allow", "path": "/site[site-id=berlin]"},
		{"effect": "deny", "path": "/site/sim-card"},
	}
	configured([], everywhere, planner, "write", "acme") == berlin
	configured([], everywhere, planner, "admin", "acme") == nothing
	configured([], everywhere, planner, "write", "system") == nothing
	configured(["planner@acme"], [], planner, "write", "acme") == berlin
}

test_binding_for_some_targets_gives_nothing_on_others if {
	some_targets := [{"name": "b", "role": "operator", "targets": ["acme", "plant"]}]
	configured([], some_targets, {}, "write", "acme") == everything
	configured([], some_targets, {}, "write", "other") == nothing
	configured([], some_targets, {}, "write", "system") == nothing
	configured([], some_targets, {}, "read", "system") == {
		{"effect": "allow", "path": "/system/targets/target[name=acme]"},
		{"effect": "allow", "path": "/system/targets/target[name=plant]"},
	}
}

test_binding_shows_no_target_that_its_role_is_not_for if {
	role := {"r": [{"actions": ["read"], "targets": ["acme"], "allow": ["/"]}]}
	binding := [{"name": "b", "role": "r", "targets": ["acme", "umbrella"]}]
	configured([], binding, role, "read", "system") == {{"effect": "allow", "path": "/system/targets/target[name=acme]"}}
}

test_binding_for_no_target_gives_nothing if {
	configured([], [{"name": "b", "role": "operator", "targets": []}], {}, "read", "acme") == nothing
}

test_role_may_speak_of_some_targets if {
	role := {"r": [{"actions": ["read"], "targets": ["acme"], "allow": ["/"]}]}
	configured(["r"], [], role, "read", "acme") == everything
	configured(["r"], [], role, "read", "other") == nothing
	configured(["r"], [], role, "read", "system") == {{"effect": "allow", "path": "/system/targets/target[name=acme]"}}
}

test_configured_role_cannot_replace_one_that_every_server_has if {
	role := {"reader": [{"actions": ["admin"], "allow": ["/"]}]}
	configured(["reader"], [], role, "admin", "acme") == nothing
	configured([], [{"name": "b", "role": "absent"}], role, "read", "acme") == nothing
}

test_device_owner_may_only_report_a_lost_device if {
	ask(["device-owner@acme"], "call", "acme") == {{"effect": "allow", "path": "/site/device/report-lost"}}
	ask(["device-owner@acme"], "call", "other") == nothing
	every action in actions {
		ask(["device-owner@acme"], action, "acme") == nothing
		ask(["device-owner@acme"], action, "system") == nothing
	}
}

test_configured_role_replaces_a_default_one if {
	role := {"device-owner": [{"actions": ["read"], "allow": ["/"]}]}
	configured(["device-owner"], [], role, "read", "acme") == everything
}
