<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>Core</name>
    <message numerus="yes">
        <source>%n guest(s) awaiting cluster start</source>
        <translation>
            <numerusform>%n guest awaiting cluster start</numerusform>
            <numerusform>%n guests awaiting cluster start</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n day</numerusform>
            <numerusform>%n days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s), both sides UpToDate</source>
        <translation>
            <numerusform>%n resource, both sides UpToDate</numerusform>
            <numerusform>%n resources, both sides UpToDate</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>quorate, %1 of %n vote(s)</source>
        <translation>
            <numerusform>quorate, %1 of %n vote</numerusform>
            <numerusform>quorate, %1 of %n votes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>no quorum, %1 of %n vote(s)</source>
        <translation>
            <numerusform>no quorum, %1 of %n vote</numerusform>
            <numerusform>no quorum, %1 of %n votes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n note</numerusform>
            <numerusform>%n notes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) are paused</source>
        <translation>
            <numerusform>%n guest is paused</numerusform>
            <numerusform>%n guests are paused</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n guest</numerusform>
            <numerusform>%n guests</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) are not copied any more: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%n guest is not copied any more: %1</numerusform>
            <numerusform>%n guests are not copied any more: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) of %1 stop at once; those of HA start again elsewhere: %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%n guest of %1 stops at once; in HA, it starts again elsewhere: %2</numerusform>
            <numerusform>%n guests of %1 stop at once; those of HA start again elsewhere: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) of %1 stop at once, and start nowhere: %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%n guest of %1 stops at once, and starts nowhere: %2</numerusform>
            <numerusform>%n guests of %1 stop at once, and start nowhere: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ready, %n design risk(s)</source>
        <translation>
            <numerusform>Ready, %n design risk</numerusform>
            <numerusform>Ready, %n design risks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more resource(s) differ</source>
        <translation>
            <numerusform>%n more resource differs</numerusform>
            <numerusform>%n more resources differ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clone(s) running</source>
        <translation>
            <numerusform>%n clone running</numerusform>
            <numerusform>%n clones running</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) replicated on schedule</source>
        <translation>
            <numerusform>%n guest replicated on schedule</numerusform>
            <numerusform>%n guests replicated on schedule</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more difference(s)</source>
        <translation>
            <numerusform>%n more difference</numerusform>
            <numerusform>%n more differences</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other guest(s)</source>
        <translation>
            <numerusform>%n other guest</numerusform>
            <numerusform>%n other guests</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n guest(s) running</source>
        <translation>
            <numerusform>%1 of %n guest running</numerusform>
            <numerusform>%1 of %n guests running</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) not running</source>
        <translation>
            <numerusform>%n guest not running</numerusform>
            <numerusform>%n guests not running</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>State of %n guest(s) unknown</source>
        <translation>
            <numerusform>State of %n guest unknown</numerusform>
            <numerusform>State of %n guests unknown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>node IDs are not consecutive: the highest is %1 for %n node(s)</source>
        <translation>
            <numerusform>node IDs are not consecutive: the highest is %1 for %n node</numerusform>
            <numerusform>node IDs are not consecutive: the highest is %1 for %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>two_node requires exactly two nodes, but the cluster has %n node(s)</source>
        <translation>
            <numerusform>two_node requires exactly two nodes, but the cluster has %n node</numerusform>
            <numerusform>two_node requires exactly two nodes, but the cluster has %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 out of sync in %n range(s)</source>
        <translation>
            <numerusform>%1 out of sync in %n range</numerusform>
            <numerusform>%1 out of sync in %n ranges</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) will be shut down without failover: %1. %2 stops last, so start it first</source>
        <translation>
            <numerusform>%n guest will be shut down without failover: %1. %2 stops last, so start it first</numerusform>
            <numerusform>%n guests will be shut down without failover: %1. %2 stops last, so start it first</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) will restart on %1, with an outage: %2. Evacuate the node first to avoid this</source>
        <translation>
            <numerusform>%n HA guest will restart on %1, with an outage: %2. Evacuate the node first to avoid this</numerusform>
            <numerusform>%n HA guests will restart on %1, with an outage: %2. Evacuate the node first to avoid this</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) on %1 will stop without failover, because no other node reports a running rgmanager: %2</source>
        <translation>
            <numerusform>%n HA guest on %1 will stop without failover, because no other node reports a running rgmanager: %2</numerusform>
            <numerusform>%n HA guests on %1 will stop without failover, because no other node reports a running rgmanager: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) on %1 will stop with the node and will not fail over: %2</source>
        <translation>
            <numerusform>%n guest on %1 will stop with the node and will not fail over: %2</numerusform>
            <numerusform>%n guests on %1 will stop with the node and will not fail over: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) may then start on %1: %2</source>
        <translation>
            <numerusform>%n HA guest may then start on %1: %2</numerusform>
            <numerusform>%n HA guests may then start on %1: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>On startup, rgmanager will stop %n guest(s) running on %1 outside its control: %2</source>
        <translation>
            <numerusform>On startup, rgmanager will stop %n guest running on %1 outside its control: %2</numerusform>
            <numerusform>On startup, rgmanager will stop %n guests running on %1 outside its control: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 cannot fence %2: %n guest(s) down (%3) until %2 is confirmed off</source>
        <translation>
            <numerusform>%1 cannot fence %2: %n guest down (%3) until %2 is confirmed off</numerusform>
            <numerusform>%1 cannot fence %2: %n guests down (%3) until %2 is confirmed off</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 unreachable, %1 is fencing it; %n guest(s) down (%3)</source>
        <translation>
            <numerusform>%2 unreachable, %1 is fencing it; %n guest down (%3)</numerusform>
            <numerusform>%2 unreachable, %1 is fencing it; %n guests down (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 was fenced; %n guest(s) starting on %1 (%3)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%2 was fenced; %n guest starting on %1 (%3)</numerusform>
            <numerusform>%2 was fenced; %n guests starting on %1 (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) on %1 will stop immediately and restart on another node: %2</source>
        <translation>
            <numerusform>%n HA guest on %1 will stop immediately and restart on another node: %2</numerusform>
            <numerusform>%n HA guests on %1 will stop immediately and restart on another node: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) on %1 will stop immediately and will not fail over: %2</source>
        <translation>
            <numerusform>%n guest on %1 will stop immediately and will not fail over: %2</numerusform>
            <numerusform>%n guests on %1 will stop immediately and will not fail over: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 unreachable; %n guest(s) down (%2) until its watchdog expires</source>
        <translation>
            <numerusform>%1 unreachable; %n guest down (%2) until its watchdog expires</numerusform>
            <numerusform>%1 unreachable; %n guests down (%2) until its watchdog expires</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>HA failed to recover %n guest(s) (%1): down until the HA state is reset</source>
        <translation>
            <numerusform>HA failed to recover %n guest (%1): down until the HA state is reset</numerusform>
            <numerusform>HA failed to recover %n guests (%1): down until the HA state is reset</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) may be paused</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%n guest may be paused</numerusform>
            <numerusform>%n guests may be paused</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n disabled guest(s) will start with the cluster: %1. To prevent this, first set autostart=&quot;0&quot; in cluster.conf</source>
        <translation>
            <numerusform>%n disabled guest will start with the cluster: %1. To prevent this, first set autostart=&quot;0&quot; in cluster.conf</numerusform>
            <numerusform>%n disabled guests will start with the cluster: %1. To prevent this, first set autostart=&quot;0&quot; in cluster.conf</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s) not running</source>
        <translation>
            <numerusform>%n resource not running</numerusform>
            <numerusform>%n resources not running</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>State of %n resource(s) unknown</source>
        <translation>
            <numerusform>State of %n resource unknown</numerusform>
            <numerusform>State of %n resources unknown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n resource(s) running</source>
        <translation>
            <numerusform>%1 of %n resource running</numerusform>
            <numerusform>%1 of %n resources running</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other resource(s)</source>
        <translation>
            <numerusform>%n other resource</numerusform>
            <numerusform>%n other resources</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 cannot fence %2: %n resource(s) down (%3) until %2 is confirmed off</source>
        <translation>
            <numerusform>%1 cannot fence %2: %n resource down (%3) until %2 is confirmed off</numerusform>
            <numerusform>%1 cannot fence %2: %n resources down (%3) until %2 is confirmed off</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 unreachable, %1 is fencing it; %n resource(s) down (%3)</source>
        <translation>
            <numerusform>%2 unreachable, %1 is fencing it; %n resource down (%3)</numerusform>
            <numerusform>%2 unreachable, %1 is fencing it; %n resources down (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 was fenced; %n resource(s) starting on %1 (%3)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%2 was fenced; %n resource starting on %1 (%3)</numerusform>
            <numerusform>%2 was fenced; %n resources starting on %1 (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Pacemaker failed to recover %n resource(s) (%1): down until the failures are cleaned up</source>
        <translation>
            <numerusform>Pacemaker failed to recover %n resource (%1): down until the failures are cleaned up</numerusform>
            <numerusform>Pacemaker failed to recover %n resources (%1): down until the failures are cleaned up</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It interrupted %n guest(s).</source>
        <translation>
            <numerusform>It interrupted %n guest.</numerusform>
            <numerusform>It interrupted %n guests.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Watching %n cluster(s).</source>
        <translation>
            <numerusform>Watching %n cluster.</numerusform>
            <numerusform>Watching %n clusters.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>While you were away: %n incident(s)</source>
        <translation>
            <numerusform>While you were away: %n incident</numerusform>
            <numerusform>While you were away: %n incidents</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s) on %1 will stop immediately and will not fail over: %2</source>
        <translation>
            <numerusform>%n resource on %1 will stop immediately and will not fail over: %2</numerusform>
            <numerusform>%n resources on %1 will stop immediately and will not fail over: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s) on %1 will stop immediately and restart on another node: %2</source>
        <translation>
            <numerusform>%n resource on %1 will stop immediately and restart on another node: %2</numerusform>
            <numerusform>%n resources on %1 will stop immediately and restart on another node: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) on %1 will stop immediately and restart on either node: %2</source>
        <translation>
            <numerusform>%n HA guest on %1 will stop immediately and restart on either node: %2</numerusform>
            <numerusform>%n HA guests on %1 will stop immediately and restart on either node: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) cannot reach their disks</source>
        <translation>
            <numerusform>%n guest cannot reach its disks</numerusform>
            <numerusform>%n guests cannot reach their disks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s) down</source>
        <translation>
            <numerusform>%n resource down</numerusform>
            <numerusform>%n resources down</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) down</source>
        <translation>
            <numerusform>%n guest down</numerusform>
            <numerusform>%n guests down</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>[%1] Warning: %n problem(s) found at startup</source>
        <translation>
            <numerusform>[%1] Warning: %n problem found at startup</numerusform>
            <numerusform>[%1] Warning: %n problems found at startup</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 is offline; %n resource(s) starting on %1 (%3)</source>
        <translation>
            <numerusform>%2 is offline; %n resource starting on %1 (%3)</numerusform>
            <numerusform>%2 is offline; %n resources starting on %1 (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 is offline; %n guest(s) starting on %1 (%3)</source>
        <translation>
            <numerusform>%2 is offline; %n guest starting on %1 (%3)</numerusform>
            <numerusform>%2 is offline; %n guests starting on %1 (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n expected vote(s)</source>
        <translation>
            <numerusform>%n expected vote</numerusform>
            <numerusform>%n expected votes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other setting(s), in the text only</source>
        <translation>
            <numerusform>%n other setting, in the text only</numerusform>
            <numerusform>%n other settings, in the text only</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ID %1, %n vote(s)</source>
        <translation>
            <numerusform>ID %1, %n vote</numerusform>
            <numerusform>ID %1, %n votes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::AllClustersPage</name>
    <message numerus="yes">
        <source>%n of %1 need(s) attention</source>
        <translation>
            <numerusform>%n of %1 needs attention</numerusform>
            <numerusform>%n of %1 need attention</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::CardFacts</name>
    <message numerus="yes">
        <source>Quorate, %1 of %n vote(s)</source>
        <translation>
            <numerusform>Quorate, %1 of %n vote</numerusform>
            <numerusform>Quorate, %1 of %n votes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No quorum, %1 of %n vote(s)</source>
        <translation>
            <numerusform>No quorum, %1 of %n vote</numerusform>
            <numerusform>No quorum, %1 of %n votes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::CardLayout</name>
    <message numerus="yes">
        <source>%n unknown</source>
        <translation>
            <numerusform>%n unknown</numerusform>
            <numerusform>%n unknown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to check</source>
        <translation>
            <numerusform>%n to check</numerusform>
            <numerusform>%n to check</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n guest</numerusform>
            <numerusform>%n guests</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n down</source>
        <translation>
            <numerusform>%n down</numerusform>
            <numerusform>%n down</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConfComparePage</name>
    <message numerus="yes">
        <source>%n line(s) differ</source>
        <translation>
            <numerusform>%n line differs</numerusform>
            <numerusform>%n lines differ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n in conflict</source>
        <translation>
            <numerusform>%n in conflict</numerusform>
            <numerusform>%n in conflict</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n setting(s) changed</source>
        <translation>
            <numerusform>%n setting changed</numerusform>
            <numerusform>%n settings changed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConfDiffModel</name>
    <message numerus="yes">
        <source>%n unchanged line(s)</source>
        <translation>
            <numerusform>%n unchanged line</numerusform>
            <numerusform>%n unchanged lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConfFindBar</name>
    <message numerus="yes">
        <source>%n replaced</source>
        <translation>
            <numerusform>%n replaced</numerusform>
            <numerusform>%n replaced</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConfFindings</name>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n note</numerusform>
            <numerusform>%n notes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConfSummary</name>
    <message numerus="yes">
        <source>%n change(s)</source>
        <translation>
            <numerusform>%n change</numerusform>
            <numerusform>%n changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConnectionBar</name>
    <message numerus="yes">
        <source>%1 of %n machine(s) connected</source>
        <translation>
            <numerusform>%1 of %n machine connected</numerusform>
            <numerusform>%1 of %n machines connected</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::Curves</name>
    <message numerus="yes">
        <source>and %n more event(s)</source>
        <translation>
            <numerusform>and %n more event</numerusform>
            <numerusform>and %n more events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::DrawnLinks</name>
    <message numerus="yes">
        <source>%n volume(s) in sync</source>
        <translation>
            <numerusform>%n volume in sync</numerusform>
            <numerusform>%n volumes in sync</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::DrbdModel</name>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n guest</numerusform>
            <numerusform>%n guests</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ExercisePanel</name>
    <message numerus="yes">
        <source>%n goal(s) left</source>
        <translation>
            <numerusform>%n goal left</numerusform>
            <numerusform>%n goals left</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::GapFixes</name>
    <message numerus="yes">
        <source>Put %n more guest(s) under HA</source>
        <translation>
            <numerusform>Put %n more guest under HA</numerusform>
            <numerusform>Put %n more guests under HA</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::GuestOutages</name>
    <message numerus="yes">
        <source>%n restart(s) completed. Longest outage: about %1.</source>
        <translation>
            <numerusform>%n restart completed. Longest outage: about %1.</numerusform>
            <numerusform>%n restarts completed. Longest outage: about %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) not confirmed.</source>
        <translation>
            <numerusform>%n restart not confirmed.</numerusform>
            <numerusform>%n restarts not confirmed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::IncidentLanes</name>
    <message numerus="yes">
        <source>%n outage(s)</source>
        <translation>
            <numerusform>%n outage</numerusform>
            <numerusform>%n outages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::Inspector</name>
    <message numerus="yes">
        <source>%n vote(s)</source>
        <translation>
            <numerusform>%n vote</numerusform>
            <numerusform>%n votes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n member</numerusform>
            <numerusform>%n members</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::JournalText</name>
    <message numerus="yes">
        <source>%n line(s) verified</source>
        <translation>
            <numerusform>%n line verified</numerusform>
            <numerusform>%n lines verified</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::LinkFacts</name>
    <message numerus="yes">
        <source>%n replica(s) at risk</source>
        <translation>
            <numerusform>%n replica at risk</numerusform>
            <numerusform>%n replicas at risk</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s), %1 old</source>
        <translation>
            <numerusform>%n replica, %1 old</numerusform>
            <numerusform>%n replicas, %1 old</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::LinkStatsFacts</name>
    <message numerus="yes">
        <source>lost %n time(s) since corosync started</source>
        <translation>
            <numerusform>lost %n time since corosync started</numerusform>
            <numerusform>lost %n times since corosync started</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::LockPrompt</name>
    <message numerus="yes">
        <source>At least %n characters.</source>
        <translation>
            <numerusform>At least %n characters.</numerusform>
            <numerusform>At least %n characters.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::LogView</name>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n line</numerusform>
            <numerusform>%n lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n older line(s) dropped</source>
        <translation>
            <numerusform>%n older line dropped</numerusform>
            <numerusform>%n older lines dropped</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::MatrixModel</name>
    <message numerus="yes">
        <source>%n resource(s): %1</source>
        <translation>
            <numerusform>%n resource: %1</numerusform>
            <numerusform>%n resources: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s): %1</source>
        <translation>
            <numerusform>%n guest: %1</numerusform>
            <numerusform>%n guests: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::NodeCells</name>
    <message numerus="yes">
        <source>%1 of %n vote(s)</source>
        <translation>
            <numerusform>%1 of %n vote</numerusform>
            <numerusform>%1 of %n votes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::PlanText</name>
    <message numerus="yes">
        <source>%n guest(s) will be interrupted.</source>
        <translation>
            <numerusform>%n guest will be interrupted.</numerusform>
            <numerusform>%n guests will be interrupted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n guest</numerusform>
            <numerusform>%n guests</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other(s)</source>
        <translation>
            <numerusform>%n other</numerusform>
            <numerusform>%n others</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s) will be interrupted.</source>
        <translation>
            <numerusform>%n resource will be interrupted.</numerusform>
            <numerusform>%n resources will be interrupted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s)</source>
        <translation>
            <numerusform>%n resource</numerusform>
            <numerusform>%n resources</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::PlanView</name>
    <message numerus="yes">
        <source>%n step(s) with commands</source>
        <translation>
            <numerusform>%n step and its commands</numerusform>
            <numerusform>%n steps and their commands</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ProblemDetails</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ProgramLogView</name>
    <message numerus="yes">
        <source>%1 of %n line(s) logged since startup. At most 2,000 are kept, and passwords are removed.</source>
        <translation>
            <numerusform>%1 of %n line logged since startup. At most 2,000 are kept, and passwords are removed.</numerusform>
            <numerusform>%1 of %n lines logged since startup. At most 2,000 are kept, and passwords are removed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ReplaySlider</name>
    <message numerus="yes">
        <source>%n more event(s)</source>
        <translation>
            <numerusform>%n more event</numerusform>
            <numerusform>%n more events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::RunButtons</name>
    <message numerus="yes">
        <source>If you stop waiting, %n step(s) will not run: %1</source>
        <translation>
            <numerusform>If you stop waiting, %n step will not run: %1</numerusform>
            <numerusform>If you stop waiting, %n steps will not run: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>If you cancel now, %n step(s) will not run: %1</source>
        <translation>
            <numerusform>If you cancel now, %n step will not run: %1</numerusform>
            <numerusform>If you cancel now, %n steps will not run: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ScenarioSteps</name>
    <message numerus="yes">
        <source>%n resource(s)</source>
        <translation>
            <numerusform>%n resource</numerusform>
            <numerusform>%n resources</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n guest</numerusform>
            <numerusform>%n guests</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more line(s). Use the filter to see them.</source>
        <translation>
            <numerusform>%n more line. Use the filter to see it.</numerusform>
            <numerusform>%n more lines. Use the filter to see them.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::TablePage</name>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n row</numerusform>
            <numerusform>%n rows</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n row(s)</source>
        <translation>
            <numerusform>%1 of %n row</numerusform>
            <numerusform>%1 of %n rows</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::TargetModel</name>
    <message numerus="yes">
        <source>%n alert(s) waiting</source>
        <translation>
            <numerusform>%n alert waiting</numerusform>
            <numerusform>%n alerts waiting</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::TaskStrip</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::Timeline</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::Tour</name>
    <message numerus="yes">
        <source>%n screenshot(s) saved in %1</source>
        <translation>
            <numerusform>%n screenshot saved in %1</numerusform>
            <numerusform>%n screenshots saved in %1</numerusform>
        </translation>
    </message>
</context>
</TS>
