// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sites/pacemakersite.h"

#include <QRandomGenerator>

namespace Sites
{
using namespace Qt::StringLiterals;

namespace
{
bool waitsForAll(const Votequorum &quorum)
{
    return quorum.waitForAll.value_or(quorum.twoNode);
}

int expectedVotes(const Votequorum &quorum)
{
    return quorum.votes[0] + quorum.votes[1] + int(quorum.qdevice);
}

bool breaksTies(const Votequorum &quorum)
{
    return quorum.autoTieBreaker && (expectedVotes(quorum) % 2 == 0 || waitsForAll(quorum));
}

bool isTwoNode(const Votequorum &quorum)
{
    return quorum.twoNode && !quorum.autoTieBreaker;
}

int neededVotes(const Votequorum &quorum)
{
    return isTwoNode(quorum) ? 1 : (expectedVotes(quorum) / 2) + 1;
}

// The order in which arguments are evaluated depends on the compiler, so each draw has a statement
// of its own.
class SiteGenerator
{
public:
    explicit SiteGenerator(quint32 seed) : m_random(seed) { }

    PacemakerSite site()
    {
        PacemakerSite site;
        site.quorum = quorum();
        site.fences = chance(82);
        m_isSymmetric = chance(85);
        m_usesCapacity = chance(20);
        const QString settings = options(site.fences);
        const QString inherited = defaults();
        for (int node = 0; site.fences && node < 2; ++node)
            addFenceDevice(node);
        for (int count = 2 + m_random.bounded(4); count > 0; --count)
            addResource();
        for (int count = m_random.bounded(4); count > 0; --count)
            addDependency();
        QString nodes;
        QString states;
        for (int node = 0; node < 2; ++node) {
            nodes += nodeElement(node, site.quorum.ids.at(node));
            states += stateElement(node, site.quorum.ids.at(node));
        }
        site.cib = uR"(<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.7" epoch="9" )"
                   R"(num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration>)"
                   "<crm_config>%1</crm_config><nodes>%2</nodes><resources>%3</resources>"
                   "<constraints>%4</constraints><rsc_defaults>%5</rsc_defaults></configuration>"
                   "<status>%6</status></cib>"_s.arg(settings, nodes, m_resources, m_constraints,
                                                     inherited, states);
        return site;
    }

private:
    bool chance(int percent) { return m_random.bounded(100) < percent; }
    QString pick(const QString &words) { return pickFrom(words.split(u' ')); }
    QString pickFrom(const QStringList &words)
    {
        return words[m_random.bounded(int(words.size()))];
    }
    QString newId() { return u"x%1"_s.arg(++m_ids); }
    QString pair(const QString &name, const QString &value)
    {
        return uR"(<nvpair id="%1" name="%2" value="%3"/>)"_s.arg(newId(), name, value);
    }
    QString maybe(int percent, const QString &name, const QString &values)
    {
        if (!chance(percent))
            return {};
        const QString value = pick(values);
        return pair(name, value);
    }
    QString set(const QString &element, const QString &pairs)
    {
        return uR"(<%1 id="%2">%3</%1>)"_s.arg(element, newId(), pairs);
    }

    // corosync does not start with a QDevice and any of the other modes, nor with both tie-breaking
    // modes on an odd number of votes.
    Votequorum quorum()
    {
        Votequorum quorum;
        if (chance(30))
            quorum.ids = {2, 1};
        if (chance(30))
            quorum.waitForAll = chance(60);
        quorum.qdevice = chance(25);
        if (quorum.qdevice)
            return quorum;
        quorum.twoNode = chance(62);
        quorum.autoTieBreaker = chance(20);
        if (chance(12))
            quorum.votes.at(m_random.bounded(2)) = 2;
        quorum.lastManStanding = chance(15) && quorum.autoTieBreaker == breaksTies(quorum);
        return quorum;
    }

