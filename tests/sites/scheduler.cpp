// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sites/scheduler.h"

#include <QRegularExpression>
#include <QSet>
#include <QXmlStreamReader>

#include <stdexcept>

namespace Sites
{
using namespace Qt::StringLiterals;

namespace
{
// The nodes of each resource. The promoted role of a clone is listed under the clone's id.
struct Locations {
    QMap<QString, QSet<QString>> single;
    QMap<QString, QSet<QString>> cloned;
    QMap<QString, QSet<QString>> promoted;
};

struct Transition {
    Locations before;
    Locations after;
    QSet<QString> stopped; // "r1 n1"; a demotion counts as a stop of the clone
    QSet<QString> fenced;
    bool isEmpty = true;
    QString cib; // the result
};

Locations readLocations(QXmlStreamReader &xml)
{
    Locations locations;
    QString clone;
    QString resource;
    bool isPromoted = false;
    while (!xml.atEnd()
           && !(xml.readNext() == QXmlStreamReader::EndElement && xml.name() == u"resources")) {
        if (xml.isEndElement() && xml.name() == u"clone")
            clone.clear();
        if (!xml.isStartElement())
            continue;
        const QXmlStreamAttributes attributes = xml.attributes();
        const QString node = attributes.value(u"name"_s).toString();
        if (xml.name() == u"clone") {
            clone = attributes.value(u"id"_s).toString();
        } else if (xml.name() == u"resource") {
            resource = attributes.value(u"id"_s).toString().section(u':', 0, 0);
            isPromoted = attributes.value(u"role"_s) == u"Promoted"
                || attributes.value(u"role"_s) == u"Master";
        } else if (xml.name() == u"node" && resource.startsWith(u'r')) {
            (clone.isEmpty() ? locations.single : locations.cloned)[resource] << node;
            if (isPromoted)
                locations.promoted[clone] << node;
        }
    }
    return locations;
}

// crm_simulate fails if blocked actions leave a transition incomplete, but reports the others.
Transition runTransition(const QString &cib, const SiteShell &shell)
{
    const QByteArray output
        = shell.run("crm_simulate --xml-file cib.xml --simulate --save-output next.xml "
                    "--output-as=xml; cat next.xml && rm next.xml",
                    cib);
    const qsizetype cibStart = output.lastIndexOf("<cib ");
    Transition transition{.cib = QString::fromUtf8(output.mid(cibStart))};
    QXmlStreamReader xml(output.left(cibStart));
    int lists = 0;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        const QXmlStreamAttributes attributes = xml.attributes();
        const QString operation = attributes.value(u"op"_s).toString();
        transition.isEmpty = transition.isEmpty && operation.isEmpty();
        const QString resource = attributes.value(u"resource"_s).toString().section(u':', 0, 0);
        const QString node = attributes.value(u"node"_s).toString();
        if (xml.name() == u"resources")
            (lists++ == 0 ? transition.before : transition.after) = readLocations(xml);
        else if (xml.name() == u"fencing_action")
            transition.fenced << attributes.value(u"target"_s).toString();
        else if (operation == u"stop")
            transition.stopped << resource + u' ' + node;
        else if (operation == u"demote")
            transition.stopped << resource.section(u'-', 0, 0) + u' ' + node;
    }
    if (xml.hasError() || lists != 2)
        throw std::runtime_error("unexpected output of crm_simulate: " + output.toStdString());
    return transition;
}

// Merges the transitions until the scheduler has nothing left to do. Some configurations never
// settle.
Transition settle(const QString &cib, const SiteShell &shell)
{
    constexpr int maxTransitions = 5;
    Transition all = runTransition(cib, shell);
    for (int count = 1; count < maxTransitions && !all.isEmpty; ++count) {
        const Transition next = runTransition(all.cib, shell);
        all.after = next.after;
        all.stopped += next.stopped;
        all.fenced += next.fenced;
        all.isEmpty = next.isEmpty;
        all.cib = next.cib;
    }
    return all;
}

// The scheduler's input as the survivor's controller writes it when its peer has vanished.
QString cibAfterLoss(int lost, const PacemakerSite &site, QString cib)
{
    const int id = site.quorum.ids.at(lost);
    cib.replace(QRegularExpression(uR"(<node_state id="%1" [^>]*>)"_s.arg(id)),
                uR"(<node_state id="%1" uname="%2" in_ccm="false" crmd="offline" join="down" )"
                R"(expected="member">)"_s.arg(id)
                    .arg(nodeName(lost)));
    cib.remove(
        QRegularExpression(uR"(<transient_attributes id="%1">.*?</transient_attributes>)"_s.arg(id),
                           QRegularExpression::DotMatchesEverythingOption));
    cib.replace(uR"(dc-uuid="1")"_s, uR"(dc-uuid="%1")"_s.arg(site.quorum.ids.at(1 - lost)));
    if (!site.quorum.isQuorateAlone(1 - lost))
        cib.replace(uR"(have-quorum="1")"_s, uR"(have-quorum="0" no-quorum-panic="1")"_s);
    return cib;
}
} // namespace

// The schema checks the generated CIB once. It would double the time of each later call.
QString settledCib(const PacemakerSite &site, const SiteShell &shell)
{
    QString cib = runTransition(site.cib, shell).cib;
    cib.replace(QRegularExpression(uR"(validate-with="[^"]*")"_s), uR"(validate-with="none")"_s);
    cib.replace(u"name=\""_s + latePrefix, u"name=\""_s);
    return settle(cib, shell).cib;
}

LossOutcome judgeLossOf(int lost, const PacemakerSite &site, const QString &cib,
                        const SiteShell &shell)
{
    const Locations before = runTransition(cib, shell).before;
    const Transition loss = settle(cibAfterLoss(lost, site, cib), shell);
    const QString survivor = nodeName(1 - lost);
    const Locations after = loss.fenced.contains(survivor) ? Locations() : loss.after;
    LossOutcome outcome{.isSurvived = site.fences};
    for (const auto role : {&Locations::single, &Locations::cloned, &Locations::promoted}) {
        for (const auto &[id, nodes] : (before.*role).asKeyValueRange()) {
            const bool runs = (after.*role).value(id).contains(survivor);
            outcome.isSurvived = outcome.isSurvived && runs;
            if (role == &Locations::cloned || nodes.size() > 1)
                continue;
            if (!runs)
                outcome.fates.insert(id, "stays-down");
            else if (nodes.contains(survivor) && !loss.stopped.contains(id + u' ' + survivor))
                outcome.fates.insert(id, "goes-on");
            else
                outcome.fates.insert(id, "restarts");
        }
    }
    return outcome;
}
} // namespace Sites
