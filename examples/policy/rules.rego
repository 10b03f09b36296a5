package trimtab.rules

# A tenant's names begin with its own name.
deny contains {"path": edit.path, "message": message} if {
	some edit in input.edits
	edit.schema == "/database/name"
	prefix := concat("", [input.target.name, "_"])
	name := edit.new
	not startswith(name, prefix)
	message := sprintf("the names of your databases must begin with %s", [prefix])
}

# The free plan has two databases.
deny contains {"path": list.path, "message": "the free plan has two databases"} if {
	input.target.labels.plan == "free"
	some list in input.lists
	list.schema == "/database"
	list.new > max([2, list.old])
}

# More than 50 connections need approval.
needs_approval contains {"rule": "many-connections", "groups": ["dba"]} if {
	some edit in input.edits
	edit.schema == "/database/connections"
	edit.new > 50
}
