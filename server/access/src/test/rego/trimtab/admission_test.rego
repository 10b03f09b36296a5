package trimtab.admission_test

import data.trimtab.admission

test_there_is_no_decision_without_rules if {
	not admission.decision with data.trimtab.rules as {}
}

test_a_misspelt_rule_is_no_rule if {
	not admission.decision with data.trimtab.rules as {"denny": []}
}

test_one_kind_of_rule_is_enough if {
	admission.decision == {"deny": ["no"], "needs_approval": []} with data.trimtab.rules as {"deny": ["no"]}
	admission.decision == {"deny": [], "needs_approval": []} with data.trimtab.rules as {"needs_approval": []}
}
