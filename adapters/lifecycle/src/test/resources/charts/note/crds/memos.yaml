apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: memos.example.org, labels: {edition: first}}
spec:
  group: example.org
  scope: Namespaced
  names: {kind: Memo, plural: memos}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
