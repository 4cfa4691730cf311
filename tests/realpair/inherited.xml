<!-- SPDX-FileCopyrightText: 2026 The Binôme authors -->
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<!-- The Inherited cluster. These resources are added to the fence devices and the lone resource of cib.xml. -->
<configuration>
  <resources>
    <clone id="ms-data">
      <meta_attributes id="ms-data-meta">
        <nvpair id="ms-data-promotable" name="promotable" value="true"/>
        <nvpair id="ms-data-notify" name="notify" value="true"/>
      </meta_attributes>
      <primitive id="data" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="data-is">
          <nvpair id="data-resource" name="drbd_resource" value="data"/>
        </instance_attributes>
        <operations>
          <op id="data-monitor-promoted" name="monitor" interval="29s" role="Promoted"/>
          <op id="data-monitor" name="monitor" interval="31s" role="Unpromoted"/>
        </operations>
      </primitive>
    </clone>
    <group id="office">
      <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="fs-is">
          <nvpair id="fs-device" name="device" value="/dev/drbd0"/>
          <nvpair id="fs-directory" name="directory" value="/srv/data"/>
          <nvpair id="fs-type" name="fstype" value="ext4"/>
        </instance_attributes>
        <operations><op id="fs-monitor" name="monitor" interval="30s"/></operations>
      </primitive>
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
        <operations><op id="db-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
      <primitive id="nfs" class="ocf" provider="heartbeat" type="nfsserver">
        <operations><op id="nfs-monitor" name="monitor" interval="30s"/></operations>
      </primitive>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-is">
          <nvpair id="vip-ip" name="ip" value="192.0.2.50"/>
        </instance_attributes>
        <operations><op id="vip-monitor" name="monitor" interval="30s"/></operations>
      </primitive>
    </group>
    <primitive id="mail" class="ocf" provider="heartbeat" type="postfix">
      <operations><op id="mail-monitor" name="monitor" interval="30s"/></operations>
    </primitive>
    <clone id="gateway-clone">
      <primitive id="gateway" class="ocf" provider="pacemaker" type="ping">
        <instance_attributes id="gateway-is">
          <nvpair id="gateway-hosts" name="host_list" value="192.0.2.21"/>
          <nvpair id="gateway-attempts" name="attempts" value="1"/>
        </instance_attributes>
        <operations><op id="gateway-monitor" name="monitor" interval="30s"/></operations>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_colocation id="office-with-data" rsc="office" with-rsc="ms-data" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="office-after-data" first="ms-data" first-action="promote" then="office" then-action="start"/>
    <rsc_colocation id="mail-with-office" rsc="mail" with-rsc="office" score="INFINITY"/>
    <rsc_order id="mail-after-office" first="office" then="mail"/>
    <rsc_location id="office-home" rsc="office" node="n1" score="100"/>
    <rsc_location id="office-connected" rsc="office">
      <rule id="office-connected-rule" score="-INFINITY" boolean-op="or">
        <expression id="office-no-ping" attribute="pingd" operation="not_defined"/>
        <expression id="office-no-reply" attribute="pingd" operation="lt" value="1" type="number"/>
      </rule>
    </rsc_location>
  </constraints>
  <op_defaults>
    <meta_attributes id="op-defaults">
      <nvpair id="op-timeout" name="timeout" value="90s"/>
    </meta_attributes>
  </op_defaults>
</configuration>
