# Run these tests from the installation folder: opa test policy examples/policy
package trimtab.rules_test

import data.trimtab.admission

decide(edits, lists) := decision if {
	target := {"name": "acme", "labels": {"plan": "free"}}
	decision := admission.decision with input as {"target": target, "edits": edits, "lists": lists}
}

name(values) := object.union({"path": "/database[name=x]/name", "schema": "/database/name"}, values)

databases(old, new) := {"path": "/database", "schema": "/database", "old": old, "new": new}

connections(count) := {"path": "/database[name=x]/connections", "schema": "/database/connections", "new": count}

test_a_name_begins_with_that_of_the_tenant if {
	count(decide([name({"new": "acme_shop"})], []).deny) == 0
	count(decide([name({"new": "globex_shop"})], []).deny) == 1
}

test_a_database_with_another_name_can_be_deleted if {
	count(decide([name({"old": "legacy"})], []).deny) == 0
}

test_the_free_plan_has_two_databases if {
	count(decide([], [databases(1, 2)]).deny) == 0
	count(decide([], [databases(2, 3)]).deny) == 1
}

test_a_tenant_above_its_quota_can_still_change_and_delete if {
	count(decide([], [databases(4, 4)]).deny) == 0
	count(decide([], [databases(4, 3)]).deny) == 0
}

test_many_connections_need_approval if {
	count(decide([connections(50)], []).needs_approval) == 0
	decide([connections(51)], []).needs_approval == {{"rule": "many-connections", "groups": ["dba"]}}
}
