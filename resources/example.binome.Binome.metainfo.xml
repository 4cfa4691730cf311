<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-FileCopyrightText: 2026 The Binôme authors -->
<!-- SPDX-License-Identifier: CC0-1.0 -->
<component type="desktop-application">
  <!-- .example is nobody's domain: the project has none yet -->
  <id>example.binome.Binome</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Binôme</name>
  <summary>Console for two-node high-availability clusters</summary>
  <summary xml:lang="fr">Console pour les clusters haute disponibilité à deux nœuds</summary>
  <developer_name>The Binôme authors</developer_name>
  <description>
    <p>Binôme shows a two-node cluster (Proxmox VE 3, cman, DRBD, IPMI fencing, quorum disk) as each of its machines sees it, over SSH and IPMI, and installs nothing on them.</p>
    <p xml:lang="fr">Binôme montre un cluster à deux nœuds (Proxmox VE 3, cman, DRBD, fencing par carte IPMI, disque de quorum) tel que le voit chacune de ses machines, par SSH et IPMI, sans rien y installer.</p>
    <p>What nobody can see is called unknown; it is never green, and never "down".</p>
    <p xml:lang="fr">Ce que personne ne voit est dit inconnu : jamais vert, et jamais « en panne ».</p>
  </description>
  <launchable type="desktop-id">binome.desktop</launchable>
  <icon type="stock">binome</icon>
  <categories>
    <category>System</category>
    <category>Monitor</category>
  </categories>
  <provides>
    <binary>binome</binary>
    <binary>binomectl</binary>
  </provides>
  <releases>
    <release version="1.0.0" date="2027-01-01"/>
    <release version="0.1.0" date="2026-11-23"/>
  </releases>
  <content_rating type="oars-1.1"/>
</component>
