apiVersion: v2
name: watchfire
description: A self-hosted pager that survives the loss of a region
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.26.0-0"
