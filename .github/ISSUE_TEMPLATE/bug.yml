# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
name: Bug report
description: Binôme showed something false, or an action did not do what its plan said.
body:
  - type: markdown
    attributes:
      value: This report is public. To report a vulnerability, follow the repository's security policy instead.
  - type: textarea
    id: fault
    attributes:
      label: What happened
      description: What you did, what Binôme showed, and what the cluster's own tools showed.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Binôme and workstation
      description: The output of `binomectl --version`, and the operating system.
    validations:
      required: true
  - type: input
    id: cluster
    attributes:
      label: Cluster
      description: The platform, its version and its replication.
      placeholder: Proxmox VE 9.2 with ZFS replication
  - type: textarea
    id: bundle
    attributes:
      label: Anonymized bundle
      description: >-
        While the fault shows, run `binomectl bundle CLUSTER support.zip --anonymize`, or choose
        **Save the diagnostic bundle…** and select **Anonymize**. Check its content, then drop the file here.
        Do not attach a bundle that is not anonymized, because it has your host names and addresses.
  - type: checkboxes
    id: permission
    attributes:
      label: Use in a test
      options:
        - label: The anonymized bundle may be published as a regression test, under the project's licence.