    QString options(bool fences)
    {
        QString pairs = pair(u"stonith-enabled"_s, fences ? u"true"_s : u"false"_s);
        pairs += pair(u"symmetric-cluster"_s, m_isSymmetric ? u"true"_s : u"false"_s);
        pairs += maybe(75, u"no-quorum-policy"_s, u"stop freeze ignore demote suicide"_s);
        pairs += maybe(4, latePrefix + u"maintenance-mode"_s, u"true"_s);
        pairs += maybe(2, latePrefix + u"stop-all-resources"_s, u"true"_s);
        pairs += maybe(m_usesCapacity ? 85 : 0, u"placement-strategy"_s,
                       u"utilization balanced minimal"_s);
        return set(u"cluster_property_set"_s, pairs);
    }

    QString defaults()
    {
        QString pairs = maybe(60, u"resource-stickiness"_s, u"0 1 100 INFINITY"_s);
        pairs += maybe(20, u"migration-threshold"_s, u"1 3"_s);
        pairs += maybe(4, u"requires"_s, u"nothing quorum"_s);
        return set(u"meta_attributes"_s, pairs);
    }

    QString capacity(const QString &values)
    {
        const QString pairs = maybe(m_usesCapacity ? 100 : 0, u"cpu"_s, values);
        return set(u"utilization"_s, pairs);
    }

    QString nodeElement(int node, int id)
    {
        QString pairs = pair(u"room"_s, u"room%1"_s.arg(node + 1));
        pairs += maybe(4, latePrefix + u"standby"_s, u"on"_s);
        pairs += maybe(3, latePrefix + u"maintenance"_s, u"true"_s);
        QString body = set(u"instance_attributes"_s, pairs);
        body += capacity(u"3 6 12 24"_s);
        return uR"(<node id="%1" uname="%2">%3</node>)"_s.arg(id).arg(nodeName(node), body);
    }

    QString stateElement(int node, int id)
    {
        QString pairs = m_attributes.at(node);
        pairs += maybe(92, u"pingd"_s, u"1000 1000 1000 1000 0"_s);
        return uR"(<node_state id="%1" uname="%2" in_ccm="true" crmd="online" join="member" )"
               R"(expected="member"><transient_attributes id="%1">%3</transient_attributes>)"
               "</node_state>"_s.arg(id)
                   .arg(nodeName(node), set(u"instance_attributes"_s, pairs));
    }

    void locate(const QString &resource, const QString &node, const QString &score)
    {
        m_constraints += uR"(<rsc_location id="%1" rsc="%2" node="%3" score="%4"/>)"_s.arg(
            newId(), resource, node, score);
    }

    void addFenceDevice(int node)
    {
        const QString id = u"fence-"_s + nodeName(node);
        const QString hosts = pair(u"pcmk_host_list"_s, nodeName(node));
        m_resources
            += uR"(<primitive id="%1" class="stonith" type="fence_ipmilan">%2</primitive>)"_s.arg(
                id, set(u"instance_attributes"_s, hosts));
        locate(id, nodeName(1 - node), u"100"_s);
        if (chance(50))
            locate(id, nodeName(node), u"-INFINITY"_s);
    }

    QString meta(QString pairs = {})
    {
        pairs += maybe(3, latePrefix + u"is-managed"_s, u"false"_s);
        pairs += maybe(2, latePrefix + u"maintenance"_s, u"true"_s);
        pairs += maybe(4, latePrefix + u"target-role"_s, u"Stopped Started"_s);
        pairs += maybe(15, u"resource-stickiness"_s, u"0 50 INFINITY"_s);
        pairs += maybe(8, u"priority"_s, u"1 10"_s);
        return set(u"meta_attributes"_s, pairs);
    }

    QString primitive(const QString &id, const QString &agent)
    {
        QString pairs = maybe(12, u"requires"_s, u"nothing quorum fencing"_s);
        pairs += maybe(20, u"migration-threshold"_s, u"1 2 5"_s);
        QString body = meta(pairs);
        body += capacity(u"1 1 2 3"_s);
        for (QString &attributes : m_attributes)
            attributes += maybe(4, latePrefix + u"fail-count-%1#monitor_10000"_s.arg(id),
                                u"1 2 INFINITY"_s);
        return uR"(<primitive id="%1" class="ocf" provider="pacemaker" type="%2">%3</primitive>)"_s
            .arg(id, agent, body);
    }

