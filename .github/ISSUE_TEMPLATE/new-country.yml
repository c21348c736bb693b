name: A new country or formation
description: Ask for one, or offer what you know of it.
labels: [library]
body:
  - type: input
    id: country
    attributes:
      label: Which country, and which formation?
      placeholder: Japan, after the election of October 2024
    validations: {required: true}
  - type: textarea
    id: law
    attributes:
      label: Which articles say how a government is formed?
      description: An address where the text can be read, in any language. Leave out what you do not know.
  - type: textarea
    id: record
    attributes:
      label: What happened, and where can it be read?
      description: The seats, the votes with their counts, and who said in public what they would and would not do.
  - type: checkboxes
    id: help
    attributes:
      label: Would you like to write it down yourself?
      options:
        - label: Yes. "Add a country or a formation" in the manual shows how.
