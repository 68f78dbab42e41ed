name: Bug report
description: Watchfire does not do what its manual says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >
        Report vulnerabilities privately, as the repository's security policy describes. Issues are public: remove
        tokens, integration keys, links from notifications, phone numbers and email addresses from what you paste.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `watchfired --version`.
    validations:
      required: true
  - type: input
    id: deployment
    attributes:
      label: Deployment
      placeholder: Debian 12 package, three nodes in three regions
  - type: textarea
    id: output
    attributes:
      label: Diagnostics
      description: >
        The output of `watchfire doctor` and `watchfire cluster status`, and the node's log. For a missed or repeated
        page, add `watchfire page prove ALERT`.
      render: text
