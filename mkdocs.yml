# The manual as a site: ./trimtab manual. A page that is not in nav, and a broken link or anchor, fail the build.
site_name: Trimtab
use_directory_urls: false
theme:
  name: readthedocs
  highlightjs: false # it would come from another host
  titles_only: false
  navigation_depth: 2
extra_css: [manual.css]
hooks: [distribution/manual/hooks.py]
markdown_extensions:
  - pymdownx.superfences
  - pymdownx.highlight: {use_pygments: false}
  - sane_lists
  - toc:
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # anchors as GitHub makes them
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
not_in_nav: /adr/0*.md # reference/decisions.md lists them

nav:
  - Trimtab: index.md
  - Tutorials:
      - tutorials/private-5g.md
      - tutorials/network-device.md
      - tutorials/rollout.md
  - "How to: run it":
      - how-to/install.md
      - how-to/deploy.md
      - how-to/run-a-server.md
      - how-to/change-the-keys.md
      - how-to/run-a-cluster.md
      - how-to/upgrade.md
      - how-to/manage-people.md
      - how-to/sign-in-with-keycloak.md
      - how-to/audit.md
      - how-to/share-prometheus.md
      - runbooks.md
  - "How to: use it":
      - how-to/use-the-portal.md
      - how-to/use-the-command-line.md
      - how-to/change-many-objects.md
      - how-to/confirm-a-change.md
      - how-to/connect-a-device.md
      - how-to/operate-many-devices.md
      - how-to/connect-a-netconf-device.md
      - how-to/import-sim-cards.md
      - how-to/onboard-devices.md
      - how-to/create-slices.md
      - how-to/roll-out-a-change.md
      - how-to/connect-sd-ran.md
      - how-to/move-from-roc.md
  - "How to: extend it":
      - how-to/add-a-model.md
      - how-to/check-compatibility.md
      - how-to/migrate-a-model.md
      - how-to/offer-a-service.md
      - how-to/write-a-workflow.md
      - how-to/generate-a-client.md
      - how-to/add-an-adapter.md
      - contributing/add-a-feature.md
      - contributing/add-an-endpoint.md
      - contributing/add-a-page.md
      - contributing/run-the-tests.md
  - Concepts:
      - concepts/how-it-fits.md
      - concepts/refused-writes.md
      - concepts/adapters.md
      - concepts/credentials.md
      - concepts/approvals.md
      - concepts/destructive-changes.md
      - concepts/alarms.md
      - concepts/dials.md
      - concepts/services.md
      - concepts/ownership.md
      - concepts/loops.md
      - concepts/workflows.md
      - concepts/rollouts.md
      - concepts/actions.md
      - concepts/gitops.md
      - concepts/latching.md
      - ARCHITECTURE.md
  - "Reference: models and adapters":
      - reference/models.md
      - reference/sd-core.md
      - reference/slices.md
      - reference/lifecycle.md
      - reference/provisioning.md
      - reference/netbox.md
      - reference/git.md
  - Reference:
      - reference/commands.md
      - reference/settings.md
      - reference/rest.md
      - reference/gnmi.md
      - reference/service-templates.md
      - reference/service-commands.md
      - reference/admission.md
      - reference/monitoring.md
      - reference/limits.md
      - reference/capacity.md
      - reference/performance.md
      - reference/conformance.md
      - reference/glossary.md
      - reference/decisions.md
      - changelog.md