    QString group(const QString &id)
    {
        QString body = meta();
        for (int member = 2 + m_random.bounded(2); member > 0; --member)
            body += primitive(u"%1-m%2"_s.arg(id).arg(member), u"Dummy"_s);
        return uR"(<group id="%1">%2</group>)"_s.arg(id, body);
    }

    QString clone(const QString &id)
    {
        QString pairs = maybe(50, u"interleave"_s, u"true"_s);
        pairs += maybe(10, u"clone-max"_s, u"1"_s);
        QString body = meta(pairs);
        const bool isOfGroup = chance(20);
        body += isOfGroup ? group(id + u"-g"_s) : primitive(id + u"-p"_s, u"Dummy"_s);
        return uR"(<clone id="%1">%2</clone>)"_s.arg(id, body);
    }

    // An agent gives no score, or a negative one, to a copy that is not up to date.
    QString promotable(const QString &id)
    {
        QString pairs = pair(u"promotable"_s, u"true"_s);
        pairs += maybe(50, u"interleave"_s, u"true"_s);
        pairs += maybe(10, u"promoted-max"_s, u"2"_s);
        QString body = meta(pairs);
        body += primitive(id + u"-p"_s, u"Stateful"_s);
        for (QString &attributes : m_attributes)
            attributes += maybe(94, u"master-%1-p"_s.arg(id), u"5 10 10 100 100 1000 -INFINITY"_s);
        m_promotables << id;
        return uR"(<clone id="%1">%2</clone>)"_s.arg(id, body);
    }

    void addResource()
    {
        const QString id = u"r%1"_s.arg(m_tops.size() + 1);
        const int kind = m_random.bounded(100);
        if (kind < 45)
            m_resources += primitive(id, u"Dummy"_s);
        else if (kind < 70)
            m_resources += group(id);
        else if (kind < 83)
            m_resources += clone(id);
        else
            m_resources += promotable(id);
        m_tops << id;
        for (int node = 0; node < 2; ++node) {
            if (!m_isSymmetric && chance(90))
                locate(id, nodeName(node), u"0"_s);
        }
        if (chance(35)) {
            const QString node = pick(u"n1 n2"_s);
            const QString score = pick(u"50 50 200 200 INFINITY -50 -INFINITY"_s);
            locate(id, node, score);
        }
        if (chance(15))
            addRule(id);
    }

    void addRule(const QString &resource)
    {
        static const QStringList expressions{
            uR"(<expression id="%1" attribute="#uname" operation="eq" value="n1"/>)"_s,
            uR"(<expression id="%1" attribute="room" operation="ne" value="room1"/>)"_s,
            uR"(<expression id="%1" attribute="pingd" operation="not_defined"/>)"_s,
            uR"(<expression id="%1" attribute="pingd" operation="lt" value="1" type="integer"/>)"_s,
            uR"(<date_expression id="%1" operation="lt" end="2001-01-01"/>)"_s};
        const QString expression = pickFrom(expressions).arg(newId());
        const QString score = pick(u"-INFINITY -INFINITY -100 100"_s);
        const bool isOfRole = m_promotables.contains(resource) && chance(50);
        m_constraints
            += uR"(<rsc_location id="%1" rsc="%2"><rule id="%1-rule" score="%3"%4>%5</rule>)"
               "</rsc_location>"_s.arg(newId(), resource, score,
                                       isOfRole ? uR"( role="Promoted")"_s : QString(), expression);
    }

