# What Helm reads in its own way. Größe: 大 😀
switches: [yes, No, on, OFF, y, n, true, "yes", 'on', yEs]
numbers: [0644, 0o17, 0x1F, 0b101, 1_000, +7, -0, 089, 1.10, 1e3, .5, 1., 6.02e+23, 1000000, 9007199254740993]
texts: [2026-01-01, 2026-01-01T10:00:00Z, 12:30:45, 1.2.3, 0x, _1, 1e, "010", =, <<]
tagged: [!!str 1.10, !!int "3", !!float 1, !!binary aGk=, !other 5]
nothing: [~, null, Null, ""]
limits:
  cpu:
empty: {map: {}, list: []}
base: &base {a: 1, b: {c: 2}}
other: &other {a: 3, d: 4}
after: {<<: *base, a: 5}
before: {a: 5, <<: *base}
both: {<<: [*base, *other]}
twice: {a: 1}
twice: {b: 2}
8080: port
on: key
1.50: key
upf.jsonc: {"a.b": 1}
script: |
  echo "$HOME" {{ x }} 😀
  \d	tab
folded: >-
  one
  two
---
base: {b: {e: 6}}
