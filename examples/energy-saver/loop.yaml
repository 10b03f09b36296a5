# The guard rails of the energy saver:  trimtab apply -f loop.yaml
# SD-Core has no metrics of cells. Put those of your radio controller in the place of ran_connected_ues.
target: system
path: /system
value:
  telemetry:
    scrape:
      - name: ran
        model: aether
        path: /site/connectivity-service/ran-5g-service/xapp-endpoint
        label:
          - {name: site, from: /site/site-id}
    dial:
      - name: cell-devices
        model: aether
        path: /site/small-cell/measured/connected-devices
        query: 'sum by (enterprise, site, cell) (ran_connected_ues{$labels})'
        label:
          - {name: site, from: /site/site-id}
          - {name: cell, from: /site/small-cell/small-cell-id}
  loops:
    loop:
      - name: energy-saver
        description: Switches off a cell that nobody needs
        target: [acme]
        reviewer-group: [administrator, operator@acme]
        hold: 28800
        rule:
          - name: capacity-cell
            path: '/site[site-id=berlin]/small-cell[small-cell-id=hall-south]/enable'
            min-interval: 600
        stop:
          - name: coverage-off
            path: '/site[site-id=berlin]/small-cell[small-cell-id=hall-north]/enable'
            equals: 'false'
