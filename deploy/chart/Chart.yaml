apiVersion: v2
name: trimtab
description: A model-driven runtime-control server
type: application
# Both are the server's version, which is the image's tag. The models are in the image.
version: 0.10.0
appVersion: 0.10.0
kubeVersion: ">=1.28.0-0"
