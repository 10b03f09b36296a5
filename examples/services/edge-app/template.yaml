title: Edge app
description: Runs video analytics on the cluster of a site, and lets the devices of one slice reach it.
model: edge-app
version: 1.0.0
instances: /edge-app

# Give each enterprise its own pool, from the addresses of its clusters' load balancers.
allocate:
  - {leaf: address, pool: "{$label.addresses}", skip: "{$core/application[contains(address, '/32')]/address}"}

targets:
  core: {model: aether, version: 2.1.0, name: "{$enterprise}"}
  apps: {model: lifecycle, version: 1.0.0}

rules:
  # The cluster's labels choose it, so nobody can name that of another enterprise.
  - name: deployment
    must: $apps/cluster[label[name = 'enterprise']/value = $enterprise][label[name = 'site']/value = $instance/site]
    error-message: "There is no cluster of {$enterprise} at the site {site}."
    target: apps
    path: /deployment[name={$enterprise}-{name}-app]
    value:
      bundle: analytics
      version: 1.0.0
      cluster: "{$apps/cluster[label[name = 'enterprise']/value = $enterprise][label[name = 'site']/value = $instance/site]/name}"
      namespace: "{$enterprise}-{name}-app"
      override:
        - release: analytics
          value: [{path: service.loadBalancerIP, text: "{address}"}]

  - name: application
    target: core
    path: /application[application-id={name}-app]
    value:
      address: "{address}/32"
      endpoint: [{endpoint-id: https, port-start: 443}]

  # The slice must exist. It may be that of a camera network.
  - name: filter
    target: core
    path: /site[site-id={site}]/slice[slice-id={slice}]/filter[application={name}-app]
    value: {allow: true}
