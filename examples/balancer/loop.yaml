# The guard rails of the balancer:  trimtab apply -f loop.yaml
target: system
path: '/system/loops/loop[name=balancer]'
value:
  description: Shares the downlink of a slice among its device groups
  target: [acme]
  reviewer-group: [administrator, operator@acme]
  hold: 900
  rule:
    - name: downlink
      path: '/site[site-id=berlin]/device-group/mbr/downlink'
      min: 1000000
      max: 50000000
      max-step: 10000000
      min-interval: 5
  stop:
    - name: drops
      path: '/site[site-id=berlin]/upf[upf-id=upf-video]/measured/dropped'
      above: 1000