    // A resource depends only on an earlier one, which avoids loops.
    void addDependency()
    {
        const int later = 1 + m_random.bounded(int(m_tops.size()) - 1);
        const QString then = m_tops[later];
        const QString first = m_tops[m_random.bounded(later)];
        const bool needsPromotion = m_promotables.contains(first) && chance(80);
        if (chance(65)) {
            const QString score = pick(u"INFINITY INFINITY INFINITY 100 -100 -INFINITY"_s);
            m_constraints
                += uR"(<rsc_colocation id="%1" rsc="%2" with-rsc="%3" score="%4"%5/>)"_s.arg(
                    newId(), then, first, score,
                    needsPromotion ? uR"( with-rsc-role="Promoted")"_s : u""_s);
        }
        if (chance(65)) {
            const QString kind = pick(u"Mandatory Mandatory Optional Serialize"_s);
            m_constraints
                += uR"(<rsc_order id="%1" first="%2" first-action="%3" then="%4" )"
                   R"(then-action="start" kind="%5"/>)"_s.arg(
                       newId(), first, needsPromotion ? u"promote"_s : u"start"_s, then, kind);
        }
    }

    QRandomGenerator m_random;
    int m_ids = 0;
    bool m_isSymmetric = true;
    bool m_usesCapacity = false;
    QString m_resources;
    QString m_constraints;
    std::array<QString, 2> m_attributes; // the transient attributes of each node
    QStringList m_tops;
    QStringList m_promotables;
};
} // namespace

QString Votequorum::configuration() const
{
    QString text = u"totem {\n version: 2\n cluster_name: site\n}\nnodelist {\n"_s;
    for (int node = 0; node < 2; ++node)
        text += u" node {\n  name: %1\n  nodeid: %2\n  quorum_votes: %3\n"
                "  ring0_addr: 192.0.2.%2\n }\n"_s.arg(nodeName(node))
                    .arg(ids.at(node))
                    .arg(votes.at(node));
    text += u"}\nquorum {\n provider: corosync_votequorum\n two_node: %1\n auto_tie_breaker: %2\n"
            " last_man_standing: %3\n"_s.arg(int(twoNode))
                .arg(int(autoTieBreaker))
                .arg(int(lastManStanding));
    if (waitForAll)
        text += u" wait_for_all: %1\n"_s.arg(int(*waitForAll));
    if (qdevice)
        text += u" device {\n  model: net\n  votes: 1\n  net {\n   host: 192.0.2.3\n"
                "   algorithm: ffsplit\n  }\n }\n"_s;
    return text + u"}\n"_s;
}

QString Votequorum::report(int node) const
{
    QString flags = isTwoNode(*this) ? u"2Node Quorate "_s : u"Quorate "_s;
    flags += waitsForAll(*this) ? u"WaitForAll "_s : QString();
    flags += lastManStanding ? u"LastManStanding "_s : QString();
    flags += breaksTies(*this) ? u"AutoTieBreaker "_s : QString();
    const QString device = qdevice ? u"Qdevice "_s : QString();
    QString text
        = u"Nodes: 2\nNode ID: %1\nQuorate: Yes\nExpected votes: %2\nHighest expected: %2\n"
          "Total votes: %2\nQuorum: %3\nFlags: %4\n    Nodeid Votes %5Name\n"_s.arg(ids.at(node))
              .arg(expectedVotes(*this))
              .arg(neededVotes(*this))
              .arg(flags + device, device);
    for (int member = 0; member < 2; ++member)
        text += u"%1 %2 %3%4%5\n"_s.arg(ids.at(member))
                    .arg(votes.at(member))
                    .arg(qdevice ? u"A,V,NMW "_s : QString(), nodeName(member),
                         member == node ? u" (local)"_s : QString());
    return qdevice ? text + u"0 1 Qdevice\n"_s : text;
}

// wait_for_all only delays the first quorum, and last_man_standing only lowers the expected votes
// of a partition that has kept quorum.
bool Votequorum::isQuorateAlone(int node) const
{
    const int left = votes.at(node) + int(qdevice);
    return left >= neededVotes(*this)
        || (breaksTies(*this) && left == expectedVotes(*this) / 2
            && ids.at(node) < ids.at(1 - node));
}

QString nodeName(int node)
{
    return u"n%1"_s.arg(node + 1);
}

PacemakerSite generatePacemakerSite(quint32 seed)
{
    return SiteGenerator(seed).site();
}
} // namespace Sites
