namespace: trimtab
name: control
version: 0.10.0
description: Changes, reads and lists the targets of a Trimtab server
authors: [Trimtab contributors]
license: [Apache-2.0]
readme: README.md
tags: [networking, yang]
build_ignore: [pyproject.toml, tests/*.py, tests/data-0.9.0, trimtab/adapter, trimtab/mcp, trimtab/__init__.py, trimtab/_client.py, trimtab/_values.py, trimtab/_verdict.py, trimtab/py.typed]
