# METADATA
# title: Who may do what, where
# description: |
#   Answers, for one principal, action and target, what that principal's roles grant there:
#
#     {"grants": [{"role": "reader", "through": "group reader@acme",
#                  "rules": [{"effect": "allow", "path": "/"}, {"effect": "deny", "path": "/site/sim-card/imsi"}]}]}
#
#   A node may be acted on if one grant allows it. In a grant, the rule with the longest path that leads to the node decides; of two of
#   one length the one with more keys, then the denying one; where none fits, the answer is no. Roles add up: what one allows, another's
#   denial does not take away.
#
#   The roles that every server has are data (data.trimtab.roles, see data.json). What the server's administrators have configured comes
#   with the question, if there is any: `bindings` are those that give a role to this principal, `roles` the roles that they name.
#
#     {"principal": {"subject": "olga", "groups": ["reader@acme"]}, "action": "read", "target": "acme",
#      "bindings": [{"name": "night shift", "role": "planner", "targets": ["acme"]}],
#      "roles": {"planner": [{"actions": ["read", "write"], "targets": ["acme"], "allow": ["/site"], "deny": [{"path": "/site/sim-card"}]}]}}
#
#   A role is a list of permissions: `actions`, `allow` (paths), and if wanted `deny` (each a `path`, and the group that lifts it: `unless`)
#   and `targets`. Without `targets` a permission is for all but the server's own target, `system`.
#
#   Group ROLE gives the role everywhere; group ROLE@TARGET, or a binding with `targets`, on those targets only.
#
#   The decision depends on the input and the data and on nothing else, so that the server may keep it.
#
#   The server compiles this. What costs time then are look-ups in objects (`a.b`), rules without parameters, and sets; thus the arrays, and
#   the parameters.
package trimtab.authz

default decision := {"grants": []}

decision := {"grants": array.concat(granted, own_entries(input.target, input.action))}

# What the principal's roles permit on this target.
granted := [{"role": held.role, "through": held.through, "rules": array.concat(allowed(permission), denied(permission))} |
	action := input.action
	target := input.target
	some held in held_roles
	in_scope(held, target)
	some permission in held.permissions
	speaks_of(permission, target)
	action in permission.actions
]

# Who has a role on some targets sees what the server says about them, unless the role is for end users.
own_entries("system", action) := [{"role": held.role, "through": held.through, "rules": [{"effect": "allow", "path": path}]} |
	action in {"read", "subscribe"}
	some held in held_roles
	held.permissions != []
	not hides_target(held.permissions)
	some name in targets_of(held, action)
	names_target(name)
	path := concat("", ["/system/targets/target[name=", name, "]"])
]

own_entries(target, _) := [] if target != "system"

hides_target(all) if all[0].hides_target

allowed(permission) := [{"effect": "allow", "path": path} | some path in permission.allow]

denied(permission) := [{"effect": "deny", "path": deny.path} |
	some deny in permission.deny
	not lifted(deny)
]

lifted(deny) if deny.unless in groups_here

# The principal's groups, and without their ending those that end in @ and this target.
groups_here := array.concat(input.principal.groups, [trim_suffix(group, here) |
	input.target != "system"
	here := concat("", ["@", input.target])
	some group in input.principal.groups
	endswith(group, here)
])

# Each role that the principal has, with what gave it and, if it is for some targets only, their names.
held_roles := array.concat(
	[held | some group in input.principal.groups; held := role_of_group(group)],
	[held | some binding in input.bindings; held := role_of_binding(binding)],
)

role_of_group(group) := {"role": group, "through": concat(" ", ["group", group]), "permissions": permissions(group)} if {
	not contains(group, "@")
} else := held if {
	[role, target] := split(group, "@")
	held := {"role": role, "through": concat(" ", ["group", group]), "permissions": permissions(role), "targets": [target]}
}

role_of_binding(binding) := object.union(
	{"role": binding.role, "through": concat(" ", ["binding", binding.name]), "permissions": permissions(binding.role)},
	object.filter(binding, ["targets"]),
)

# A configured role cannot take the place of one that every server has. It does take that of a default role, which may be newer than it.
permissions(role) := built_in if {
	built_in := data.trimtab.roles[role]
} else := configured if {
	configured := input.roles[role]
} else := data.trimtab.default_roles[role]

in_scope(held, _) if not held.targets

# A role on some targets says nothing about the server itself.
in_scope(held, target) if {
	target != "system"
	target in held.targets
}

speaks_of(permission, target) if {
	target != "system"
	not permission.targets
}

speaks_of(permission, target) if target in permission.targets

# A binding may name more targets than its role is for.
targets_of(held, _) := {target |
	some target in held.targets
	some permission in held.permissions
	speaks_of(permission, target)
} if {
	held.targets
}

targets_of(held, action) := {target |
	some permission in held.permissions
	action in permission.actions
	some target in permission.targets
	target != "system"
} if {
	not held.targets
}

# 1 to 63 of [a-z0-9.-]: nothing that could be read as path syntax. Without a regular expression, for the library that
# evaluates them makes up most of a compiled policy, and compiling it most of the server's start.
names_target(text) if {
	text != ""
	count(text) < 64
	trim(text, "abcdefghijklmnopqrstuvwxyz0123456789.-") == ""
}
