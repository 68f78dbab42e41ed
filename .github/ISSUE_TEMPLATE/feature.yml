name: Feature request
description: Suggest a feature, an integration or a change to the manual.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What are you trying to do?
      description: Describe the situation, and how you handle it today.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Proposal
      description: If another tool does this well, link to its documentation.
