# The guard rails of the fail-over:  trimtab apply -f loop.yaml
target: system
path: '/system/loops/loop[name=failover]'
value:
  description: Moves slices to the standby user plane
  target: [acme]
  reviewer-group: [administrator, operator@acme]
  hold: 3600
  rule:
    - name: user-plane
      path: '/site[site-id=berlin]/slice/upf'
      value: [upf-standby]
      min-interval: 300
  stop:
    - name: standby-down
      path: '/site[site-id=berlin]/upf[upf-id=upf-standby]/measured/up'
      differs-from: 'true'
