apiVersion: v2
name: trimtab
description: A model-driven runtime-control server
type: application
# Both are the server's version, which is the image's tag. The models are in the image.
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.28.0-0"
