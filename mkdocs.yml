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
      - cluster.md
      - upgrading.md
      - how-to/manage-people.md
      - how-to/sign-in-with-keycloak.md
      - how-to/audit.md
      - how-to/share-prometheus.md
      - runbooks.md
  - "How to: use it":
      - how-to/use-the-portal.md
      - command-line.md
      - how-to/change-many-objects.md
      - how-to/confirm-a-change.md
      - how-to/connect-a-device.md
      - how-to/operate-many-devices.md
      - netconf.md
      - sim-cards.md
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
      - how-to/add-a-feature.md
      - how-to/add-an-endpoint.md
      - how-to/add-a-page.md
      - how-to/run-the-tests.md
  - Concepts:
      - concepts/how-it-fits.md
      - concepts/refused-writes.md
      - adapters.md
      - credentials.md
      - approvals.md
      - destructive-changes.md
      - alarms.md
      - dials.md
      - services.md
      - ownership.md
      - loops.md
      - workflows.md
      - rollouts.md
      - actions.md
      - gitops.md
      - latching.md
      - ARCHITECTURE.md
  - "Reference: models and adapters":
      - models.md
      - sd-core.md
      - slices.md
      - lifecycle.md
      - provisioning.md
      - netbox.md
      - git.md
  - Reference:
      - reference/commands.md
      - reference/settings.md
      - rest.md
      - gnmi.md
      - service-templates.md
      - service-commands.md
      - admission.md
      - monitoring.md
      - limits.md
      - capacity.md
      - performance.md
      - conformance.md
      - glossary.md
      - reference/decisions.md
      - changelog.md
