<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-FileCopyrightText: 2026 The Binôme authors -->
<!-- SPDX-License-Identifier: CC0-1.0 -->
<component type="desktop-application">
  <!-- The project has no domain, so the ID uses the reserved .example. -->
  <id>example.binome.Binome</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Binôme</name>
  <summary>Console for two-node high-availability clusters</summary>
  <summary xml:lang="fr">Console pour les clusters haute disponibilité à deux nœuds</summary>
  <developer_name>The Binôme authors</developer_name>
  <description>
    <p>Binôme monitors and operates two-node clusters that run Proxmox VE 3 to 9 or Pacemaker. It connects over SSH, IPMI and Redfish, and needs no agent on the nodes.</p>
    <p xml:lang="fr">Binôme supervise et administre les clusters à deux nœuds sous Proxmox VE 3 à 9 ou Pacemaker. La console se connecte en SSH, IPMI et Redfish, sans agent sur les nœuds.</p>
    <p>It reports incidents, migrates guests, fences nodes, repairs DRBD and sets up new clusters.</p>
    <p xml:lang="fr">Elle permet d’analyser les incidents, de migrer les VM, de déclencher le fencing d’un nœud, de réparer DRBD et d’installer un cluster.</p>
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
    <release version="1.2.0" date="2027-01-10"/>
    <release version="1.1.0" date="2027-01-04"/>
    <release version="1.0.0" date="2027-01-01"/>
    <release version="0.1.0" date="2026-11-23"/>
  </releases>
  <content_rating type="oars-1.1"/>
</component>
